package dev.handoff.pacemaker.simulate;

import dev.handoff.pacemaker.cib.Element;
import dev.handoff.pacemaker.cib.InvalidCib;
import dev.handoff.pacemaker.cib.Values;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.Candidate.Availability;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes with their attributes and availability. */
final class Nodes {

  private final Cib cib;
  private final Map<String, Candidate> byName = new LinkedHashMap<>();
  private final Map<String, Element> states = new LinkedHashMap<>();

  Nodes(Cib cib) throws InvalidCib {
    this.cib = cib;
    Element status = cib.status();
    if (status != null) {
      for (Element state : status.children("node_state")) {
        String name = state.get("uname");
        if (name != null && states.put(name, state) != null) {
          cib.refuse("two states of node " + name);
        }
      }
    }
    for (Element node : cib.section("nodes").children("node")) {
      cib.attempt(() -> add(node));
    }
  }

  private void add(Element node) throws InvalidCib, UnsupportedCib {
    String name = node.get("uname");
    if (name == null) {
      throw new InvalidCib("<node id=\"%s\"> has no uname".formatted(node.id()));
    }
    String type = node.get("type", "member");
    if (!type.equalsIgnoreCase("member")) {
      throw new UnsupportedCib("node %s of type %s".formatted(name, type));
    }
    if (Values.score("score of node " + name, node.get("score")).value() != 0) {
      throw new UnsupportedCib("node %s with a score".formatted(name));
    }
    Element state = states.get(name);
    Map<String, String> attributes = attributes(node, name, state);
    Availability availability = availability(name, state, attributes);
    if (byName.put(name, new Candidate(name, availability, attributes)) != null) {
      throw new InvalidCib("two nodes are called " + name);
    }
  }

  private Map<String, String> attributes(Element node, String name, @Nullable Element state)
      throws InvalidCib, UnsupportedCib {
    Map<String, String> attributes = new HashMap<>();
    attributes.put("#uname", name);
    attributes.put("#id", node.id());
    attributes.put("#kind", "cluster");
    attributes.put("#is_dc", String.valueOf(node.id().equals(cib.root().get("dc-uuid"))));
    String cluster = cib.options().get("cluster-name");
    if (cluster != null) {
      attributes.put("#cluster-name", cluster);
    }
    cib.attributes().collect(node, "instance_attributes", false, attributes);
    if (state != null) {
      Element transientAttributes = state.child("transient_attributes");
      cib.attributes().collect(transientAttributes, "instance_attributes", true, attributes);
    }
    String site = attributes.getOrDefault("site-name", cluster == null ? "" : cluster);
    if (!site.isEmpty()) {
      attributes.putIfAbsent("#site-name", site);
    }
    return attributes;
  }

  private Availability availability(
      String name, @Nullable Element state, Map<String, String> attributes) throws UnsupportedCib {
    boolean leaving = isSet(attributes.get("shutdown"));
    if (!(cib.options().fencing()
        ? isOnlineFenced(name, state, leaving, attributes)
        : isOnline(name, state, leaving))) {
      return Availability.OFFLINE;
    }
    // Maintenance keeps resources in place. Standby or a shutdown alone would move them.
    if (Values.isTrue(attributes.get("maintenance"))) {
      return Availability.MAINTENANCE;
    }
    if (leaving) {
      return Availability.LEAVING;
    }
    boolean joining =
        cib.options().fencing()
            && state != null
            && !(state.get("join", "").equalsIgnoreCase("member") && isExpected(state));
    if (joining) {
      throw new UnsupportedCib("node %s is still joining".formatted(name));
    }
    return Values.isTrue(attributes.get("standby")) ? Availability.STANDBY : Availability.ONLINE;
  }

  private static boolean isSet(@Nullable String timestamp) {
    return timestamp != null && !timestamp.isEmpty() && !timestamp.equals("0");
  }

  private static boolean isOnline(String name, @Nullable Element state, boolean leaving)
      throws UnsupportedCib {
    if (state == null || !isUp(state.get("in_ccm", ""))) {
      return false;
    }
    if (isUp(state.get("crmd", ""))) {
      return "member".equalsIgnoreCase(state.get("join"));
    }
    if (!leaving && "member".equalsIgnoreCase(state.get("expected"))) {
      throw new UnsupportedCib("node %s is unclean".formatted(name));
    }
    return false;
  }

  /** With fencing, a node that is neither clearly online nor offline is fenced. */
  private boolean isOnlineFenced(
      String name, @Nullable Element state, boolean leaving, Map<String, String> attributes)
      throws UnsupportedCib {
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
      throw new UnsupportedCib("node %s would have to be fenced".formatted(name));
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

  /** Returns the nodes that have a state, in status section order. */
  List<Candidate> inOrderOfStatus() {
    return states.keySet().stream().flatMap(name -> Stream.ofNullable(byName.get(name))).toList();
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
