package dev.handoff.installation.aws;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.installation.Policies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A request that a test of this build has sent to AWS.
 *
 * @param role which of the installation's roles sent it
 * @param service as requests to it are signed, for example {@code ec2}
 * @param operation its name, or method and path where a request has no more than these
 */
record RecordedRequest(String role, String service, String operation, JsonObject parameters) {

  private static final List<String> MODULES =
      List.of("node-beacon", "functions/aws", "cli/commands", "testing/system");

  /**
   * Returns all recorded requests.
   *
   * @throws AssertionError if a module's tests have not run
   */
  static List<RecordedRequest> all() {
    return MODULES.stream()
        .flatMap(module -> lines(module).stream())
        .map(RecordedRequest::parse)
        .distinct()
        .toList();
  }

  private static List<String> lines(String module) {
    Path file = Policies.root().resolve(module).resolve("target/requests/aws.jsonl");
    if (!Files.exists(file)) {
      throw new AssertionError(file + " is missing: run the tests of " + module + " with -Pfull");
    }
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
