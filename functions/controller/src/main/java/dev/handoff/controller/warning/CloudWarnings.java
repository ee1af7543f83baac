package dev.handoff.controller.warning;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns what the schedule's checks of the cloud have stored into warning conditions. */
record CloudWarnings(ClusterRecord record) {

  /** Returns {@code cloud-check-failed} for each finding. */
  List<Warning> findFailedChecks() {
    return record.observations().cloudFindings().stream()
        .map(finding ->
            Warning.of(
                WarningKind.CLOUD_CHECK_FAILED,
                null,
                finding.subject(),
                finding.node(),
                finding.detail()))
        .toList();
  }

  /** Returns the conditions that the dry runs have found for a group. */
  List<Warning> findFailedDryRuns(GroupSpec group) {
    return Stream.concat(
            findDeniedFailover(group).stream(),
            group.addresses().stream()
                .flatMap(address ->
                    address instanceof Address.Route route
                        ? findMissingTables(group, route).stream()
                        : Stream.empty()))
        .toList();
  }

  /**
   * Returns {@code failover-denied} if the cloud would deny calls that a failover of the group
   * needs. A single warning lists all of the calls, because one change of tags usually denies
   * several.
   */
  private Optional<Warning> findDeniedFailover(GroupSpec group) {
    List<String> calls =
        record.spec().nodes().stream()
            .map(node -> node.name())
            .filter(node -> !record.deniedCalls(group, node).isEmpty())
            .filter(node -> !Eligibility.isForbiddenBySpec(record, group, node))
            .flatMap(node -> record.deniedCalls(group, node).stream())
            .map(DeniedCall::detail)
            .distinct()
            .toList();
    return calls.isEmpty() || !group.isManaged()
        ? Optional.empty()
        : Optional.of(
            Warning.of(
                WarningKind.FAILOVER_DENIED, group.name(), null, null, String.join("; ", calls)));
  }

  /**
   * Returns {@code route-table-missing} if some of a route's tables no longer exist. A route
   * without any table cannot move, and is reported by {@code address-unreadable} instead.
   */
  private Optional<Warning> findMissingTables(GroupSpec group, Address.Route route) {
    List<String> missing =
        route.tables().stream()
            .filter(record.observations().missingRouteTables()::contains)
            .toList();
    return missing.isEmpty() || missing.size() == route.tables().size()
        ? Optional.empty()
        : Optional.of(
            Warning.of(
                WarningKind.ROUTE_TABLE_MISSING,
                group.name(),
                record.displayNameOf(route),
                null,
                String.join(", ", missing)));
  }
}
