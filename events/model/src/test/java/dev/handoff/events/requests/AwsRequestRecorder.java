package dev.handoff.events.requests;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads who sent an AWS request, and what it asks for, from the request as it arrives.
 *
 * <p>The role is the access key id: local servers accept any. A session token, which no local
 * server reads either, is the ARN of the instance that the credentials belong to.
 */
public final class AwsRequestRecorder {

  /** The role of what only prepares or inspects a test; its requests are not recorded. */
  public static final String TEST = "test";

  private static final RequestLog LOG = new RequestLog("aws");

  /** Stands in a recorded key for the ARN of the instance that sent it, as in a policy. */
  public static final String SELF = "${ec2:SourceInstanceARN}";

  /** Of Signature Version 4: {@code Credential=KEY/DATE/REGION/SERVICE/aws4_request}. */
  private static final Pattern SIGNED =
      Pattern.compile("Credential=([^/]+)/[^/]+/[^/]+/([^/]+)/aws4_request");

  private static final Pattern ID = Pattern.compile("\\b([a-z]+)-[0-9a-f]{8,17}\\b");

  /** Members of DynamoDB requests that hold application data, not protocol keywords. */
  private static final Set<String> DATA =
      Set.of("ExpressionAttributeValues", "ExclusiveStartKey", "Item", "Key", "Keys");

  private static final int LONGEST = 200;

  private AwsRequestRecorder() {}

  /**
   * Records a request.
   *
   * @param uri path and query
   * @param header the first value of a header; null if there is none
   */
  public static void record(
      String method, URI uri, Function<String, @Nullable String> header, byte[] body) {
    String authorization = header.apply("Authorization");
    Matcher signed = SIGNED.matcher(authorization == null ? "" : authorization);
    boolean isSigned = signed.find();
    String role = isSigned ? signed.group(1) : "unsigned";
    if (role.equals(TEST)) {
      return;
    }
    String service = isSigned ? signed.group(2) : "";
    String text = new String(body, StandardCharsets.UTF_8);
    String target = header.apply("X-Amz-Target");
    if (target != null) {
      String operation = target.substring(target.indexOf('.') + 1);
      String instance = header.apply("X-Amz-Security-Token");
      JsonObject parameters =
          JsonParser.parseString(instance == null ? text : text.replace(instance, SELF))
              .getAsJsonObject();
      record(role, service, operation, brief(parameters, instance != null));
    } else if (isForm(header.apply("Content-Type"))) {
      JsonObject parameters = ofForm(text);
      String operation = parameters.remove("Action").getAsString();
      record(role, service, operation, parameters);
    } else {
      String query = uri.getRawQuery();
      JsonObject parameters = ofForm(query == null ? "" : query);
      record(role, service, method + " " + uri.getPath(), parameters);
    }
  }

  private static void record(String role, String service, String operation, JsonObject parameters) {
    JsonObject request = new JsonObject();
    request.addProperty("cloud", "aws");
    request.addProperty("role", role);
    request.addProperty("service", service);
    request.addProperty("operation", operation);
    request.add("parameters", parameters);
    LOG.add(request);
  }

  private static boolean isForm(@Nullable String type) {
    return type != null && type.startsWith("application/x-www-form-urlencoded");
  }

  private static JsonObject ofForm(String form) {
    JsonObject parameters = new JsonObject();
    for (String pair : form.split("&", -1)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        String value = URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8);
        parameters.addProperty(
            URLDecoder.decode(pair.substring(0, equals), StandardCharsets.UTF_8), brief(value));
      }
    }
    return parameters;
  }

  /** Ids that differ from run to run become one, or there would be thousands of requests. */
  private static String brief(String value) {
    return value.length() > LONGEST ? "…" : ID.matcher(value).replaceAll("$1-0");
  }

  /** Keys matter only where the caller is a certain instance. */
  private static JsonObject brief(JsonObject parameters, boolean withKeys) {
    JsonObject brief = new JsonObject();
    parameters
        .asMap()
        .forEach((name, value) -> {
          boolean hidden = DATA.contains(name) && !(withKeys && name.startsWith("Key"));
          JsonElement shown = value instanceof JsonObject all ? brief(all, withKeys) : value;
          brief.add(name, hidden ? hidden(value) : shown);
        });
    return brief;
  }

  private static JsonElement hidden(JsonElement data) {
    return switch (data) {
      case JsonObject object -> {
        JsonObject hidden = new JsonObject();
        object.asMap().forEach((name, value) -> hidden.add(name, hidden(value)));
        yield hidden;
      }
      case JsonArray array -> {
        JsonArray hidden = new JsonArray();
        array.forEach(value -> hidden.add(hidden(value)));
        yield hidden;
      }
      case JsonPrimitive text when text.isString() -> new JsonPrimitive("…");
      default -> data;
    };
  }
}
