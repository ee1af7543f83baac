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
   * Expects a group to be in the given state, optionally on a given node.
   *
   * @param node the expected owner, or null to accept any node
   * @param state the expected state
   */
  record GroupIs(String group, @Nullable String node, GroupState state, Duration within)
      implements Expectation {}

  /** Expects a group to be active on any node other than {@code previousOwner}. */
  record TakenOver(String group, String previousOwner, Duration within) implements Expectation {}

  /** Expects a service to have the given fail-count on a node. */
  record FailCountIs(String resource, String node, int count, Duration within)
      implements Expectation {}

  /** Expects a node to report the given state for a service. */
  record ServiceIs(String resource, String node, ResourceReport.State state, Duration within)
      implements Expectation {}

  /**
   * Expects a group's {@code follows} check, which detects the primary, to give this result on a
   * node.
   */
  record Follows(String group, String node, Probe.Primary.Result result, Duration within)
      implements Expectation {}

  /** Expects a node to publish the given value for an attribute. */
  record AttributeIs(String node, String attribute, String value, Duration within)
      implements Expectation {}

  /**
   * Expects the node's newest heartbeat to report its peer link as up or as down. The link is up if
   * the links to all peers are up.
   */
  record LinkIs(String node, boolean up, Duration within) implements Expectation {}

  /** Expects that a service has never run on two nodes at once since the scenario started. */
  record NeverTwo(String resource) implements Expectation {}

  /**
   * Expects a service to run on no node, or an address to be unassigned. This can also be checked
   * after the cluster has been deleted.
   */
  record Nowhere(String resource, Duration within) implements Expectation {}

  /** Expects the controller to have no record of the cluster. */
  record ClusterGone(Duration within) implements Expectation {}

  /** Expects the cloud to report that an address points to the given node. */
  record AddressAt(String address, String node, Duration within) implements Expectation {}

  /**
   * Expects an alert, sent since the scenario's last action, whose subject or body contains both
   * {@code about} and {@code contains}.
   */
  record AlertSent(String about, String contains, Duration within) implements Expectation {}

  /**
   * Expects every client outage of an address since the last injected fault to be shorter than
   * {@code limit}.
   */
  record GapUnder(String address, Duration limit) implements Expectation {}

  /** Expects a group to stay active on a node for the whole period, without a handover. */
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
