package dev.handoff.installation.aws;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.installation.Recordings;
import java.util.List;

/**
 * A request that a test of this build has sent to AWS.
 *
 * @param role which of the installation's roles sent it
 * @param service as requests to it are signed, for example {@code ec2}
 * @param operation its name, or method and path where a request has no more than these
 */
record RecordedRequest(String role, String service, String operation, JsonObject parameters) {

  /** Returns all distinct recorded requests. */
  static List<RecordedRequest> all() {
    return Recordings.of("aws").stream().map(RecordedRequest::parse).distinct().toList();
  }

  private static RecordedRequest parse(String line) {
    JsonObject request = JsonParser.parseString(line).getAsJsonObject();
    return new RecordedRequest(
        request.get("role").getAsString(),
        request.get("service").getAsString(),
        request.get("operation").getAsString(),
        request.getAsJsonObject("parameters"));
  }

  @Override
  public String toString() {
    return role + ": " + service + " " + operation + " " + parameters;
  }
}
