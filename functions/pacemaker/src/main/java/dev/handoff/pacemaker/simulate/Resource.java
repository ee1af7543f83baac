package dev.handoff.pacemaker.simulate;

import dev.handoff.pacemaker.cib.Element;
import dev.handoff.placement.Member.Settings;
import java.util.List;
import java.util.Map;

/**
 * A configured primitive.
 *
 * @param maintenance whether it is unmanaged through {@code maintenance} rather than {@code
 *     is-managed}
 * @param agent its class, provider and type, as in the history
 * @param parameters its resolved instance attributes
 * @param operations its {@code op} elements, including its template's
 */
record Resource(
    String id,
    Settings settings,
    boolean maintenance,
    List<String> agent,
    Map<String, String> parameters,
    List<Element> operations) {

  /** Returns whether a history has the same agent. */
  boolean hasAgentOf(Element entry) {
    return agent.equals(agentOf(entry));
  }

  static List<String> agentOf(Element element) {
    return List.of(element.get("class", ""), element.get("provider", ""), element.get("type", ""));
  }

  /** Returns a copy with the name of a clone instance. */
  Resource named(String name) {
    return new Resource(name, settings, maintenance, agent, parameters, operations);
  }
}
