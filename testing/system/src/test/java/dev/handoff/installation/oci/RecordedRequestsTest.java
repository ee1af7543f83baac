package dev.handoff.installation.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.installation.Policies;
import dev.handoff.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that every recorded OCI request is valid and that the shipped policies allow it, per
 * Oracle's published tables. No local server checks either. Also finds unused permissions.
 *
 * <p>It needs the recordings of all modules at the full level.
 */
@Slow
final class RecordedRequestsTest {

  /** Headers that HTTP, the signature and the SDK add to every request. */
  private static final Set<String> OF_EVERY_REQUEST =
      Set.of(
          "accept",
          "authorization",
          "cache-control",
          "connection",
          "content-length",
          "content-type",
          "date",
          "expect",
          "host",
          "opc-client-info",
          "opc-client-retries",
          "opc-request-id",
          "pragma",
          "user-agent",
          "x-content-sha256",
          "x-date");

  private static final ServiceModel SERVICES = new ServiceModel();

  private static final List<RecordedRequest> REQUESTS = RecordedRequest.all();

  @BeforeAll
  static void recordingsAreThere() {
    assertEquals(
        List.of(), RecordedRequest.missing(), "run the tests of these modules with -Pfull");
  }

  private static ApiOperation operation(RecordedRequest request) {
    return SERVICES
        .find(request.method(), request.path())
        .orElseThrow(() -> new AssertionError("no service has an operation for " + request));
  }

  private static ApiCall call(RecordedRequest request) {
    return request.as(operation(request).name());
  }

  @Test
  @SuppressWarnings("SystemOut") // Prints the list for review.
  void everyRequestMatchesTheServiceModel() {
    Map<String, Set<String>> operations = new TreeMap<>();
    List<String> unknown = new ArrayList<>();
    for (RecordedRequest request : REQUESTS) {
      ApiOperation operation = operation(request);
      operations.computeIfAbsent(request.role(), role -> new TreeSet<>()).add(operation.name());
      unknown.addAll(unknown(request));
    }
    operations.forEach((role, names) ->
        System.out.println("Oracle Cloud, " + role + ": " + String.join(", ", names)));
    assertEquals(List.of(), unknown);
  }

  /** Returns the parts of a request that the service does not know. */
  private static List<String> unknown(RecordedRequest request) {
    ApiOperation operation = operation(request);
    return Stream.of(
            without(request.query(), operation.query(), "the parameter "),
            without(request.headers(), operation.headers(), "the header "),
            request.body().stream()
                .filter(member -> !operation.takes(member))
                .map(member -> "the member " + member))
        .flatMap(all -> all)
        .map(what -> operation.name() + " does not know " + what)
        .toList();
  }

  @Test
  void aMisspeltPartOfARequestIsNoticed() {
    RecordedRequest wrong =
        new RecordedRequest(
            "controller",
            "core",
            "PUT /20160918/routeTables/*",
            Set.of("dryRun"),
            Set.of("if-match", "if-matches"),
            Set.of("routeRules", "routeRules[].destination", "routeRules[].target"),
            Set.of());

    assertEquals(
        List.of(
            "UpdateRouteTable does not know the parameter dryRun",
            "UpdateRouteTable does not know the header if-matches",
            "UpdateRouteTable does not know the member routeRules[].target"),
        unknown(wrong));
  }

  private static Stream<String> without(Set<String> sent, Set<String> known, String what) {
    return sent.stream()
        .filter(name -> !known.contains(name) && !OF_EVERY_REQUEST.contains(name))
        .map(name -> what + name);
  }

  @Test
  void theShippedPoliciesAllowEveryRequest() {
    Set<String> refused = new TreeSet<>();
    for (RecordedRequest request : REQUESTS) {
      ApiCall call = call(request);
      List<String> missing = Policy.of(request.policies()).refused(call);
      if (!missing.isEmpty()) {
        refused.add(
            "%s needs %s for %s of %s; the policies %s do not grant it"
                .formatted(
                    request.role(), missing, call.operation(), request.path(), request.policies()));
      }
    }
    assertEquals("", lines(refused));
  }

  /**
   * Removes each verb, permission and alternative from each statement. A request must then be
   * denied, or docs/reference/permissions.md must explain the grant.
   */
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
        "what docs/reference/permissions.md explains, and what no request needs; where only some tests have"
            + " run since 'mvnw clean', run all");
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
                    .allows(call(request)))
        && Calls.made(policy).stream()
            .allMatch(Policy.of(List.of(policy)).replacing(statement, instead.stream())::allows);
  }

  /** The rows of the page's table "Granted, although no request of the tests needs it". */
  private static Set<String> explained() throws IOException {
    String page = Files.readString(Policies.root().resolve("docs/reference/permissions.md"));
    Matcher rows =
        Pattern.compile("(?m)^\\| (`oci/[^|]+ \\| \\w+ \\| `[^`|]+`) \\| [^|]+ \\|$").matcher(page);
    return rows.results().map(row -> row.group(1)).collect(Collectors.toCollection(TreeSet::new));
  }
}
