package dev.handoff.lab.scenario;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.LabListener;
import java.util.List;
import java.util.Map;

/** Reports the events and the scenario progress of one lab run to the user. */
public interface LabReporter extends LabListener, ScenarioListener {

  /**
   * Called when the lab has started.
   *
   * @param urls the URL of each address, by name
   * @param notes notes for the user
   */
  void onLabStart(ClusterSpec spec, Map<String, String> urls, List<String> notes);
}
