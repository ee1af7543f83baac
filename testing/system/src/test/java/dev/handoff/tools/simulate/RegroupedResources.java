package dev.handoff.tools.simulate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Random resources that the import regroups: clones, fence devices and pairs of address agents. */
final class RegroupedResources {
  private final RandomXml xml;
  private final List<String> ends;
  private final List<String> constraints = new ArrayList<>();
  private final Map<String, String> cloned = new LinkedHashMap<>();
  private final Map<String, String> paired = new LinkedHashMap<>();

  /** Creates the writer. It adds to the ends, which are the targets of other constraints. */
  RegroupedResources(RandomXml xml, List<String> ends) {
    this.xml = xml;
    this.ends = ends;
  }

  /** Returns the agent of each primitive in a clone. */
  Map<String, String> cloned() {
    return cloned;
  }

  /** Returns the two agents of one address, by id. */
  Map<String, String> paired() {
    return paired;
  }

  void writeResources(boolean fencing) {
    if (xml.chance(15)) {
      addressPair();
    }
    if (xml.chance(35)) {
      service();
    }
    String ping =
        "ocf:pacemaker:"
            + xml.oneOf("ping", "pingd")
            + " name=ping host_list=10.0.0.254"
            + xml.maybe(50, "multiplier", "1000")
            + xml.maybe(30, "dampen", "3s")
            + xml.maybe(20, "attempts", "2");
    if (xml.chance(3)) {
      xml.primitive("gateway", ping, priority());
    } else {
      clone("gateway", ping, false, "");
    }
    if (xml.chance(8)) {
      follow(xml.oneOf(ends), cloned.containsKey("gateway") ? "gateway-clone" : "gateway");
    }
    if (fencing && xml.chance(20)) {
      clone("fence", "stonith::fence_aws", false, "");
    } else if (fencing) {
      xml.primitive("fence", "stonith::fence_aws", priority());
      locate(30, "fence", "-INFINITY");
    }
  }

  /** Writes the constraints. In an opt-in cluster, most clones are allowed on the given nodes. */
  void writeConstraints(List<String> optIn) {
    for (String id : cloned.keySet()) {
      for (String node : optIn) {
        if (!id.equals("cache") && xml.chance(97)) {
          xml.line("<rsc_location @ rsc='%s-clone' node='%s' score='0'/>".formatted(id, node));
        }
      }
    }
    constraints.forEach(xml::line);
  }

  private String priority() {
    return xml.maybe(30, "priority", "-5", "1", "20");
  }

  private void addressPair() {
    boolean grouped = xml.chance(50);
    boolean route = xml.chance(30);
    String cloud = route ? "v8" : "x8";
    String local = route ? "x8" : "v8";
    if (grouped) {
      xml.line("<group id='g8'>");
      xml.pairs("meta_attributes", priority());
    } else {
      follow(local, cloud);
    }
    String agent = route ? "aws-vpc-move-ip routing_table=rtb-1 ip" : "awsvip secondary_private_ip";
    paired.put(cloud, "ocf:heartbeat:" + agent + "=10.0.1.1");
    paired.put(local, "ocf:heartbeat:IPaddr2 ip=10.0.1.1 cidr_netmask=24");
    paired.forEach((id, type) -> xml.primitive(id, type, xml.maybe(3, "target-role", "Stopped")));
    if (xml.chance(40)) {
      xml.primitive("s8", "systemd::nginx", "");
      if (!grouped) {
        follow("s8", local);
      }
      locate(30, "s8", "50");
    }
    xml.line(grouped ? "</group>" : "");
    ends.add(grouped ? "g8" : xml.oneOf(cloud, local));
  }

  private void service() {
    clone(
        "proxy",
        xml.oneOf("systemd::haproxy", "ocf:heartbeat:nginx"),
        xml.chance(35),
        xml.maybe(20, "migration-threshold", "1", "3")
            + xml.maybe(10, "failure-timeout", "60")
            + xml.maybe(10, "resource-stickiness", "0", "100")
            + xml.maybe(10, "target-role", "Started")
            + xml.maybe(2, "is-managed", "false"));
    switch (xml.below(5)) {
      case 0, 1 -> follow(xml.oneOf(ends), "proxy-clone");
      case 2, 3 -> follow("proxy-clone", xml.oneOf(ends));
      default -> {}
    }
    locate(8, "proxy-clone", "50");
  }

  private void locate(int percent, String id, String score) {
    if (xml.chance(percent)) {
      constraints.add("<rsc_location @ rsc='%s' node='Bravo' score='%s'/>".formatted(id, score));
    }
  }

  private void follow(String dependent, String primary) {
    boolean optional = (dependent + primary).contains("-clone") && xml.chance(10);
    constraints.add(
        "<rsc_colocation @ rsc='%s' with-rsc='%s' score='%s'/>"
            .formatted(dependent, primary, optional ? "100" : "INFINITY"));
    if (xml.chance(70)) {
      constraints.add(
          "<rsc_order @ first='%s' then='%s'%s/>"
              .formatted(
                  primary, dependent, xml.attribute(optional ? 100 : 15, "kind", "Optional")));
    }
  }

  private void clone(String id, String agent, boolean group, String meta) {
    xml.line("<clone id='" + id + "-clone'>" + (group ? "<group id='stack'>" : ""));
    xml.primitive(id, agent, "");
    cloned.put(id, agent);
    if (group) {
      xml.primitive("cache", "lsb::varnish", xml.maybe(20, "migration-threshold", "2"));
      cloned.put("cache", "lsb::varnish");
      xml.line("</group>");
    }
    xml.pairs(
        "meta_attributes",
        priority()
            + meta
            + xml.maybe(40, "interleave", "true")
            + xml.maybe(20, "clone-max", "4")
            + xml.maybe(20, "clone-node-max", "1")
            + xml.maybe(
                20, xml.oneOf("globally-unique", "notify", "promotable", "ordered"), "false"));
    xml.line("</clone>");
  }
}
