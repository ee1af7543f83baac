package dev.handoff.commands.apply;

import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.client.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Waits for the nodes' first reports on the services that a spec adds and on the probes that it
 * adds or changes, and reports which nodes cannot run them. The check runs after the apply, because
 * a node learns of a service only from the stored spec.
 *
 * @param names the services that the cluster has never run, or has never run on a backup
 * @param probes the probes that are new or changed
 */
record NewServices(ClusterClient cluster, Set<String> names, List<Probe> probes) {

  /**
   * How long to wait for the nodes' reports. Later problems appear only in {@code handoff status}
   * and in alerts.
   */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The number of consecutive polls that must show a problem before it is reported. One poll is not
   * enough, because a node retries a failed inspection of a service.
   */
  private static final int CONFIRMING_POLLS = 4;

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final String NEXT_STEP =
      """
      The spec is stored, but do not count on a failover until this is fixed.
      Correct the spec, or repair the nodes; 'sudo handoff-beacon check' shows what a node lacks.
      Handoff then goes on by itself. If a start has failed, also run 'handoff cleanup GROUP'.\
      """;

  /** Returns the new services of a spec. Call this before the spec is applied. */
  static NewServices find(ClusterClient cluster, ClusterSpec spec) {
    List<Service> services =
        spec.groups().stream().flatMap(group -> group.services().stream()).toList();
    List<Probe> probes = spec.namedProbes().toList();
    try {
      ClusterRecord record = cluster.record();
      services = services.stream().filter(service -> !hasRunBefore(record, service)).toList();
      probes = probes.stream().filter(probe -> !record.spec().probes().contains(probe)).toList();
    } catch (ClusterClientException e) {
      // If the read was refused, the cluster does not exist yet, so all services are new. After any
      // other error, check no service, because we cannot tell which ones are new.
      services = e.isRefused() ? services : List.of();
      probes = e.isRefused() ? probes : List.of();
    }
    return new NewServices(
        cluster, services.stream().map(Service::name).collect(Collectors.toSet()), probes);
  }

  /**
   * Returns whether the cluster has already run the service, and the given definition does not make
   * the service run on additional nodes.
   */
  private static boolean hasRunBefore(ClusterRecord record, Service service) {
    String name = service.name();
    return !record.isReplacedByApply()
        && !record.unproven().isAdded(name)
        && record.spec().groupsWithResource(name).stream()
            .filter(group ->
                group.services().stream()
                    .anyMatch(live ->
                        live.name().equals(name)
                            && (live.runs() == service.runs()
                                || live.runs() == Service.Runs.EVERYWHERE)))
            .map(group -> record.group(group.name()))
            .anyMatch(group -> !group.isNew() && !group.awaitingInspection().contains(name));
  }

  /**
   * Waits until the reachable nodes have reported on the services, for at most 30 seconds.
   *
   * @param warnings receives each problem that does not keep the spec from taking effect
   * @throws ClusterClientException if a problem blocks a group's first start or an added service
   */
  void verifyOnNodes(Time time, Consumer<String> warnings) throws ClusterClientException {
    if (names.isEmpty() && probes.isEmpty()) {
      return;
    }
    ServiceFindings findings;
    try {
      findings = awaitReports(time);
    } catch (ClusterClientException e) {
      // Warn instead of throwing: the spec is already applied, so a failed read must not look like
      // a failed apply. Skip the warning if the read was refused, because the cluster then does not
      // exist.
      if (!e.isRefused()) {
        warnings.accept(
            "it is not known whether the nodes can run the new services and probes: "
                + e.getMessage());
      }
      return;
    }
    findings.warnings().forEach(warnings);
    if (!findings.errors().isEmpty()) {
      throw new ClusterClientException(
          String.join("\n", findings.errors()) + "\n" + NEXT_STEP,
          ClusterClientException.Kind.REFUSED);
    }
    findings.pendingReports().forEach(line -> warnings.accept(line + "; see 'handoff status'"));
  }

  private ServiceFindings awaitReports(Time time) throws ClusterClientException {
    AtomicInteger pollsWithProblem = new AtomicInteger();
    return new Polling(time, POLL_INTERVAL, REPORT_TIMEOUT)
        .until(
            () -> new ServiceFindings(cluster.record(), cluster.status(), names, probes),
            findings -> {
              // After an error, stop waiting for the remaining reports, because the other services
              // may not start until the error is fixed.
              if (findings.errors().isEmpty() && !findings.pendingReports().isEmpty()) {
                pollsWithProblem.set(0);
                return false;
              }
              return (findings.errors().isEmpty() && findings.warnings().isEmpty())
                  || pollsWithProblem.incrementAndGet() >= CONFIRMING_POLLS;
            });
  }
}
