package dev.handoff.lab.scenario;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Alert;
import dev.handoff.lab.InstanceCount;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.status.ClusterView;
import java.util.List;
import java.util.Optional;

/** Where a scenario is played. */
public interface ScenarioTarget {

  /**
   * Does something to the world.
   *
   * @throws DeedFailed if it cannot be done
   */
  void perform(ScenarioStep.Action action) throws ActionFailed;

  /** What the controller has recorded; empty: there is nothing, or it cannot be read. */
  Optional<ClusterRecord> record();

  /** The cluster as it is now; empty: there is none, or it cannot be read. */
  Optional<ClusterView> view();

  /** Why a group is where it is, as lines for people. */
  List<String> explain(String group);

  /** From now on it is counted on how many nodes a service runs. */
  void count(String service);

  /** What {@linkplain #count counting} has shown so far. */
  InstanceCount headcount(String service);

  /** Where the cloud leads an address of the spec. */
  Place place(String address);

  /** What the client of an address has seen; empty: the address has no client. */
  Optional<OutageLog> gaps(String address);

  /** Every alert so far, oldest first. */
  List<Alert> alerts();

  /** A step could not be done. The message says why. */
  final class ActionFailed extends Exception {
    public ActionFailed(String message) {
      super(message);
    }
  }
}
