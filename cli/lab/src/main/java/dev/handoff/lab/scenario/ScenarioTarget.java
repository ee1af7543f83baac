package dev.handoff.lab.scenario;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Alert;
import dev.handoff.events.link.LinkReport;
import dev.handoff.lab.InstanceCount;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.ui.status.ClusterView;
import java.util.List;
import java.util.Optional;

/** The cluster that a scenario runs on. */
public interface ScenarioTarget {

  /**
   * Performs an action.
   *
   * @throws ActionFailedException if it fails
   */
  void perform(ScenarioStep.Action action) throws ActionFailedException;

  /** Returns the cluster record, or empty if it is missing or unreadable. */
  Optional<ClusterRecord> record();

  /** Returns the current state, or empty if it is missing or unreadable. */
  Optional<ClusterView> view();

  /**
   * Returns the state of the peer link from the node's newest heartbeat, or empty if the node
   * reports none.
   */
  Optional<LinkReport> peerLinkReport(String node);

  /** Explains a group's placement. */
  List<String> explain(String group);

  /** Starts counting the nodes that run a service. */
  void startCountingInstances(String service);

  /**
   * Returns how many nodes have run the service at the same time since {@link
   * #startCountingInstances} was called.
   */
  InstanceCount instanceCount(String service);

  /** Returns where an address points to. */
  Place locateAddress(String address);

  /**
   * Returns the outages that the test client has seen on an address, or empty if the address has no
   * test client.
   */
  Optional<OutageLog> outageLog(String address);

  /** Returns all alerts, oldest first. */
  List<Alert> alerts();

  /** Thrown if a scenario action cannot be performed. The message gives the reason. */
  final class ActionFailedException extends Exception {
    public ActionFailedException(String message) {
      super(message);
    }
  }
}
