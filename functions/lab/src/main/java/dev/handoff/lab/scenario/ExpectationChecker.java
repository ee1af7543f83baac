package dev.handoff.lab.scenario;

import dev.handoff.cli.text.DurationFormat;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Alert;
import dev.handoff.events.text.Kebab;
import dev.handoff.lab.InstanceCount;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.lab.scenario.Expectation.State;
import dev.handoff.status.ClusterView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Looks at the world until it is as expected, or the time is over. */
final class ExpectationChecker {

  /** How often it looks. */
  private static final Duration PACE = Duration.ofMillis(10);

  /** So long has an address to answer without a pause before its gap counts as over. */
  private static final Duration STEADY = Duration.ofMillis(250);

  private final ScenarioTarget stage;
  private final Time time;
  private final int alertsBefore;
  private final Set<String> addresses;

  /**
   * Looks at a stage.
   *
   * @param alertsBefore alerts of before the last deed, which are not news
   * @param addresses names of the addresses of the cluster
   */
  ExpectationChecker(ScenarioTarget stage, Time time, int alertsBefore, Set<String> addresses) {
    this.stage = stage;
    this.time = time;
    this.alertsBefore = alertsBefore;
    this.addresses = Set.copyOf(addresses);
  }

  /** Waits for an expectation of what is recorded, led, or sent. */
  StepResult await(Expectation expectation) {
    return switch (expectation) {
      case Expectation.GroupIs e -> until(e.within(), () -> group(e));
      case Expectation.FailCountIs e -> until(e.within(), () -> failCount(e));
      case Expectation.ServiceIs e -> until(e.within(), () -> service(e));
      case Expectation.AttributeIs e -> until(e.within(), () -> attribute(e));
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
      OutageLog gaps = stage.gaps(expected.address()).orElse(null);
      if (gaps == null) {
        return StepResult.notMet(expected.address() + " has no client");
      }
      long now = time.nanos();
      Duration largest = gaps.largest(now);
      if (largest.compareTo(expected.under()) >= 0) {
        return StepResult.notMet(
            "clients of " + expected.address() + " waited " + DurationFormat.describe(largest));
      }
      if (gaps.steadyFor(now).compareTo(STEADY) >= 0) {
        return StepResult.met("they waited " + DurationFormat.describe(largest) + " at most");
      }
      time.pause(PACE);
    }
  }

  private StepResult until(Duration within, Supplier<StepResult> look) {
    long deadline = time.nanos() + within.toNanos();
    StepResult seen = look.get();
    while (!seen.isMet() && deadline - time.nanos() > 0) {
      time.pause(PACE);
      seen = look.get();
    }
    return seen;
  }

  private StepResult still(Expectation.Still expected) {
    Expectation.GroupIs same =
        new Expectation.GroupIs(
            expected.group(), expected.node(), State.ACTIVE, Duration.ofMillis(1));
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
      time.pause(PACE);
    }
    return StepResult.met("nothing changed");
  }

  private StepResult takenOver(Expectation.TakenOver expected) {
    String owner =
        stage
            .record()
            .map(record -> record.group(expected.group()).owner())
            .orElse(expected.from());
    return owner.equals(expected.from())
        ? StepResult.notMet("no other node has " + expected.group())
        : group(new Expectation.GroupIs(expected.group(), owner, State.ACTIVE, Duration.ZERO));
  }

  private long epoch(String group) {
    return stage.record().map(record -> record.group(group).epoch()).orElse(-1L);
  }

  private StepResult group(Expectation.GroupIs expected) {
    ClusterRecord record = stage.record().orElse(null);
    if (record == null) {
      return StepResult.notMet("the cluster is not there, or cannot be read");
    }
    Assignment assignment = record.group(expected.group());
    boolean held = assignment.hold() != null || record.hold() != null;
    String state = held ? "held" : ClusterView.state(assignment);
    boolean isState =
        state.equals(Kebab.of(expected.state()))
            // What is held is all the same where it is.
            || (held
                && ClusterView.state(assignment.held(null)).equals(Kebab.of(expected.state())));
    boolean isThere = expected.node() == null || expected.node().equals(assignment.owner());
    String words =
        expected.group()
            + " is "
            + state
            + (assignment.owner() == null ? "" : " on " + assignment.owner());
    return isState && isThere ? StepResult.met(words) : StepResult.notMet(words);
  }

  private StepResult failCount(Expectation.FailCountIs expected) {
    int count =
        stage
            .record()
            .map(r -> r.node(expected.node()).failures(expected.resource()).count())
            .orElse(0);
    String words =
        "fail-count of " + expected.resource() + " on " + expected.node() + " is " + count;
    return count == expected.count() ? StepResult.met(words) : StepResult.notMet(words);
  }

  private StepResult service(Expectation.ServiceIs expected) {
    String state =
        stage.view().stream()
            .flatMap(view -> view.groups().stream())
            .flatMap(group -> group.services().stream())
            .filter(s -> s.name().equals(expected.resource()) && s.node().equals(expected.node()))
            .map(ClusterView.ServiceView::state)
            .findFirst()
            .orElse("not known");
    String words = expected.resource() + " is " + state + " on " + expected.node();
    return state.equals(Kebab.of(expected.state()))
        ? StepResult.met(words)
        : StepResult.notMet(words);
  }

  private StepResult attribute(Expectation.AttributeIs expected) {
    String value =
        stage.view().stream()
            .flatMap(view -> view.nodes().stream())
            .filter(node -> node.name().equals(expected.node()))
            .flatMap(
                node -> Optional.ofNullable(node.attributes().get(expected.attribute())).stream())
            .findFirst()
            .orElse(null);
    String words =
        expected.attribute()
            + " of "
            + expected.node()
            + (value == null ? " is not defined" : " is " + value);
    return expected.value().equals(value) ? StepResult.met(words) : StepResult.notMet(words);
  }

  private StepResult neverTwo(Expectation.NeverTwo expected) {
    InstanceCount count = stage.headcount(expected.resource());
    String words =
        expected.resource()
            + " ran on "
            + count.most()
            + " at once, in "
            + count.looks()
            + " looks";
    return count.most() <= 1 && count.looks() > 0
        ? StepResult.met(words)
        : StepResult.notMet(words);
  }

  private StepResult nowhere(Expectation.Nowhere expected) {
    String name = expected.resource();
    if (addresses.contains(name)) {
      Place place = stage.place(name);
      String words = "the cloud has " + name + " " + ClusterView.words(place);
      return place instanceof Place.Nowhere ? StepResult.met(words) : StepResult.notMet(words);
    }
    InstanceCount count = stage.headcount(name);
    String words = name + " runs on " + count.now() + (count.now() == 1 ? " node" : " nodes");
    return count.now() == 0 && count.looks() > 0 ? StepResult.met(words) : StepResult.notMet(words);
  }

  private StepResult gone() {
    return stage.record().isEmpty()
        ? StepResult.met("there is no cluster any more")
        : StepResult.notMet("the cluster is still there");
  }

  private StepResult address(Expectation.AddressAt expected) {
    Place place = stage.place(expected.address());
    String words = "the cloud has " + expected.address() + " " + ClusterView.words(place);
    return place.equals(new Place.AtNode(expected.node()))
        ? StepResult.met(words)
        : StepResult.notMet(words);
  }

  private StepResult alert(Expectation.AlertSent expected) {
    List<Alert> news = news();
    for (Alert alert : news) {
      if (tells(alert, expected.about()) && tells(alert, expected.contains())) {
        return StepResult.met("\"" + alert.subject() + "\"");
      }
    }
    return StepResult.notMet(
        news.isEmpty()
            ? "no alert was sent since the last step that did something"
            : "only these were sent: "
                + String.join("; ", news.stream().map(Alert::subject).toList()));
  }

  /** What was mailed since the last deed, of what holds that text; each once, by its id. */
  List<Alert> mailed(String about) {
    Map<String, Alert> mails = new LinkedHashMap<>();
    news().stream()
        .filter(alert -> tells(alert, about))
        .forEach(alert -> mails.putIfAbsent(alert.id(), alert));
    return List.copyOf(mails.values());
  }

  private List<Alert> news() {
    List<Alert> all = stage.alerts();
    return all.subList(Math.min(alertsBefore, all.size()), all.size());
  }

  private static boolean tells(Alert alert, String words) {
    return alert.subject().contains(words) || alert.text().contains(words);
  }
}
