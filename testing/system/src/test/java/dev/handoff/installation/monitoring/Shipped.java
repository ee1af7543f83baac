package dev.handoff.installation.monitoring;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.installation.Policies;
import dev.handoff.installation.monitoring.ControllerOutput.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the alarms, queries and filters in the files that users get. */
final class Shipped {

  /**
   * For each of our metrics that an alarm watches, on either cloud, the faults that must raise it.
   */
  static final Map<String, List<Scenario>> FAULTS =
      Map.of(
          "GroupsDown", List.of(Scenario.SERVICE_FAILED_EVERYWHERE),
          "ClustersHeld", List.of(Scenario.ALL_NODES_LOST),
          "EvaluationErrors", List.of(Scenario.TOPIC_DELETED, Scenario.RECORD_DELETED));

  private Shipped() {}

  /** Returns the text of a file of the repository, with its escaped quotes as plain ones. */
  static String read(String file) throws IOException {
    return Files.readString(Policies.root().resolve(file)).replace("\\\"", "\"");
  }

  /** Returns all matches. It fails without one, so that a rewritten file cannot pass unchecked. */
  static List<MatchResult> find(String regex, String text) {
    List<MatchResult> found = Pattern.compile(regex).matcher(text).results().toList();
    assertFalse(found.isEmpty(), () -> "nothing matches " + regex + " in " + text);
    return found;
  }

  /** Returns the first group of all matches, of which there is at least one. */
  static Set<String> names(String regex, String text) {
    return find(regex, text).stream().map(match -> match.group(1)).collect(Collectors.toSet());
  }
}
