package dev.handoff.lab.scenario;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.LabListener;
import java.util.List;
import java.util.Map;

/** Reports one lab run. */
public interface LabReporter extends LabListener, ScenarioListener {

  /**
   * The lab is up.
   *
   * @param urls the URL of each address, by name
   * @param notes notes for the user
   */
  void onLabStart(ClusterSpec spec, Map<String, String> urls, List<String> notes);
}
