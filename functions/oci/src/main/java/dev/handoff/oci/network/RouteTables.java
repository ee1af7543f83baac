package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.UpdateRouteTableDetails;
import com.oracle.bmc.core.requests.GetRouteTableRequest;
import com.oracle.bmc.core.requests.UpdateRouteTableRequest;
import com.oracle.bmc.core.responses.GetRouteTableResponse;
import com.oracle.bmc.core.responses.UpdateRouteTableResponse;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryScope;
import dev.handoff.oci.attempt.RetryingCaller;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Updates whole route tables by read-modify-write, conditional on the ETag. On a conflict, it
 * reapplies the edit to the current rules.
 */
final class RouteTables {

  private final Supplier<VirtualNetwork> network;

  /**
   * One lock for each route table, by OCID. The locks serialize edits, because concurrent edits of
   * a table would only cause ETag conflicts and retries.
   */
  private final Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();

  RouteTables(Supplier<VirtualNetwork> network) {
    this.network = network;
  }

  /** A table's rules and ETag. */
  private record RulesWithEtag(List<RouteRule> rules, String etag) {}

  /** Reads a table's rules. */
  OciResult<List<RouteRule>> readRules(String table, RetryScope scope) {
    return readRulesWithEtag(table, scope).then(snapshot -> new OciResult.Done<>(snapshot.rules()));
  }

  private OciResult<RulesWithEtag> readRulesWithEtag(String table, RetryScope scope) {
    return scope.read(
        "GetRouteTable",
        () -> {
          GetRouteTableResponse response =
              network.get().getRouteTable(GetRouteTableRequest.builder().rtId(table).build());
          return new RulesWithEtag(
              response.getRouteTable().getRouteRules(),
              RetryingCaller.requireField(response.getEtag(), "ETag"));
        });
  }

  /**
   * Reads a route table's rules, applies an edit and writes the result back. Starts again after an
   * ETag conflict.
   *
   * @param edit takes the current rules and returns the new rules, or empty to skip the update
   */
  OciResult<List<RouteRule>> editRules(
      String table, Function<List<RouteRule>, Optional<List<RouteRule>>> edit, RetryScope scope) {
    ReentrantLock lock = locks.computeIfAbsent(table, id -> new ReentrantLock());
    lock.lock();
    try {
      for (int attempt = 1; ; attempt++) {
        OciResult<List<RouteRule>> result =
            readRulesWithEtag(table, scope)
                .then(snapshot -> writeEditedRules(table, snapshot, edit, scope));
        if (!(result instanceof OciResult.Stale) || !scope.tryBackOff(attempt)) {
          return result;
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private OciResult<List<RouteRule>> writeEditedRules(
      String table,
      RulesWithEtag snapshot,
      Function<List<RouteRule>, Optional<List<RouteRule>>> edit,
      RetryScope scope) {
    Optional<List<RouteRule>> edited = edit.apply(snapshot.rules());
    if (edited.isEmpty()) {
      return new OciResult.Done<>(snapshot.rules());
    }
    Optional<RouteRule> unknownRule = RouteRules.findRuleOfUnknownType(snapshot.rules());
    if (unknownRule.isPresent()) {
      return new OciResult.Refused<>(
          0,
          "UnknownRule",
          table
              + " has a rule of a kind that this version cannot put back as it was ("
              + unknownRule.get().getDestination()
              + "), and OCI changes rules only all together: move it to a table of its own");
    }
    return scope.updateConditionally(
        "UpdateRouteTable",
        () -> {
          UpdateRouteTableResponse updated =
              network
                  .get()
                  .updateRouteTable(
                      UpdateRouteTableRequest.builder()
                          .rtId(table)
                          .updateRouteTableDetails(
                              UpdateRouteTableDetails.builder().routeRules(edited.get()).build())
                          .ifMatch(snapshot.etag())
                          .build());
          return updated.getRouteTable().getRouteRules();
        });
  }
}
