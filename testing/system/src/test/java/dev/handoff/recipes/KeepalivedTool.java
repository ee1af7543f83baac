package dev.handoff.recipes;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Debian's keepalived in Handoff's place, for a recipe with HAProxy. It sends an advert every
 * second, has the spec's check, and moves the address by one call of curl.
 */
final class KeepalivedTool implements FailoverTool {

  static final String PACKAGES = "keepalived socat";

  /** keepalived wants an address to manage, and an Elastic IP is on no interface. */
  private static final String UNUSED_ADDRESS = "192.0.2.1/32";

  private final TestBed bed;
  private final ClusterSpec spec;

  KeepalivedTool(TestBed bed, RecipeFiles files) throws IOException {
    this.bed = bed;
    spec = files.spec();
  }

  @Override
  public void install() throws Exception {
    for (VirtualMachine node : bed.nodes()) {
      String target = bed.account().interfaceOf(node.host());
      for (var file : renderFiles(spec, node.host(), bed.peerOf(node).host(), target).entrySet()) {
        node.write("/etc/keepalived/" + file.getKey(), bed.account().withIds(file.getValue()));
      }
      node.sh("chmod +x /etc/keepalived/check /etc/keepalived/take");
    }
  }

  /** Returns the text of each file in a node's {@code /etc/keepalived}, by its name. */
  static Map<String, String> renderFiles(ClusterSpec spec, Host self, Host peer, String interfaceId)
      throws IOException {
    Map<String, String> files = new HashMap<>();
    for (String file : List.of("keepalived.conf", "check", "take")) {
      String text = Resources.read("keepalived/" + file);
      for (var value : valuesFor(spec, self, peer, interfaceId).entrySet()) {
        text = text.replace("@" + value.getKey() + "@", value.getValue().toString());
      }
      files.put(file, text);
    }
    return files;
  }

  private static Map<String, Object> valuesFor(
      ClusterSpec spec, Host self, Host peer, String interfaceId) {
    Monitor monitor = spec.groups().getFirst().services().getFirst().monitors().getFirst();
    Address address = spec.addresses().findFirst().orElseThrow();
    String call =
        address instanceof Address.PrivateIp ip
            ? "AssignPrivateIpAddresses&AllowReassignment=true&PrivateIpAddress.1=" + ip.address()
            : "AssociateAddress&AllowReassociation=true&AllocationId=eipalloc-0ccc";
    return Map.of(
        "INTERVAL",
        monitor.interval().toSeconds(),
        "TIMEOUT",
        monitor.timeout().toSeconds(),
        "FALL",
        monitor.retry() == null ? 1 : monitor.retry().fall(),
        "SELF",
        self.primary(),
        "PEER",
        peer.primary(),
        "ADDRESS",
        address instanceof Address.PrivateIp ip ? ip.address() + "/24" : UNUSED_ADDRESS,
        "CALL",
        "Action=" + call + "&NetworkInterfaceId=" + interfaceId,
        "EC2",
        TestBed.EC2);
  }

  @Override
  public void start() throws Exception {
    bed.nodes().getFirst().sh("systemctl start keepalived");
    bed.await("a master", () -> state(bed.nodes().getFirst()).equals("MASTER"));
    bed.nodes().getLast().sh("systemctl start keepalived");
  }

  @Override
  public void awaitReady() throws Exception {
    bed.await(
        "a master and a backup",
        () ->
            List.of("MASTER BACKUP", "BACKUP MASTER")
                .contains(state(bed.nodes().getFirst()) + " " + state(bed.nodes().getLast())));
  }

  private static String state(VirtualMachine node) throws IOException, InterruptedException {
    return node.sh(
        "journalctl --boot --unit=keepalived --output=cat"
            + " | sed -n 's/.*Entering \\([A-Z]*\\) STATE.*/\\1/p' | tail -n 1");
  }

  /** keepalived has no such command. A master that stops hands over at once. */
  @Override
  public void move(VirtualMachine from, VirtualMachine to) throws Exception {
    standby(from);
  }

  @Override
  public void standby(VirtualMachine node) throws Exception {
    node.sh("systemctl stop keepalived");
  }

  /** It has neither a status nor mails here. */
  @Override
  public List<String> disagreements(Observation seen) {
    return List.of();
  }

  @Override
  public void recover(Event event, VirtualMachine struck) throws Exception {
    struck.sh("systemctl start keepalived");
  }
}
