package dev.handoff.beacon.transport.aws;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.beacon.transport.HttpCall;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.ServerClock;
import dev.handoff.beacon.transport.StoreHttp;
import dev.handoff.beacon.transport.StoreUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * One call of DynamoDB's JSON protocol. DynamoDB refuses a signature that is more than five minutes
 * off its own time; its answer shows that time, and the call is made once more with it.
 */
final class DynamoDbCall {

  private static final String PROTOCOL = "DynamoDB_20120810.";

  private final CachedValue<URI> endpoint;
  private final Credentials credentials;
  private final StoreHttp http;
  private final ServerClock clock;
  private final SignatureV4 signature;

  /**
   * @param endpoint for example {@code https://dynamodb.eu-central-1.amazonaws.com}
   * @param clock signs calls, and is corrected by refusals
   */
  DynamoDbCall(
      CachedValue<URI> endpoint,
      String region,
      Credentials credentials,
      StoreHttp http,
      ServerClock clock) {
    this.endpoint = endpoint;
    this.credentials = credentials;
    this.http = http;
    this.clock = clock;
    this.signature = new SignatureV4(region);
  }

  /**
   * Makes a call.
   *
   * @throws Refusal if DynamoDB answered with an error, or with more than a beacon reads
   * @throws StoreUnavailableException if it is not known whether the call was carried out
   */
  JsonObject send(String operation, JsonObject input) throws StoreUnavailableException {
    String where = operation;
    try {
      URI base = endpoint.get();
      where = operation + " at " + base;
      URI url = base.getPath().isEmpty() ? base.resolve("/") : base;
      String body = input.toString();
      Response answer = post(url, operation, body);
      if (!answer.isOk() && clock.adjust(answer.header("date"))) {
        answer = post(url, operation, body);
      }
      JsonObject output = JsonParser.parseString(answer.body()).getAsJsonObject();
      if (!answer.isOk()) {
        throw new Refusal(operation + " was refused: " + refusal(output));
      }
      return output;
    } catch (HttpCall.TooLargeException e) {
      throw new Refusal(where + ": " + e.getMessage());
    } catch (IOException | JsonParseException | IllegalStateException e) {
      throw new StoreUnavailableException(where + ": " + e, e);
    }
  }

  private Response post(URI url, String operation, String body) throws IOException {
    Map<String, List<String>> signed =
        signature.headers(url, PROTOCOL + operation, body, credentials.get(), clock.instant());
    return http.send("POST", url, signed, body);
  }

  /** For example {@code ProvisionedThroughputExceededException: slow down}. */
  private static String refusal(JsonObject output) {
    String type = text(output, "__type");
    String message = text(output, "message") + text(output, "Message");
    return type.substring(type.indexOf('#') + 1) + ": " + message;
  }

  private static String text(JsonObject object, String name) {
    JsonElement element = object.get(name);
    return element == null || !element.isJsonPrimitive() ? "" : element.getAsString();
  }
}
