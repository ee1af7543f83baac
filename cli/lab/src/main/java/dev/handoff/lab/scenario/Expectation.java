package dev.handoff.lab.scenario;

import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A condition that a scenario checks. */
public sealed interface Expectation {

  /**
   * A group is in a state, on a node.
   *
   * @param node null: wherever
   * @param state null: active, if a node is named
   */
  record GroupIs(String group, @Nullable String node, GroupState state, Duration within)
      implements Expectation {}

  /** A group is active on any other node than this one. */
  record TakenOver(String group, String previousOwner, Duration within) implements Expectation {}

  /** A service's fail-count on a node has a value. */
  record FailCountIs(String resource, String node, int count, Duration within)
      implements Expectation {}

  /** A node reports this state for a service. */
  record ServiceIs(String resource, String node, ResourceReport.State state, Duration within)
      implements Expectation {}

  /** The check that a group follows gives this answer on a node. */
  record Follows(String group, String node, Probe.Primary.Result result, Duration within)
      implements Expectation {}

  /** A node publishes this value of an attribute. */
  record AttributeIs(String node, String attribute, String value, Duration within)
      implements Expectation {}

  /** The node's newest beat reports that the links to all peers are up, or not. */
  record LinkIs(String node, boolean up, Duration within) implements Expectation {}

  /** A service never ran on two nodes at once since the scenario started. */
  record NeverTwo(String resource) implements Expectation {}

  /**
   * A service runs on no node, or an address is unassigned. Also works after the cluster is
   * deleted.
   */
  record Nowhere(String resource, Duration within) implements Expectation {}

  /** The controller has no record of the cluster. */
  record ClusterGone(Duration within) implements Expectation {}

  /** An address points to a node, according to the cloud itself. */
  record AddressAt(String address, String node, Duration within) implements Expectation {}

  /** An alert since the last action has both texts in its subject or body. */
  record AlertSent(String about, String contains, Duration within) implements Expectation {}

  /** No client outage since the last fault reached this duration. */
  record GapUnder(String address, Duration limit) implements Expectation {}

  /** A group stays active on a node for the period, with no handover. */
  record StaysOnNode(Duration period, String group, String node) implements Expectation {}

  /** Describes the expectation. */
  default String describe() {
    return switch (this) {
      case GroupIs e ->
          e.group
              + " "
              + Kebab.of(e.state)
              + (e.node == null ? "" : " on " + e.node)
              + describeTimeout(e.within);
      case FailCountIs e ->
          "fail-count of "
              + e.resource
              + " on "
              + e.node
              + " is "
              + e.count
              + describeTimeout(e.within);
      case ServiceIs e ->
          e.resource + " is " + Kebab.of(e.state) + " on " + e.node + describeTimeout(e.within);
      case LinkIs e ->
          "the peer link of " + e.node + " " + (e.up ? "up" : "down") + describeTimeout(e.within);
      case Follows e -> e.node + " is " + e.result.describe(e.group) + describeTimeout(e.within);
      case AttributeIs e ->
          e.attribute + " of " + e.node + " is " + e.value + describeTimeout(e.within);
      case TakenOver e ->
          e.group + " active on a node other than " + e.previousOwner + describeTimeout(e.within);
      case NeverTwo e -> e.resource + " never ran on two nodes at once";
      case Nowhere e -> e.resource + " is nowhere" + describeTimeout(e.within);
      case ClusterGone e -> "the cluster is gone" + describeTimeout(e.within);
      case AddressAt e -> e.address + " points to " + e.node + describeTimeout(e.within);
      case AlertSent e ->
          "an alert about '"
              + e.about
              + (e.contains.isEmpty() ? "'" : "' that contains '" + e.contains + "'")
              + describeTimeout(e.within);
      case GapUnder e ->
          "clients of " + e.address + " waited less than " + TimeText.formatDuration(e.limit);
      case StaysOnNode e ->
          e.group + " stays on " + e.node + " for " + TimeText.formatDuration(e.period);
    };
  }

  private static String describeTimeout(Duration timeout) {
    return timeout.isZero() ? "" : " within " + TimeText.formatDuration(timeout);
  }
}
