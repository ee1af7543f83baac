package dev.handoff.tools.simulate;

import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.Agent;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.Member;
import org.jspecify.annotations.Nullable;

/**
 * A primitive with the settings in force.
 *
 * @param maintenance whether it is unmanaged through {@code maintenance}
 */
record CibResource(
    String id, Entry.Primitive primitive, Member.Settings settings, boolean maintenance) {

  /** Returns whether a history has the same agent. */
  boolean hasAgentOf(Element entry) {
    Agent agent =
        new Agent(entry.get("class", ""), entry.get("provider", ""), entry.get("type", ""));
    return agent.equals(primitive.agent());
  }

  /** Returns the configured operation for a key such as {@code web_monitor_10000}, or null. */
  Entry.@Nullable Operation operation(String key) throws MalformedConfigurationException {
    for (Entry.Operation op : primitive.operations()) {
      long interval = Values.parseInterval("interval", op.settings().get("interval")).toMillis();
      if (key.equalsIgnoreCase(id + "_" + op.name() + "_" + interval)) {
        return op;
      }
    }
    return null;
  }

  /** Returns the operation key of a history entry. */
  String key(Element entry) throws MalformedConfigurationException {
    return id
        + "_"
        + entry.get("operation", "")
        + "_"
        + Numbers.read(entry.settings(), "interval", 0);
  }
}
