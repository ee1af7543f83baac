package dev.handoff.installation.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testing.Shards;
import dev.handoff.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that every recorded OCI request is valid and that the shipped policies allow it, per
 * Oracle's published tables. No local server checks either. It runs after the other tests,
 * whichever shards those were.
 */
@Slow
@Tag(Shards.EVERY_RUN)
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

  @Test
  @SuppressWarnings("SystemOut") // Prints the list for review.
  void everyRequestMatchesTheServiceModel() {
    Map<String, Set<String>> operations = new TreeMap<>();
    List<String> unknown = new ArrayList<>();
    for (RecordedRequest request : REQUESTS) {
      ApiOperation operation = request.in(SERVICES);
      operations.computeIfAbsent(request.role(), role -> new TreeSet<>()).add(operation.name());
      unknown.addAll(unknown(request));
    }
    operations.forEach((role, names) ->
        System.out.println("Oracle Cloud, " + role + ": " + String.join(", ", names)));
    assertEquals(List.of(), unknown);
  }

  /** Returns the parts of a request that the service does not know. */
  private static List<String> unknown(RecordedRequest request) {
    ApiOperation operation = request.in(SERVICES);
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
      ApiCall call = request.as(request.in(SERVICES).name());
      List<String> missing = Policy.of(request.policies()).refused(call);
      if (!missing.isEmpty()) {
        refused.add(
            "%s needs %s for %s of %s; the policies %s do not grant it"
                .formatted(
                    request.role(), missing, call.operation(), request.path(), request.policies()));
      }
    }
    assertEquals("", String.join("\n", refused));
  }
}
