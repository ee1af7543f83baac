package dev.handoff.lab.scenario;

import dev.handoff.config.Fields;
import dev.handoff.config.Formats;
import dev.handoff.config.Problems;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Probe;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses an {@code expect} step. Its keys determine the kind. */
final class ExpectationReader {

  /** Applies when {@code within} is missing. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  private static final String INFINITY = "INFINITY";

  private final SpecNames names;
  private final Problems problems;

  ExpectationReader(SpecNames names, Problems problems) {
    this.names = names;
    this.problems = problems;
  }

  /** Returns the step, or null if it is invalid. */
  @Nullable ScenarioStep read(Fields fields) {
    Expectation expectation = expectation(fields);
    return expectation == null ? null : new ScenarioStep.Expect(expectation);
  }

  private @Nullable Expectation expectation(Fields fields) {
    if (fields.has("still")) {
      Duration period = atLeastAMilli(fields, "still", Duration.ZERO);
      return new Expectation.Still(period, names.group(fields), names.node(fields));
    }
    if (fields.has("gap")) {
      fields.required("under");
      Duration under = atLeastAMilli(fields, "under", Duration.ZERO);
      return new Expectation.GapUnder(names.address(fields, "gap"), under);
    }
    if (fields.has("never-two")) {
      return new Expectation.NeverTwo(names.service(fields, "never-two"));
    }
    if (fields.has("nowhere")) {
      return new Expectation.Nowhere(names.resource(fields, "nowhere"), within(fields));
    }
    if (fields.has("cluster")) {
      fields.choice("cluster", Presence.GONE);
      return new Expectation.ClusterGone(within(fields));
    }
    if (fields.has("attribute")) {
      String value = fields.required("value") == null ? null : fields.optionalArgument("value");
      return new Expectation.AttributeIs(
          names.node(fields), names.attribute(fields), value == null ? "" : value, within(fields));
    }
    if (fields.has("follows")) {
      return new Expectation.Follows(
          names.followingGroup(fields),
          names.node(fields),
          fields.choice("follows", Probe.Primary.Result.PRIMARY),
          within(fields));
    }
    if (fields.has("link")) {
      boolean up = "up".equals(fields.oneOf("link", List.of("up", "down")));
      return new Expectation.LinkIs(names.node(fields), up, within(fields));
    }
    if (fields.has("alert")) {
      String about = fields.text("alert", Formats.ANY);
      String contains = fields.optionalText("contains", Formats.ANY);
      return new Expectation.AlertSent(about, contains == null ? "" : contains, within(fields));
    }
    if (fields.has("address")) {
      return new Expectation.AddressAt(
          names.address(fields, "address"), names.node(fields), within(fields));
    }
    if (fields.has("resource") && fields.has("state")) {
      return new Expectation.ServiceIs(
          names.service(fields),
          names.node(fields),
          fields.choice("state", ResourceReport.State.RUNNING),
          within(fields));
    }
    if (fields.has("resource")) {
      return new Expectation.FailCountIs(
          names.service(fields), names.node(fields), failCount(fields), within(fields));
    }
    if (fields.has("group")) {
      return new Expectation.GroupIs(
          names.group(fields),
          names.optionalNode(fields),
          fields.choice("state", GroupState.ACTIVE),
          within(fields));
    }
    problems.add(
        fields.place(),
        "'expect' does not say what is expected",
        "one of: group, resource, address, alert, attribute, gap, still, never-two, nowhere,"
            + " cluster, link, follows");
    return null;
  }

  /** Cluster states that a scenario can expect. */
  private enum Presence {
    GONE
  }

  private int failCount(Fields fields) {
    int max = (int) ResourceReport.FATAL;
    if (fields.required("fail-count") == null) {
      return 0;
    }
    return INFINITY.equals(fields.optionalArgument("fail-count"))
        ? max
        : fields.integer("fail-count", 0, 0, max);
  }

  private Duration within(Fields fields) {
    return fields.duration(
        "within", DEFAULT_TIMEOUT, Duration.ofMillis(1), StepReader.MAX_DURATION);
  }

  private static Duration atLeastAMilli(Fields fields, String key, Duration absent) {
    return fields.duration(key, absent, Duration.ofMillis(1), StepReader.MAX_DURATION);
  }
}
