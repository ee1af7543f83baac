package dev.handoff.installation.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.manual.Excerpt;
import dev.handoff.testing.Slow;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Removes each verb, permission and alternative from each statement of the shipped OCI policies. A
 * recorded request must then be denied, or docs/reference/permissions.md must explain the grant. It
 * needs the recordings of all other shards.
 */
@Slow
final class UnusedGrantsTest {

  private static final ServiceModel SERVICES = new ServiceModel();
  private static final List<RecordedRequest> REQUESTS = RecordedRequest.all();

  @Test
  void everyGrantIsNeededOrExplained() throws IOException {
    Set<String> unneeded = new TreeSet<>();
    for (String policy : OciPolicies.NAMES) {
      for (PolicyStatement statement : OciPolicies.statements(policy)) {
        assertFalse(
            isEnough(policy, statement, Stream.of()),
            policy + ": nothing needs the statement " + statement.name());
        statement
            .narrowed()
            .forEach((what, less) -> {
              if (isEnough(policy, statement, Stream.of(less))) {
                unneeded.add("`oci/%s` | %s | `%s`".formatted(policy, statement.name(), what));
              }
            });
      }
    }
    assertEquals(
        lines(explained()),
        lines(unneeded),
        "what docs/reference/permissions.md explains, and what no request needs; if some shards have not"
            + " run since 'mvnw clean', run them first");
  }

  private static String lines(Set<String> all) {
    return String.join("\n", all);
  }

  /** Whether all requests are still allowed if these replace a statement. */
  private static boolean isEnough(
      String policy, PolicyStatement statement, Stream<PolicyStatement> others) {
    List<PolicyStatement> instead = others.toList();
    return REQUESTS.stream()
            .filter(request -> request.policies().contains(policy))
            .allMatch(request ->
                Policy.of(request.policies())
                    .replacing(statement, instead.stream())
                    .allows(request.as(request.in(SERVICES).name())))
        && Calls.made(policy).stream()
            .allMatch(Policy.of(List.of(policy)).replacing(statement, instead.stream())::allows);
  }

  /** The rows of the page's table "Granted, although no request of the tests needs it". */
  private static Set<String> explained() throws IOException {
    Matcher rows =
        Pattern.compile("(?m)^\\| (`oci/[^|]+ \\| \\w+ \\| `[^`|]+`) \\| [^|]+ \\|$")
            .matcher(Excerpt.UNUSED_OCI_GRANTS.text());
    return rows.results().map(row -> row.group(1)).collect(Collectors.toCollection(TreeSet::new));
  }
}
