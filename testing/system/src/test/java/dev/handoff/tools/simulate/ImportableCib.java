package dev.handoff.tools.simulate;

import java.util.ArrayList;
import java.util.List;

/** A random cluster of the things that {@code handoff import} accepts. */
public final class ImportableCib {
  private static final List<String> AGENTS =
      List.of(
          "ocf:heartbeat:Dummy",
          "ocf:heartbeat:nginx",
          "systemd::haproxy",
          "service::squid",
          "lsb::tomcat",
          "ocf:heartbeat:apache",
          "ocf:heartbeat:eip elastic_ip=192.0.2.# private_ip=10.0.2.#",
          "ocf:heartbeat:IPaddr2 ip=10.0.0.#",
          "ocf:heartbeat:IPaddr ip=10.0.0.#",
          "ocf:heartbeat:awsvip secondary_private_ip=10.0.0.#",
          "ocf:heartbeat:ocivip secondary_private_ip=10.0.0.#",
          "ocf:heartbeat:awseip allocation_id=eipalloc-# private_ip_address=10.0.2.#",
          "ocf:heartbeat:aws-vpc-move-ip ip=10.9.0.# routing_table=rtb-1");

  /** Without this digest of no parameters, Pacemaker restarts a running resource. */
  private static final String UNCHANGED =
      " op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'";

  private final RandomXml xml;
  private final List<String> nodes;
  private final boolean symmetric;
  private final List<String> ends = new ArrayList<>();
  private final List<Placed> placed = new ArrayList<>();

  /** A primitive, and the index of the node on which it runs; any other number if it is stopped. */
  private record Placed(String id, String agent, int node, boolean canFail) {}

  private ImportableCib(long seed) {
    xml = new RandomXml(seed);
    symmetric = xml.chance(88);
    nodes = List.of("node9", "Bravo", "alpha", "node10").subList(0, 2 + xml.below(3));
  }

  /** Returns the deterministic CIB for a seed. */
  public static String of(long seed) {
    return new ImportableCib(seed).document();
  }

  private String document() {
    boolean fencing = xml.chance(15);

    xml.line(
        "<cib crm_feature_set='3.15.0' validate-with='pacemaker-3.7' epoch='1' num_updates='0'");
    xml.line(
        " admin_epoch='0' have-quorum='1' execution-date='"
            + RandomCib.NOW.getEpochSecond()
            + "'>");
    xml.line("<configuration><crm_config>");
    properties(fencing);
    xml.line("</crm_config><nodes>");
    for (String node : nodes) {
      xml.line("<node id='" + (nodes.indexOf(node) + 1) + "' uname='" + node + "'>");
      xml.pairs(
          "instance_attributes",
          xml.maybe(node.equals("node9") ? 100 : 60, "site", "a", "b")
              + xml.maybe(node.equals("node9") ? 100 : 60, "load", "-1.5", "-0.5", "1", "1.7")
              + xml.maybe(5, "standby", "off"));
      xml.line("</node>");
    }
    xml.line("</nodes>");
    RegroupedResources regrouped = resources(fencing);
    xml.line("<rsc_defaults>");
    xml.pairs(
        "meta_attributes",
        xml.maybe(30, "resource-stickiness", "1", "100")
            + xml.maybe(20, "migration-threshold", "1", "3")
            + xml.maybe(3, "priority", "2")
            + xml.maybe(8, "failure-timeout", "60")
            + states());
    xml.line("</rsc_defaults><op_defaults>");
    xml.pairs(
        "meta_attributes", xml.maybe(20, "timeout", "45s") + xml.maybe(5, "on-fail", "restart"));
    xml.line("</op_defaults></configuration><status>");
    placeClones(regrouped);
    nodes.forEach(this::status);
    xml.line("</status></cib>");
    return xml.toString();
  }

  private void properties(boolean fencing) {

    xml.pairs(
        "cluster_property_set id='cib-bootstrap-options'",
        "stonith-enabled="
            + fencing
            + " symmetric-cluster="
            + symmetric
            + xml.maybe(2, "stop-all-resources", "true")
            + xml.maybe(10, "start-failure-is-fatal", "false")
            + xml.maybe(30, "no-quorum-policy", "ignore")
            + xml.maybe(5, "maintenance-mode", "false")
            + xml.maybe(5, "placement-strategy", "default")
            + xml.maybe(5, "node-health-strategy", "none")
            + xml.maybe(5, "cluster-recheck-interval", "60s")
            + xml.maybe(50, "cluster-name", "shop"));
    xml.pairs("cluster_property_set", xml.maybe(3, "symmetric-cluster", "false"));
  }

  private RegroupedResources resources(boolean fencing) {
    xml.line("<resources>");
    units();
    RegroupedResources regrouped = new RegroupedResources(xml, ends);
    regrouped.writeResources(fencing);
    xml.line("</resources><constraints>");
    regrouped.writeConstraints(symmetric ? List.of() : nodes);
    int owner = xml.below(nodes.size() + 1);
    regrouped.paired().forEach((id, agent) -> placed.add(new Placed(id, agent, owner, false)));
    new ImportableConstraints(xml, nodes, ends).write();
    xml.line("</constraints>");
    return regrouped;
  }

  /**
   * In Pacemaker, a starting instance restarts what is ordered after its clone, and an unmanaged
   * resource blocks that for one transition. A spec has no such restart, so these clones already
   * run.
   */
  private void placeClones(RegroupedResources regrouped) {
    String text = xml.toString();
    boolean clonesRun =
        text.contains("-clone' then=")
            && (text.contains("'is-managed' value='false'")
                || text.contains("'maintenance' value='true'"));
    for (int node = 0; node < nodes.size(); node++) {
      int home = xml.chance(60) || clonesRun ? node : -1;
      boolean once = node == 0;
      regrouped
          .cloned()
          .forEach((id, agent) ->
              placed.add(new Placed(id, agent, home, once && id.matches("proxy|cache"))));
    }
  }

  private void units() {
    int count = 1 + xml.below(5);
    for (int unit = 0; unit < count; unit++) {
      int home = xml.below(nodes.size() + 2);
      String priority = xml.maybe(15, "priority", "1", "10", "-1");
      if (xml.chance(45)) {
        ends.add("g" + unit);
        xml.line("<group id='g" + unit + "'>");
        xml.pairs(
            "meta_attributes",
            priority + meta(true) + xml.maybe(8, xml.oneOf("ordered", "collocated"), "true"));
        for (int member = xml.below(3); member >= 0; member--) {
          member("m" + unit + member, home, "");
        }
        xml.line("</group>");
      } else if (xml.chance(5)) {
        ends.add("t" + unit);
        xml.line("<template id='shape" + unit + "' class='systemd' type='postfix'>");
        xml.pairs("meta_attributes", meta(true));
        xml.operations();
        xml.line("</template><primitive id='t" + unit + "' template='shape" + unit + "'/>");
      } else {
        member((xml.chance(50) ? "a" : "r") + unit, home, priority);
      }
    }
  }

  private void member(String id, int home, String priority) {
    String agent = AGENTS.get(xml.below(AGENTS.size())).replace("#", "" + (ends.size() + 1));
    boolean service = !agent.contains("=");
    ends.add(id);
    xml.primitive(id, agent, priority + meta(service));
    placed.add(new Placed(id, agent, home, service));
  }

  private String meta(boolean canFail) {
    return xml.maybe(25, "resource-stickiness", "0", "5", "100", "INFINITY", "-5", "default")
        + xml.maybe(canFail ? 20 : 0, "migration-threshold", "0", "1", "2", "INFINITY", "-1")
        + xml.maybe(canFail ? 12 : 0, "failure-timeout", "60", "2min", "1m30s", "PT1M30S")
        + xml.maybe(2, "allow-migrate", "false")
        + states();
  }

  private String states() {
    return xml.maybe(3, "is-managed", "false", "true")
        + xml.maybe(6, "target-role", "Stopped", "Started")
        + xml.maybe(4, "critical", "false", "true")
        + xml.maybe(1, "maintenance", "true", "false");
  }

  private void status(String node) {
    int index = nodes.indexOf(node);
    boolean online = index == 0 || xml.chance(85);
    xml.line("<node_state id='" + (index + 1) + "' uname='" + node + "'");
    if (!online) {
      xml.line(" in_ccm='false' crmd='offline' join='down' expected='down'/>");
      return;
    }
    xml.line(
        " in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes @>");
    StringBuilder attributes =
        new StringBuilder(
            xml.maybe(70, "ping", "0", "200", "1000") + xml.maybe(6, "standby", "on"));
    for (Placed resource : placed) {
      if (resource.canFail() && xml.chance(12)) {
        String key = resource.id() + "#monitor_10000";
        attributes
            .append(xml.maybe(100, "fail-count-" + key, "1", "2", "INFINITY"))
            .append(
                xml.maybe(
                    100,
                    "last-failure-" + key,
                    "" + (RandomCib.NOW.getEpochSecond() - xml.below(150))));
      }
    }
    xml.pairs("instance_attributes", attributes.toString());
    xml.line("</transient_attributes><lrm @><lrm_resources>");
    placed.stream().filter(resource -> resource.node() == index).forEach(this::started);
    xml.line("</lrm_resources></lrm></node_state>");
  }

  private void started(Placed resource) {
    xml.line(
        """
        <lrm_resource id='%1$s'%2$s><lrm_rsc_op id='%1$s_last_0' operation_key='%1$s_start_0'
         operation='start'%3$s interval='0' call-id='1' rc-code='0' op-status='0'
         transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>
        """
            .formatted(resource.id(), RandomXml.agent(resource.agent()), UNCHANGED));
  }
}
