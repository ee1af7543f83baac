package dev.handoff.tools.simulate;

import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.Candidate.Availability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The nodes with their attributes and availability. */
final class CibNodes {

  private final Cib cib;
  private final Map<String, Candidate> byName = new LinkedHashMap<>();
  private final Map<String, Element> states = new LinkedHashMap<>();

  CibNodes(Cib cib) throws MalformedConfigurationException {
    this.cib = cib;
    Element status = cib.root().findChild("status");
    if (status != null) {
      for (Element state : status.children("node_state")) {
        String name = state.get("uname");
        if (name != null && states.put(name, state) != null) {
          cib.refuse("two states of node " + name);
        }
      }
    }
    for (Entry.Node node : cib.configuration().nodes()) {
      cib.attempt(() -> add(node));
    }
  }

  private void add(Entry.Node node) throws UnsupportedFeatureException {
    String name = node.name();
    Element state = states.get(name);
    Map<String, String> attributes = attributes(node, state);
    byName.put(name, new Candidate(name, availability(name, state, attributes), attributes));
  }

  private Map<String, String> attributes(Entry.Node node, @Nullable Element state) {
    Map<String, String> attributes = node.attributes().values();
    attributes.put("#uname", node.name());
    attributes.put("#kind", "cluster");
    String cluster = cib.options().value("cluster-name", "");
    if (!cluster.isEmpty()) {
      attributes.put("#cluster-name", cluster);
    }
    if (state != null) {
      String id = state.get("id", "");
      attributes.put("#id", id);
      attributes.put("#is_dc", String.valueOf(id.equals(cib.root().get("dc-uuid"))));
      state.children("transient_attributes").stream()
          .flatMap(sets -> sets.children().reversed().stream())
          .flatMap(Element::selfAndDescendants)
          .filter(pair -> pair.get("value") != null)
          .forEach(pair -> attributes.put(pair.get("name", ""), pair.get("value", "")));
    }
    String site = attributes.getOrDefault("site-name", cluster);
    if (!site.isEmpty()) {
      attributes.putIfAbsent("#site-name", site);
    }
    return attributes;
  }

  private Availability availability(
      String name, @Nullable Element state, Map<String, String> attributes)
      throws UnsupportedFeatureException {
    boolean leaving = isSet(attributes.get("shutdown"));
    if (!(cib.fencing()
        ? isOnlineFenced(name, state, leaving, attributes)
        : isOnline(name, state, leaving))) {
      return Availability.OFFLINE;
    }
    if (Values.isTrue(attributes.get("maintenance"))) {
      throw new UnsupportedFeatureException("node %s is in maintenance".formatted(name));
    }
    if (leaving) {
      throw new UnsupportedFeatureException("node %s is shutting down".formatted(name));
    }
    boolean joining =
        cib.fencing()
            && state != null
            && !(state.get("join", "").equalsIgnoreCase("member") && isExpected(state));
    if (joining) {
      throw new UnsupportedFeatureException("node %s is still joining".formatted(name));
    }
    return Values.isTrue(attributes.get("standby")) ? Availability.STANDBY : Availability.ONLINE;
  }

  private static boolean isSet(@Nullable String timestamp) {
    return timestamp != null && !timestamp.isEmpty() && !timestamp.equals("0");
  }

  private static boolean isOnline(String name, @Nullable Element state, boolean leaving)
      throws UnsupportedFeatureException {
    if (state == null || !isUp(state.get("in_ccm", ""))) {
      return false;
    }
    if (isUp(state.get("crmd", ""))) {
      return "member".equalsIgnoreCase(state.get("join"));
    }
    if (!leaving && "member".equalsIgnoreCase(state.get("expected"))) {
      throw new UnsupportedFeatureException("node %s is unclean".formatted(name));
    }
    return false;
  }

  /** With fencing, a node that is neither clearly online nor offline is fenced. */
  private boolean isOnlineFenced(
      String name, @Nullable Element state, boolean leaving, Map<String, String> attributes)
      throws UnsupportedFeatureException {
    String terminate = attributes.getOrDefault("terminate", "");
    if (state != null && state.get("in_ccm") != null && !isUp(terminate)) {
      boolean member = isUp(state.get("in_ccm", ""));
      boolean peer = isUp(state.get("crmd", ""));
      if (leaving) {
        return peer;
      }
      if (!isExpected(state)) {
        return member;
      }
      if (member && peer && state.get("join", "").matches("member|pending|down")) {
        return true;
      }
    }
    if (!cib.fencesLostNodes()) {
      throw new UnsupportedFeatureException("node %s would have to be fenced".formatted(name));
    }
    return false;
  }

  private static boolean isExpected(Element state) {
    return !state.get("expected", "down").equalsIgnoreCase("down");
  }

  /** Since Pacemaker 2.1.7, the status has the time when a node came up, or 0. */
  private static boolean isUp(String value) {
    return Values.isTrue(value) || value.matches("(?i)online|[1-9][0-9]*");
  }

  List<Candidate> candidates() {
    return new ArrayList<>(byName.values());
  }

  @Nullable Candidate get(String name) {
    return byName.get(name);
  }

  @Nullable Element state(String name) {
    return states.get(name);
  }
}
