package dev.handoff.lab.scenario;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.LabListener;
import java.util.List;
import java.util.Map;

/** Tells everything about one run of the lab. */
public interface LabReporter extends LabListener, ScenarioListener {

  /**
   * The lab is up.
   *
   * @param urls where each address is served, by name
   * @param notes what else a person should know
   */
  void opens(ClusterSpec spec, Map<String, String> urls, List<String> notes);
}
