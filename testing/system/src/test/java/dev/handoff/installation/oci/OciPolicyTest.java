package dev.handoff.installation.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.Policies;
import dev.handoff.installation.oci.Condition.Always;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that OCI policies deny forbidden calls, using our own evaluator and Oracle's published
 * tables. {@link RecordedRequestsTest} checks the required calls.
 */
final class OciPolicyTest {

  static Stream<Arguments> calls() {
    return OciPolicies.NAMES.stream()
        .flatMap(policy ->
            Stream.concat(
                Calls.made(policy).stream().map(call -> Arguments.of(policy, call, true)),
                Calls.refused(policy).stream().map(call -> Arguments.of(policy, call, false))));
  }

  @ParameterizedTest(name = "{0}: {1} {2}")
  @MethodSource("calls")
  void policyHasLeastPrivilege(String policy, ApiCall call, boolean allowed) {
    assertEquals(allowed, Policy.of(List.of(policy)).allows(call));
  }

  @Test
  void nodesInvokeEventFunctionAndOperatorsCommandFunction() {
    assertEquals(Set.of(OciPolicies.FUNCTION), invoked("node"));
    assertEquals(Set.of(OciPolicies.FUNCTION), invoked("schedule"));
    assertEquals(Set.of(OciPolicies.FUNCTION), invoked("connector"));
    assertEquals(Set.of(OciPolicies.OPERATORS), invoked("operator"));
  }

  private static Set<String> invoked(String policy) {
    return Pattern.compile("ocid1\\.fnfunc\\.[^']+")
        .matcher(OciPolicies.text(policy))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toSet());
  }

  static Stream<Arguments> statements() {
    return OciPolicies.NAMES.stream()
        .flatMap(
            policy -> OciPolicies.statements(policy).stream().map(s -> Arguments.of(policy, s)));
  }

  static Stream<Arguments> widenings() {
    return OciPolicies.NAMES.stream()
        .flatMap(policy ->
            OciPolicies.statements(policy).stream()
                .flatMap(s -> widened(s).stream().map(wide -> Arguments.of(policy, wide))));
  }

  /** Each way to grant more by a small change. */
  private static List<PolicyStatement> widened(PolicyStatement statement) {
    List<PolicyStatement> wide =
        new ArrayList<>(statement.condition().weakened().stream().map(statement::where).toList());
    if (statement.condition() instanceof Always && !statement.verb().isEmpty()) {
      PolicyStatement manage = statement.with("manage");
      if (!manage.granted().equals(statement.granted())) {
        wide.add(manage);
      }
    }
    return wide;
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("widenings")
  void widenedStatementAllowsAForbiddenRequest(String policy, PolicyStatement widened) {
    Policy alone = new Policy(List.of(widened));
    assertTrue(
        Calls.refused(policy).stream().anyMatch(alone::allows), widened + " passes unnoticed");
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("statements")
  void nothingIsGrantedWholesale(String policy, PolicyStatement statement) {
    boolean conditional = !(statement.condition() instanceof Always);

    assertFalse(statement.type().equals("all-resources"), policy);
    assertTrue(conditional || !statement.verb().equals("manage"), "manage without a condition");
    assertTrue(
        !statement.subject().equals("any-user")
            || OciPolicies.text(policy).contains("request.principal.type = "),
        "any-user is anybody");
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("statements")
  void everyStatementIsExplained(String policy, PolicyStatement statement) throws IOException {
    String page = Files.readString(Policies.root().resolve("docs/reference/permissions.md"));
    String row = "| `oci/" + policy + "` | " + statement.name() + " |";

    assertTrue(page.contains(row), "docs/reference/permissions.md has no row " + row);
  }

  @Test
  void everyFileIsTested() throws IOException {
    try (Stream<Path> files = Files.list(Policies.root().resolve("infra/policies/oci"))) {
      Set<String> policies =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".txt"))
              .map(name -> name.replace(".txt", ""))
              .collect(Collectors.toSet());
      assertEquals(Set.copyOf(OciPolicies.NAMES), policies);
    }
  }
}
