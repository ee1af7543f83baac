package dev.handoff.console.installation;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.console.installation.SignedCalls.Answer;
import dev.handoff.controller.port.Time;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** Sends operator commands to the function with a synchronous Lambda Invoke. */
public final class ControllerFunctionClient {

  private static final int ATTEMPTS = 4;

  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelay(Duration.ofMillis(200), Duration.ofSeconds(2));

  private static final int TOO_MANY_REQUESTS = 429;

  private final Deployment deployment;
  private final URI endpoint;
  private final SignedCalls calls;
  private final Time time;

  /**
   * Creates the client.
   *
   * @param endpoint the Lambda endpoint in the deployment's region
   * @param time used for backoff after throttling
   */
  ControllerFunctionClient(Deployment deployment, URI endpoint, SignedCalls calls, Time time) {
    this.deployment = deployment;
    this.endpoint = endpoint;
    this.calls = calls;
    this.time = time;
  }

  /** Invokes the function. Retries throttled calls, which never ran. */
  public InvocationResult invoke(String event) {
    for (int attempt = 1; ; attempt++) {
      Answer answer;
      try {
        answer =
            calls.call(
                "lambda",
                SdkHttpMethod.POST,
                endpoint.resolve("/2015-03-31/functions/" + encodedArn() + "/invocations"),
                Map.of(
                    "Content-Type", "application/json",
                    "X-Amz-Invocation-Type", "RequestResponse"),
                event);
      } catch (IOException e) {
        return unanswered(e);
      } catch (SdkException e) {
        return new InvocationResult.NotInvoked("no AWS credentials: " + e.getMessage(), false);
      }
      if (answer.status() != TOO_MANY_REQUESTS || attempt == ATTEMPTS) {
        return toResult(answer);
      }
      time.pause(BACKOFF.computeDelay(attempt));
    }
  }

  private String encodedArn() {
    return URLEncoder.encode(deployment.function(), StandardCharsets.UTF_8);
  }

  private InvocationResult unanswered(IOException e) {
    String why = "Lambda at " + endpoint + " did not answer: " + e;
    boolean unsent =
        List.of(
                ConnectException.class,
                UnknownHostException.class,
                NoRouteToHostException.class,
                SSLHandshakeException.class)
            .contains(e.getClass());
    return unsent
        ? new InvocationResult.NotInvoked(why, false)
        : new InvocationResult.Indeterminate(why);
  }

  private InvocationResult toResult(Answer answer) {
    if (answer.isSuccess()) {
      return answer.header("X-Amz-Function-Error").isEmpty()
          ? new InvocationResult.Answered(answer.body())
          : new InvocationResult.Indeterminate(
              "the function ended with an error: "
                  + message(answer.body())
                  + "; its log group is /aws/lambda/"
                  + deployment.functionName());
    }
    String detail = "%s [status %d]".formatted(message(answer.body()), answer.status());
    if (answer.status() >= 500) {
      return new InvocationResult.Indeterminate("Lambda failed: " + detail);
    }
    String function = deployment.function();
    String type = errorType(answer);
    return new InvocationResult.NotInvoked(
        switch (type) {
          case "ResourceNotFoundException" ->
              "there is no function " + function + "; was it removed or renamed? " + detail;
          case "AccessDeniedException" ->
              "you may not invoke "
                  + function
                  + ": commands need the policy "
                  + deployment.tables()
                  + "-operator; "
                  + detail;
          case "TooManyRequestsException" ->
              "Lambda throttles " + function + ", try again in a moment: " + detail;
          default -> "Lambda refuses to invoke " + function + ": " + detail;
        },
        type.equals("AccessDeniedException"));
  }

  /**
   * Reads function metadata with a {@code GET} of a path below {@code /2015-03-31/}.
   *
   * @throws Unknown if the request fails
   */
  public JsonObject read(String path) throws LookupFailed {
    try {
      Answer answer =
          calls.call(
              "lambda",
              SdkHttpMethod.GET,
              URI.create(endpoint + "/2015-03-31/" + path),
              Map.of(),
              "");
      if (answer.isSuccess() && JsonParser.parseString(answer.body()) instanceof JsonObject known) {
        return known;
      }
      String type = errorType(answer);
      throw new LookupFailed(
          "%s [%s, status %d]".formatted(message(answer.body()), type, answer.status()),
          type.equals("ResourceNotFoundException"),
          type.equals("AccessDeniedException"));
    } catch (IOException | JsonParseException | SdkException e) {
      throw new LookupFailed("Lambda at " + endpoint + ": " + e, false, false);
    }
  }

  /** A Lambda lookup failed. */
  public static final class LookupFailed extends Exception {
    private final boolean missing;
    private final boolean forbidden;

    LookupFailed(String message, boolean missing, boolean forbidden) {
      super(message);
      this.missing = missing;
      this.forbidden = forbidden;
    }

    /** Returns whether the resource is missing. */
    public boolean isMissing() {
      return missing;
    }

    /** Returns whether access was denied. */
    public boolean isForbidden() {
      return forbidden;
    }
  }

  /** Returns the error type without the URL after the colon. */
  private static String errorType(Answer answer) {
    String type = answer.header("x-amzn-ErrorType");
    int colon = type.indexOf(':');
    return colon < 0 ? type : type.substring(0, colon);
  }

  /** Returns the error message from Lambda or the function, or else the whole body. */
  private static String message(String body) {
    try {
      if (JsonParser.parseString(body) instanceof JsonObject object) {
        for (String name : List.of("errorMessage", "Message", "message")) {
          JsonElement message = object.get(name);
          if (message != null && message.isJsonPrimitive()) {
            return message.getAsString();
          }
        }
      }
    } catch (JsonParseException e) {
      // The response came from a proxy. Use its body unchanged.
    }
    return body.strip();
  }
}
