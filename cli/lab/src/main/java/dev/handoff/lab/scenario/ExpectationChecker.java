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

  /** A gap is over once the address has responded steadily for this long. */
  private static final Duration STEADY = Duration.ofMillis(250);

  private final ScenarioTarget target;
  private final Time time;
  private final int alertsBefore;
  private final Set<String> addresses;

  /**
   * Creates a checker.
   *
   * @param alertsBefore number of alerts before the last action, which are ignored
   * @param addresses the cluster's address names
   */
  ExpectationChecker(ScenarioTarget target, Time time, int alertsBefore, Set<String> addresses) {
    this.target = target;
    this.time = time;
    this.alertsBefore = alertsBefore;
    this.addresses = Set.copyOf(addresses);
  }

  /** Waits for any expectation except a gap. */
  StepResult await(Expectation expectation) {
    return switch (expectation) {
      case Expectation.GroupIs e -> until(e.within(), () -> group(e));
      case Expectation.FailCountIs e -> until(e.within(), () -> failCount(e));
      case Expectation.ServiceIs e -> until(e.within(), () -> service(e));
      case Expectation.Follows e -> until(e.within(), () -> follows(e));
      case Expectation.AttributeIs e -> until(e.within(), () -> attribute(e));
      case Expectation.LinkIs e -> until(e.within(), () -> link(e));
      case Expectation.TakenOver e -> until(e.within(), () -> takenOver(e));
      case Expectation.NeverTwo e -> neverTwo(e);
      case Expectation.Nowhere e -> until(e.within(), () -> nowhere(e));
      case Expectation.ClusterGone e -> until(e.within(), this::gone);
      case Expectation.AddressAt e -> until(e.within(), () -> address(e));
      case Expectation.AlertSent e -> until(e.within(), () -> alert(e));
      case Expectation.Still e -> still(e);
      case Expectation.GapUnder e ->
          throw new IllegalArgumentException("gaps are awaited by awaitGap: " + e);
    };
  }

  /** Waits until the address answers again, or the gap is too long already. */
  StepResult awaitGap(Expectation.GapUnder expected) {
    while (true) {
      OutageLog gaps = target.gaps(expected.address()).orElse(null);
      if (gaps == null) {
        return StepResult.notMet(expected.address() + " has no client");
      }
      long now = time.nanos();
      Duration largest = gaps.largest(now);
      if (largest.compareTo(expected.under()) >= 0) {
        return StepResult.notMet(
            "clients of " + expected.address() + " waited " + TimeText.span(largest));
      }
      if (gaps.steadyFor(now).compareTo(STEADY) >= 0) {
        return StepResult.met("they waited " + TimeText.span(largest) + " at most");
      }
      time.pause(POLL_INTERVAL);
    }
  }

  private StepResult until(Duration within, Supplier<StepResult> check) {
    long deadline = time.nanos() + within.toNanos();
    StepResult seen = check.get();
    while (!seen.isMet() && deadline - time.nanos() > 0) {
      time.pause(POLL_INTERVAL);
      seen = check.get();
    }
    return seen;
  }

  private StepResult still(Expectation.Still expected) {
    Expectation.GroupIs same =
        new Expectation.GroupIs(
            expected.group(), expected.node(), GroupState.ACTIVE, Duration.ofMillis(1));
    long end = time.nanos() + expected.period().toNanos();
    long epoch = epoch(expected.group());
    while (end - time.nanos() > 0) {
      StepResult seen = group(same);
      if (!seen.isMet()) {
        return seen;
      }
      if (epoch(expected.group()) != epoch) {
        return StepResult.notMet(expected.group() + " changed its owner in the meantime");
      }
      time.pause(POLL_INTERVAL);
    }
    return StepResult.met("nothing changed");
  }

  private StepResult takenOver(Expectation.TakenOver expected) {
    String owner =
        target
            .record()
            .map(record -> record.group(expected.group()).owner())
            .orElse(expected.from());
    return owner.equals(expected.from())
        ? StepResult.notMet("no other node has " + expected.group())
        : group(new Expectation.GroupIs(expected.group(), owner, GroupState.ACTIVE, Duration.ZERO));
  }

  private long epoch(String group) {
    return target.record().map(record -> record.group(group).epoch()).orElse(-1L);
  }

  private StepResult group(Expectation.GroupIs expected) {
    ClusterRecord record = target.record().orElse(null);
    if (record == null) {
      return StepResult.notMet("the cluster is not there, or cannot be read");
    }
    Assignment assignment = record.group(expected.group());
    boolean held = assignment.hold() != null || record.hold() != null;
    GroupState state = held ? GroupState.HELD : GroupState.of(assignment);
    // A held group also matches its underlying state.
    boolean isState =
        state == expected.state() || GroupState.of(assignment.withHold(null)) == expected.state();
    boolean isThere = expected.node() == null || expected.node().equals(assignment.owner());
    String message =
        expected.group()
            + " is "
            + state
            + (assignment.owner() == null ? "" : " on " + assignment.owner());
    return new StepResult(isState && isThere, message);
  }

  private StepResult failCount(Expectation.FailCountIs expected) {
    int count =
        target
            .record()
            .map(r -> r.node(expected.node()).failures(expected.resource()).count())
            .orElse(0);
    String message =
        "fail-count of " + expected.resource() + " on " + expected.node() + " is " + count;
    return new StepResult(count == expected.count(), message);
  }

  private StepResult service(Expectation.ServiceIs expected) {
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

  private StepResult attribute(Expectation.AttributeIs expected) {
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

  private StepResult follows(Expectation.Follows expected) {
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

  private StepResult link(Expectation.LinkIs expected) {
    return target
        .link(expected.node())
        .map(LinkReport::isHealthy)
        .map(up -> new StepResult(up == expected.up(), up ? "it is up" : "it is down"))
        .orElse(StepResult.notMet(expected.node() + " reports no peer link"));
  }

  private StepResult neverTwo(Expectation.NeverTwo expected) {
    InstanceCount count = target.instanceCount(expected.resource());
    String message =
        expected.resource()
            + " ran on "
            + count.most()
            + " at once, in "
            + count.samples()
            + " samples";
    return new StepResult(count.most() <= 1 && count.samples() > 0, message);
  }

  private StepResult nowhere(Expectation.Nowhere expected) {
    String name = expected.resource();
    if (addresses.contains(name)) {
      Place place = target.place(name);
      String message = "the cloud has " + name + " " + ClusterView.describe(place);
      return new StepResult(place instanceof Place.Nowhere, message);
    }
    InstanceCount count = target.instanceCount(name);
    String message = name + " runs on " + count.now() + (count.now() == 1 ? " node" : " nodes");
    return new StepResult(count.now() == 0 && count.samples() > 0, message);
  }

  private StepResult gone() {
    return target.record().isEmpty()
        ? StepResult.met("there is no cluster any more")
        : StepResult.notMet("the cluster is still there");
  }

  private StepResult address(Expectation.AddressAt expected) {
    Place place = target.place(expected.address());
    String message = "the cloud has " + expected.address() + " " + ClusterView.describe(place);
    return new StepResult(place.equals(new Place.AtNode(expected.node())), message);
  }

  private StepResult alert(Expectation.AlertSent expected) {
    List<Alert> newAlerts = newAlerts();
    for (Alert alert : newAlerts) {
      if (mentions(alert, expected.about()) && mentions(alert, expected.contains())) {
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
  List<Alert> mailed(String about) {
    Map<String, Alert> mails = new LinkedHashMap<>();
    newAlerts().stream()
        .filter(alert -> mentions(alert, about))
        .forEach(alert -> mails.putIfAbsent(alert.id(), alert));
    return List.copyOf(mails.values());
  }

  private List<Alert> newAlerts() {
    List<Alert> all = target.alerts();
    return all.subList(Math.min(alertsBefore, all.size()), all.size());
  }

  private static boolean mentions(Alert alert, String message) {
    return alert.subject().contains(message) || alert.text().contains(message);
  }
}
