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

/**
 * Parses an {@code expect} step of a scenario. The step's keys determine the kind of expectation.
 */
final class ExpectationReader {

  /** The timeout of an expectation that has no {@code within} key. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  private static final String INFINITY = "INFINITY";

  private final SpecNames names;
  private final Problems problems;

  ExpectationReader(SpecNames names, Problems problems) {
    this.names = names;
    this.problems = problems;
  }

  /**
   * Returns the step, or null if none can be built. A returned step may still be invalid, so the
   * caller must check the reported problems.
   */
  @Nullable ScenarioStep read(Fields fields) {
    Expectation expectation = readExpectation(fields);
    return expectation == null ? null : new ScenarioStep.Expect(expectation);
  }

  private @Nullable Expectation readExpectation(Fields fields) {
    if (fields.has("still")) {
      Duration period = readPositiveDuration(fields, "still", Duration.ZERO);
      return new Expectation.StaysOnNode(period, names.readGroup(fields), names.readNode(fields));
    }
    if (fields.has("gap")) {
      fields.requiredValue("under");
      Duration under = readPositiveDuration(fields, "under", Duration.ZERO);
      return new Expectation.GapUnder(names.readAddress(fields, "gap"), under);
    }
    if (fields.has("never-two")) {
      return new Expectation.NeverTwo(names.readService(fields, "never-two"));
    }
    if (fields.has("nowhere")) {
      return new Expectation.Nowhere(names.readResource(fields, "nowhere"), readTimeout(fields));
    }
    if (fields.has("cluster")) {
      fields.readEnum("cluster", Presence.GONE);
      return new Expectation.ClusterGone(readTimeout(fields));
    }
    if (fields.has("attribute")) {
      String value =
          fields.requiredValue("value") == null ? null : fields.readOptionalScalarText("value");
      return new Expectation.AttributeIs(
          names.readNode(fields),
          names.readAttribute(fields),
          value == null ? "" : value,
          readTimeout(fields));
    }
    if (fields.has("follows")) {
      return new Expectation.Follows(
          names.readGroupWithFollows(fields),
          names.readNode(fields),
          fields.readEnum("follows", Probe.Primary.Result.PRIMARY),
          readTimeout(fields));
    }
    if (fields.has("link")) {
      boolean up = "up".equals(fields.readOneOf("link", List.of("up", "down")));
      return new Expectation.LinkIs(names.readNode(fields), up, readTimeout(fields));
    }
    if (fields.has("alert")) {
      String about = fields.readText("alert", Formats.ANY);
      String contains = fields.readOptionalText("contains", Formats.ANY);
      return new Expectation.AlertSent(
          about, contains == null ? "" : contains, readTimeout(fields));
    }
    if (fields.has("address")) {
      return new Expectation.AddressAt(
          names.readAddress(fields, "address"), names.readNode(fields), readTimeout(fields));
    }
    if (fields.has("resource") && fields.has("state")) {
      return new Expectation.ServiceIs(
          names.readService(fields),
          names.readNode(fields),
          fields.readEnum("state", ResourceReport.State.RUNNING),
          readTimeout(fields));
    }
    if (fields.has("resource")) {
      return new Expectation.FailCountIs(
          names.readService(fields),
          names.readNode(fields),
          readFailCount(fields),
          readTimeout(fields));
    }
    if (fields.has("group")) {
      return new Expectation.GroupIs(
          names.readGroup(fields),
          names.readOptionalNode(fields),
          fields.readEnum("state", GroupState.ACTIVE),
          readTimeout(fields));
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

  private int readFailCount(Fields fields) {
    int max = (int) ResourceReport.FATAL;
    if (fields.requiredValue("fail-count") == null) {
      return 0;
    }
    return INFINITY.equals(fields.readOptionalScalarText("fail-count"))
        ? max
        : fields.readInteger("fail-count", 0, 0, max);
  }

  private Duration readTimeout(Fields fields) {
    return fields.readDuration(
        "within", DEFAULT_TIMEOUT, Duration.ofMillis(1), StepReader.MAX_DURATION);
  }

  private static Duration readPositiveDuration(Fields fields, String key, Duration defaultValue) {
    return fields.readDuration(key, defaultValue, Duration.ofMillis(1), StepReader.MAX_DURATION);
  }
}
