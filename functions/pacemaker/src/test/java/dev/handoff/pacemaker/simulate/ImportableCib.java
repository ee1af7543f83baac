package dev.handoff.pacemaker.simulate;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * A random cluster of the things that {@code handoff import} carries over without loss.
 *
 * <p>Clones, fence devices and pairs of address agents have the lowest priorities. The import
 * changes how many resources they put on a node, and that number breaks ties for what is placed
 * after them.
 */
public final class ImportableCib {
  private static final List<String> AGENTS =
      List.of(
          "ocf:heartbeat:Dummy",
          "ocf:heartbeat:nginx",
          "systemd::haproxy",
          "service::squid",
          "lsb::tomcat",
          "ocf:heartbeat:IPaddr2 ip=10.0.0.#",
          "ocf:heartbeat:IPaddr ip=10.0.0.#",
          "ocf:heartbeat:awsvip secondary_private_ip=10.0.0.#",
          "ocf:heartbeat:ocivip secondary_private_ip=10.0.0.#",
          "ocf:heartbeat:awseip allocation_id=eipalloc-# private_ip_address=10.0.2.#",
          "ocf:heartbeat:aws-vpc-move-ip ip=10.9.0.# routing_table=rtb-1");

  private final Random random;
  private final StringBuilder xml = new StringBuilder();
  private final List<String> nodes;
  private final List<String> ends = new ArrayList<>();
  private final List<Placed> placed = new ArrayList<>();
  private int ids;

  /** A primitive, and the index of the node on which it runs; any other number if it is stopped. */
  private record Placed(String id, String agent, int node, boolean canFail) {}

  private ImportableCib(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    nodes = List.of("node9", "Bravo", "alpha", "node10").subList(0, 2 + random.nextInt(3));
  }

  /** Returns the deterministic CIB for a seed. */
  public static String of(long seed) {
    return new ImportableCib(seed).document();
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  /** Returns {@code name=value} with one of the values in this percentage of calls, else "". */
  private String maybe(int percent, String name, String... values) {
    return chance(percent) ? " " + name + "=" + values[random.nextInt(values.length)] : "";
  }

  /** Appends a line, replacing each {@code @} with a new id. */
  private void line(String text) {
    xml.append(Pattern.compile("@").matcher(text).replaceAll(_ -> "id='i" + ids++ + "'"))
        .append('\n');
  }

  private void pairs(String set, String pairs) {
    if (!pairs.isEmpty()) {
      line("<" + set + (set.startsWith("cluster") ? " id='cib-bootstrap-options'>" : " @>"));
      for (String pair : pairs.strip().split(" ", -1)) {
        line("<nvpair @ name='" + pair.replace("=", "' value='") + "'/>");
      }
      line("</" + set + ">");
    }
  }

  private String document() {
    boolean fencing = chance(15);
    boolean symmetric = chance(88);
    line("<cib crm_feature_set='3.15.0' validate-with='pacemaker-3.7' epoch='1' num_updates='0'");
    line(
        " admin_epoch='0' have-quorum='1' execution-date='"
            + RandomCib.NOW.getEpochSecond()
            + "'>");
    line("<configuration><crm_config>");
    pairs(
        "cluster_property_set",
        "stonith-enabled="
            + fencing
            + " symmetric-cluster="
            + symmetric
            + maybe(2, "stop-all-resources", "true")
            + maybe(10, "start-failure-is-fatal", "false")
            + maybe(30, "no-quorum-policy", "ignore")
            + maybe(50, "cluster-name", "shop"));
    line("</crm_config><nodes>");
    for (String node : nodes) {
      line("<node id='" + (nodes.indexOf(node) + 1) + "' uname='" + node + "'>");
      pairs("instance_attributes", maybe(node.equals("node9") ? 100 : 60, "site", "a", "b"));
      line("</node>");
    }
    line("</nodes><resources>");
    units();
    String constraint = regrouped(fencing, symmetric);
    line("</resources><constraints>" + constraint);
    new RandomConstraints(random, xml, nodes, ends).writeImportable();
    line("</constraints><rsc_defaults>");
    pairs(
        "meta_attributes",
        maybe(30, "resource-stickiness", "1", "100") + maybe(20, "migration-threshold", "1", "3"));
    line("</rsc_defaults><op_defaults>");
    pairs("meta_attributes", maybe(20, "timeout", "45s") + maybe(5, "on-fail", "restart"));
    line("</op_defaults></configuration><status>");
    nodes.forEach(this::status);
    line("</status></cib>");
    return xml.toString();
  }

  private void units() {
    int count = 1 + random.nextInt(5);
    for (int unit = 0; unit < count; unit++) {
      int home = random.nextInt(nodes.size() + 2);
      String priority = maybe(15, "priority", "1", "10", "-1");
      if (chance(45)) {
        ends.add("g" + unit);
        line("<group id='g" + unit + "'>");
        pairs("meta_attributes", priority + meta(true));
        for (int member = random.nextInt(3); member >= 0; member--) {
          member("m" + unit + member, home, "");
        }
        line("</group>");
      } else if (chance(5)) {
        ends.add("t" + unit);
        line("<template id='shape" + unit + "' class='systemd' type='postfix'>");
        pairs("meta_attributes", meta(true));
        line("</template><primitive id='t" + unit + "' template='shape" + unit + "'/>");
      } else {
        member((chance(50) ? "a" : "r") + unit, home, priority);
      }
    }
  }

  private void member(String id, int home, String priority) {
    String agent = AGENTS.get(random.nextInt(AGENTS.size())).replace("#", "" + (ends.size() + 1));
    boolean service = !agent.contains("=");
    ends.add(id);
    primitive(id, agent, priority + meta(service));
    placed.add(new Placed(id, agent, home, service));
  }

  private String meta(boolean canFail) {
    return maybe(25, "resource-stickiness", "0", "5", "100", "INFINITY")
        + maybe(canFail ? 20 : 0, "migration-threshold", "0", "1", "2", "INFINITY")
        + maybe(canFail ? 12 : 0, "failure-timeout", "60", "2min", "1m30s", "PT1M30S")
        + maybe(3, "is-managed", "false", "true")
        + maybe(6, "target-role", "Stopped", "Started")
        + maybe(4, "critical", "false")
        + maybe(1, "maintenance", "true");
  }

  private static String attributes(String agent) {
    String[] parts = agent.split("[: ]", -1);
    return " class='%s' provider='%s' type='%s'"
        .formatted(parts[0], parts[1], parts[2])
        .replace(" provider=''", "");
  }

  private void primitive(String id, String agent, String meta) {
    line("<primitive id='" + id + "'" + attributes(agent) + ">");
    pairs("instance_attributes", agent.replaceFirst("^\\S+", ""));
    pairs("meta_attributes", meta);
    line(
        "<operations><op @ name='monitor' interval='10s'"
            + maybe(40, "timeout", "'30'")
            + maybe(5, "start-delay", "'5s'")
            + maybe(15, "on-fail", "'restart'", "'stop'", "'block'", "'ignore'", "'standby'")
            + ">");
    pairs("instance_attributes", maybe(5, "OCF_CHECK_LEVEL", "10"));
    line("</op>");
    if (chance(20)) {
      line("<op @ interval='0' timeout='90s'" + maybe(100, "name", "'start'", "'stop'") + "/>");
    }
    line("</operations></primitive>");
  }

  /** Writes the resources that the import regroups, and returns the constraints on them. */
  private String regrouped(boolean fencing, boolean symmetric) {
    String constraints = "";
    if (symmetric && chance(40)) {
      boolean paired = chance(40);
      if (paired) {
        line("<group id='front'>");
        pairs("meta_attributes", "priority=-5");
        primitive("assign", "ocf:heartbeat:awsvip secondary_private_ip=10.0.1.1", "");
      }
      primitive(
          "vip", "ocf:heartbeat:IPaddr2 ip=10.0.1.1 cidr_netmask=24", paired ? "" : "priority=-5");
      line(paired ? "</group>" : "");
      clone("proxy", "systemd::haproxy");
      String front = paired ? "front" : "vip";
      if (chance(70)) {
        constraints +=
            "<rsc_colocation @ rsc='"
                + front
                + "' with-rsc='proxy-clone' score='INFINITY'/><rsc_order @ first='proxy-clone'"
                + " then='"
                + front
                + "'/>";
      }
    }
    clone(
        "gateway",
        "ocf:pacemaker:ping name=ping host_list=10.0.0.254"
            + maybe(50, "multiplier", "1000")
            + maybe(30, "dampen", "3s")
            + maybe(20, "attempts", "2"));
    if (fencing) {
      primitive("fence", "stonith::fence_aws", "priority=-9");
    }
    return constraints;
  }

  private void clone(String id, String agent) {
    line("<clone id='" + id + "-clone'>");
    primitive(id, agent, "");
    pairs(
        "meta_attributes",
        "priority=-6"
            + maybe(40, "interleave", "true")
            + maybe(20, "clone-max", "4")
            + maybe(20, "clone-node-max", "1"));
    line("</clone>");
    for (int node = 0; node < nodes.size(); node++) {
      placed.add(new Placed(id, agent, chance(60) ? node : -1, false));
    }
  }

  private void status(String node) {
    int index = nodes.indexOf(node);
    boolean online = index == 0 || chance(85);
    line("<node_state id='" + (index + 1) + "' uname='" + node + "'");
    if (!online) {
      line(" in_ccm='false' crmd='offline' join='down' expected='down'/>");
      return;
    }
    line(" in_ccm='true' crmd='online' join='member' expected='member'><transient_attributes @>");
    StringBuilder attributes =
        new StringBuilder(maybe(70, "ping", "0", "200", "1000") + maybe(6, "standby", "on"));
    for (Placed resource : placed) {
      if (resource.canFail() && chance(12)) {
        String key = resource.id() + "#monitor_10000";
        attributes
            .append(maybe(100, "fail-count-" + key, "1", "2", "INFINITY"))
            .append(
                maybe(
                    100,
                    "last-failure-" + key,
                    "" + (RandomCib.NOW.getEpochSecond() - random.nextInt(150))));
      }
    }
    pairs("instance_attributes", attributes.toString());
    line("</transient_attributes><lrm @><lrm_resources>");
    placed.stream().filter(resource -> resource.node() == index).forEach(this::started);
    line("</lrm_resources></lrm></node_state>");
  }

  private void started(Placed resource) {
    line(
        """
        <lrm_resource id='%1$s'%2$s><lrm_rsc_op id='%1$s_last_0' operation_key='%1$s_start_0'
         operation='start' interval='0' call-id='1' rc-code='0' op-status='0'
         transition-key='1:1:0:12345678-1234-1234-1234-123456789012'/></lrm_resource>
        """
            .formatted(resource.id(), attributes(resource.agent())));
  }
}
