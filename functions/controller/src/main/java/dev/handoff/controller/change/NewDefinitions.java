package dev.handoff.controller.change;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Digest;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.controller.record.UnprovenServices;
import dev.handoff.controller.record.UnprovenServices.Entry;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Unproven;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link UnprovenServices}: the monitors and services that a spec brings, until they
 * pass.
 */
public final class NewDefinitions {
  /** How many digests of dropped definitions the record keeps. */
  private static final int MAX_REMEMBERED_DIGESTS = 32;

  private NewDefinitions() {}

  /**
   * Returns what is unproven once a spec is applied.
   *
   * @param before the record until now; null: the spec creates it
   * @param caller the caller, if known
   */
  public static UnprovenServices unprovenAfterApply(
      @Nullable ClusterRecord before, ClusterSpec spec, Instant now, @Nullable String caller) {
    UnprovenServices previouslyUnproven =
        before == null ? UnprovenServices.NONE : before.unproven();
    Set<String> provenDigests =
        before == null ? new LinkedHashSet<>() : digestsOfProvenDefinitions(before);
    List<String> replacingGroups =
        before == null ? List.of() : groupsWithReplacedService(before, spec);
    Map<String, Entry> entries = new LinkedHashMap<>();
    for (GroupSpec group : spec.groups()) {
      boolean ranNowhere = before == null || before.group(group.name()).isNew();
      for (Service service : group.services()) {
        String name = service.name();
        Optional<Service> previous =
            Optional.ofNullable(before).flatMap(r -> findService(r.spec(), name));
        boolean isNew =
            !ranNowhere
                && !(service.kind() instanceof ServiceType.InterfaceAddress)
                && !provenDigests.contains(programDigest(service));
        boolean groupReplacesService =
            spec.groupsOf(name).stream().map(GroupSpec::name).anyMatch(replacingGroups::contains);
        // A volume is replaced by one that fails. The former one is gone, so an excuse would
        // protect nothing. It would only let the database start without a volume, and page nobody.
        if (isNew
            && groupReplacesService
            && (previous.isEmpty()
                || previouslyUnproven.isAdded(name)
                || changeRequiresRestart(previous.get(), service))) {
          continue;
        }
        boolean added = isNew && (previous.isEmpty() || previouslyUnproven.isAdded(name));
        Unproven unproven =
            new Unproven(name, unprovenMonitorIndexes(service, provenDigests), added);
        if (added || !unproven.monitors().isEmpty()) {
          // The alert names the apply that brought the definition, however many have followed it.
          Optional<Entry> existingEntry =
              previouslyUnproven.findEntry(name).filter(_ -> previous.equals(Optional.of(service)));
          entries.putIfAbsent(
              name, existingEntry.orElse(new Entry(unproven, now, caller, ranNowhere)));
        }
      }
    }
    // Only the passes of dropped definitions are stored. One that the spec still has is known to
    // have passed because it has no entry.
    for (Service service : allServices(spec).toList()) {
      provenDigests.remove(programDigest(service));
      IntStream.range(0, service.monitors().size())
          .forEach(i -> monitorDigests(service, i).forEach(provenDigests::remove));
    }
    return new UnprovenServices(
        List.copyOf(entries.values()),
        provenDigests.stream().limit(MAX_REMEMBERED_DIGESTS).toList(),
        List.of());
  }

  /**
   * Returns the groups from which a spec takes a service that they have run, or in which it changes
   * the program of such a service. They cannot go on as before if a new service fails.
   */
  static List<String> groupsWithReplacedService(ClusterRecord before, ClusterSpec spec) {
    Stream<String> replacing =
        spec.groups().stream()
            .filter(group ->
                before.spec().group(group.name()).stream()
                    .flatMap(previous -> previous.services().stream())
                    .filter(previous -> !(previous.kind() instanceof ServiceType.InterfaceAddress))
                    .filter(previous -> !before.unproven().isAdded(previous.name()))
                    .anyMatch(previous ->
                        !(group.resource(previous.name()).orElse(null) instanceof Service kept)
                            || changeRequiresRestart(previous, kept)))
            .map(GroupSpec::name);
    return Stream.concat(before.unproven().replacing().stream(), replacing).distinct().toList();
  }

  private static boolean changeRequiresRestart(Service previous, Service next) {
    return previous.kind().effectOfChangeTo(next.kind()) == ServiceType.Change.RESTART;
  }

  /** Returns the record in which all that has passed on a node is proven. */
  public static ClusterRecord markPassingServicesProven(
      ClusterRecord record, ClusterLiveness liveness) {
    List<Entry> stillUnproven = new ArrayList<>();
    for (Entry entry : record.unproven().open()) {
      String service = entry.what().service();
      List<ResourceReport> reports =
          liveness
              .heartbeats()
              // A node that has yet to read the new definition reports on the former one.
              .filter(beat -> PlanVersions.isCurrent(record, beat.planVersion()))
              .flatMap(beat -> beat.resource(service).stream())
              .toList();
      if (reports.stream().noneMatch(ResourceReport::isRunningAndProven)) {
        boolean ranNowhere = entry.ranNowhere() && !hasServiceRun(record, service, reports);
        stillUnproven.add(new Entry(entry.what(), entry.since(), entry.by(), ranNowhere));
      }
    }
    return record.withUnproven(record.unproven().withOpen(stillUnproven));
  }

  /** Whether a service was found running before its group's first start, or that start is over. */
  private static boolean hasServiceRun(
      ClusterRecord record, String service, List<ResourceReport> reports) {
    Assignment group = record.group(record.spec().groupOf(service).orElseThrow().name());
    return group.isNew()
        ? reports.stream().anyMatch(report -> report.neverPassed() != null || report.proving())
        : group.owner() != null && group.phase().handoverUnderWay() == null;
  }

  /**
   * Returns the indexes of the monitors that have not passed yet. A service's own check is no text
   * of the spec, and needs no proof.
   */
  private static List<Integer> unprovenMonitorIndexes(Service service, Set<String> provenDigests) {
    List<Monitor> monitors = service.monitors();
    return IntStream.range(0, monitors.size())
        .filter(i -> !(monitors.get(i).check() instanceof Monitor.Check.Own))
        .filter(i -> Collections.disjoint(monitorDigests(service, i), provenDigests))
        .boxed()
        .toList();
  }

  /** Returns the digests of all that has passed, beginning with what the spec still has. */
  private static Set<String> digestsOfProvenDefinitions(ClusterRecord record) {
    Set<String> provenDigests = new LinkedHashSet<>();
    for (Service service : allServices(record.spec()).toList()) {
      List<Integer> unproven =
          record
              .unproven()
              .findEntry(service.name())
              .map(entry -> entry.what().monitors())
              .orElse(List.of());
      if (!record.unproven().isAdded(service.name())) {
        provenDigests.add(programDigest(service));
      }
      IntStream.range(0, service.monitors().size())
          .filter(i -> !unproven.contains(i))
          .forEach(i -> provenDigests.addAll(monitorDigests(service, i)));
    }
    provenDigests.addAll(record.unproven().passed());
    return provenDigests;
  }

  /**
   * Returns the digests under which a monitor's pass is remembered. A check has passed for a
   * service of the same name, or for the same program. The same check on another service may have
   * been copied there by mistake.
   */
  private static List<String> monitorDigests(Service service, int monitorIndex) {
    String check = Json.write(service.monitors().get(monitorIndex).check());
    return List.of(Digest.of(service.name() + check), Digest.of(programDigest(service) + check));
  }

  /** Identifies a service's program. Of an external one, Handoff knows only the name. */
  private static String programDigest(Service service) {
    ServiceType kind = service.kind();
    return Digest.of(kind instanceof ServiceType.External ? service.name() : Json.write(kind));
  }

  private static Optional<Service> findService(ClusterSpec spec, String name) {
    return allServices(spec).filter(service -> service.name().equals(name)).findFirst();
  }

  private static Stream<Service> allServices(ClusterSpec spec) {
    return spec.groups().stream().flatMap(group -> group.services().stream());
  }
}
