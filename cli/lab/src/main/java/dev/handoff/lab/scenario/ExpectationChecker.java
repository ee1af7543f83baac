package dev.handoff.lab.scenario;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Alert;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.lab.InstanceCount;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Polls until an expectation is met or times out. */
final class ExpectationChecker {

  /** Time between checks. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** How long an address must respond without interruption before its outage is considered over. */
  private static final Duration MIN_STEADY_TIME = Duration.ofMillis(250);

  private final ScenarioTarget target;
  private final Time time;
  private final int alertsToSkip;
  private final Set<String> addresses;

  /**
   * Creates a checker.
   *
   * @param alertsToSkip the number of alerts that were sent before the scenario's last action;
   *     these alerts are ignored
   * @param addresses the cluster's address names
   */
  ExpectationChecker(ScenarioTarget target, Time time, int alertsToSkip, Set<String> addresses) {
    this.target = target;
    this.time = time;
    this.alertsToSkip = alertsToSkip;
    this.addresses = Set.copyOf(addresses);
  }

  /**
   * Waits until the expectation is met or fails, and returns the result. For a limit on client
   * outages, use {@link #awaitEndOfOutage} instead.
   */
  StepResult await(Expectation expectation) {
    return switch (expectation) {
      case Expectation.GroupIs e -> pollUntilMet(e.within(), () -> checkGroupState(e));
      case Expectation.FailCountIs e -> pollUntilMet(e.within(), () -> checkFailCount(e));
      case Expectation.ServiceIs e -> pollUntilMet(e.within(), () -> checkServiceState(e));
      case Expectation.Follows e -> pollUntilMet(e.within(), () -> checkPrimaryProbeResult(e));
      case Expectation.AttributeIs e -> pollUntilMet(e.within(), () -> checkNodeAttribute(e));
      case Expectation.LinkIs e -> pollUntilMet(e.within(), () -> checkPeerLink(e));
      case Expectation.TakenOver e -> pollUntilMet(e.within(), () -> checkTakenOver(e));
      case Expectation.NeverTwo e -> checkNeverRanOnTwoNodes(e);
      case Expectation.Nowhere e -> pollUntilMet(e.within(), () -> checkResourceIsOnNoNode(e));
      case Expectation.ClusterGone e -> pollUntilMet(e.within(), this::checkClusterIsDeleted);
      case Expectation.AddressAt e -> pollUntilMet(e.within(), () -> checkAddressLocation(e));
      case Expectation.AlertSent e -> pollUntilMet(e.within(), () -> checkAlertSent(e));
      case Expectation.StaysOnNode e -> checkStaysOnNode(e);
      case Expectation.GapUnder e ->
          throw new IllegalArgumentException("gaps are awaited by awaitEndOfOutage: " + e);
    };
  }

  /**
   * Waits until the address responds steadily again, which meets the expectation, or until the
   * outage reaches the limit, which fails it.
   */
  StepResult awaitEndOfOutage(Expectation.GapUnder expected) {
    while (true) {
      OutageLog outageLog = target.outageLog(expected.address()).orElse(null);
      if (outageLog == null) {
        return StepResult.notMet(expected.address() + " has no client");
      }
      long now = time.nanos();
      Duration largest = outageLog.largestGap(now);
      if (largest.compareTo(expected.limit()) >= 0) {
        return StepResult.notMet(
            "clients of " + expected.address() + " waited " + TimeText.formatDuration(largest));
      }
      if (outageLog.steadyFor(now).compareTo(MIN_STEADY_TIME) >= 0) {
        return StepResult.met("they waited " + TimeText.formatDuration(largest) + " at most");
      }
      time.pause(POLL_INTERVAL);
    }
  }

  private StepResult pollUntilMet(Duration timeout, Supplier<StepResult> check) {
    long deadline = time.nanos() + timeout.toNanos();
    StepResult result = check.get();
    while (!result.isMet() && deadline - time.nanos() > 0) {
      time.pause(POLL_INTERVAL);
      result = check.get();
    }
    return result;
  }

  private StepResult checkStaysOnNode(Expectation.StaysOnNode expected) {
    Expectation.GroupIs activeOnNode =
        new Expectation.GroupIs(
            expected.group(), expected.node(), GroupState.ACTIVE, Duration.ofMillis(1));
    long end = time.nanos() + expected.period().toNanos();
    long epoch = currentEpoch(expected.group());
    while (end - time.nanos() > 0) {
      StepResult result = checkGroupState(activeOnNode);
      if (!result.isMet()) {
        return result;
      }
      if (currentEpoch(expected.group()) != epoch) {
        return StepResult.notMet(expected.group() + " changed its owner in the meantime");
      }
      time.pause(POLL_INTERVAL);
    }
    return StepResult.met("nothing changed");
  }

  private StepResult checkTakenOver(Expectation.TakenOver expected) {
    String owner =
        target
            .record()
            .map(record -> record.group(expected.group()).owner())
            .orElse(expected.previousOwner());
    return owner.equals(expected.previousOwner())
        ? StepResult.notMet("no other node has " + expected.group())
        : checkGroupState(
            new Expectation.GroupIs(expected.group(), owner, GroupState.ACTIVE, Duration.ZERO));
  }

  private long currentEpoch(String group) {
    return target.record().map(record -> record.group(group).epoch()).orElse(-1L);
  }

  private StepResult checkGroupState(Expectation.GroupIs expected) {
    ClusterRecord record = target.record().orElse(null);
    if (record == null) {
      return StepResult.notMet("the cluster is not there, or cannot be read");
    }
    Assignment assignment = record.group(expected.group());
    boolean held = assignment.hold() != null || record.hold() != null;
    GroupState state = held ? GroupState.HELD : GroupState.of(assignment);
    // If the group is on hold, accept both HELD and the state that the group would have without the
    // hold, so that a scenario can expect either.
    boolean stateMatches =
        state == expected.state() || GroupState.of(assignment.withHold(null)) == expected.state();
    boolean nodeMatches = expected.node() == null || expected.node().equals(assignment.owner());
    String message =
        expected.group()
            + " is "
            + state
            + (assignment.owner() == null ? "" : " on " + assignment.owner());
    return new StepResult(stateMatches && nodeMatches, message);
  }

  private StepResult checkFailCount(Expectation.FailCountIs expected) {
    int count =
        target
            .record()
            .map(r -> r.node(expected.node()).failures(expected.resource()).count())
            .orElse(0);
    String message =
        "fail-count of " + expected.resource() + " on " + expected.node() + " is " + count;
    return new StepResult(count == expected.count(), message);
  }

  private StepResult checkServiceState(Expectation.ServiceIs expected) {
    ResourceReport.State state =
        target.view().stream()
            .flatMap(view -> view.groups().stream())
            .flatMap(group -> group.services().stream())
            .filter(s -> s.name().equals(expected.resource()) && s.node().equals(expected.node()))
            .map(ClusterView.ServiceView::state)
            .findFirst()
            .orElse(null);
    String message =
        expected.resource()
            + " is "
            + (state == null ? "not known" : Kebab.of(state))
            + " on "
            + expected.node();
    return new StepResult(state == expected.state(), message);
  }

  private StepResult checkNodeAttribute(Expectation.AttributeIs expected) {
    String value =
        target.view().stream()
            .flatMap(view -> view.nodes().stream())
            .filter(node -> node.name().equals(expected.node()))
            .flatMap(
                node -> Optional.ofNullable(node.attributes().get(expected.attribute())).stream())
            .findFirst()
            .orElse(null);
    String message =
        expected.attribute()
            + " of "
            + expected.node()
            + (value == null ? " is not defined" : " is " + value);
    return new StepResult(expected.value().equals(value), message);
  }

  private StepResult checkPrimaryProbeResult(Expectation.Follows expected) {
    Probe.Primary.Result result =
        target.view().stream()
            .flatMap(view -> view.nodes().stream())
            .filter(node -> node.name().equals(expected.node()))
            .flatMap(node -> Stream.ofNullable(node.follows().get(expected.group())))
            .findFirst()
            .orElse(Probe.Primary.Result.UNKNOWN);
    return new StepResult(
        result == expected.result(), "it is " + result.describe(expected.group()));
  }

  private StepResult checkPeerLink(Expectation.LinkIs expected) {
    return target
        .peerLinkReport(expected.node())
        .map(LinkReport::isHealthy)
        .map(up -> new StepResult(up == expected.up(), up ? "it is up" : "it is down"))
        .orElse(StepResult.notMet(expected.node() + " reports no peer link"));
  }

  private StepResult checkNeverRanOnTwoNodes(Expectation.NeverTwo expected) {
    InstanceCount count = target.instanceCount(expected.resource());
    String message =
        expected.resource()
            + " ran on "
            + count.maximum()
            + " at once, in "
            + count.samples()
            + " samples";
    return new StepResult(count.maximum() <= 1 && count.samples() > 0, message);
  }

  private StepResult checkResourceIsOnNoNode(Expectation.Nowhere expected) {
    String name = expected.resource();
    if (addresses.contains(name)) {
      Place place = target.locateAddress(name);
      String message = "the cloud has " + name + " " + ClusterView.describe(place);
      return new StepResult(place instanceof Place.Nowhere, message);
    }
    InstanceCount count = target.instanceCount(name);
    String message =
        name + " runs on " + count.latest() + (count.latest() == 1 ? " node" : " nodes");
    return new StepResult(count.latest() == 0 && count.samples() > 0, message);
  }

  private StepResult checkClusterIsDeleted() {
    return target.record().isEmpty()
        ? StepResult.met("there is no cluster any more")
        : StepResult.notMet("the cluster is still there");
  }

  private StepResult checkAddressLocation(Expectation.AddressAt expected) {
    Place place = target.locateAddress(expected.address());
    String message = "the cloud has " + expected.address() + " " + ClusterView.describe(place);
    return new StepResult(place.equals(new Place.AtNode(expected.node())), message);
  }

  private StepResult checkAlertSent(Expectation.AlertSent expected) {
    List<Alert> newAlerts = alertsSinceLastAction();
    for (Alert alert : newAlerts) {
      if (containsText(alert, expected.about()) && containsText(alert, expected.contains())) {
        return StepResult.met("\"" + alert.subject() + "\"");
      }
    }
    return StepResult.notMet(
        newAlerts.isEmpty()
            ? "no alert was sent since the last action"
            : "only these were sent: "
                + String.join("; ", newAlerts.stream().map(Alert::subject).toList()));
  }

  /** Returns the alerts since the last action that contain the text, deduplicated by id. */
  List<Alert> newAlertsContaining(String text) {
    Map<String, Alert> mails = new LinkedHashMap<>();
    alertsSinceLastAction().stream()
        .filter(alert -> containsText(alert, text))
        .forEach(alert -> mails.putIfAbsent(alert.id(), alert));
    return List.copyOf(mails.values());
  }

  private List<Alert> alertsSinceLastAction() {
    List<Alert> all = target.alerts();
    return all.subList(Math.min(alertsToSkip, all.size()), all.size());
  }

  private static boolean containsText(Alert alert, String text) {
    return alert.subject().contains(text) || alert.text().contains(text);
  }
}
