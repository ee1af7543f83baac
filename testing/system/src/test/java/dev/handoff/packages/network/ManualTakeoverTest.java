package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows the commands of docs/guides/manual-takeover.md, with all three kinds of address. */
@SuppressWarnings("NullAway.Init") // set before each test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO, Tool.AWS_CLI})
final class ManualTakeoverTest {

  private static final String SPEC =
      """
      cluster: web
      nodes:
        node-a: {instance: i-0aaa, interface: eni-0aaa}
        node-b: {instance: i-0bbb, interface: eni-0bbb}
      groups:
        web:
          resources:
            public: {type: elastic-ip, allocation: eipalloc-0ccc}
            routed: {type: route, destination: 192.168.100.1/32, tables: [rtb-0aaa], loopback: true}
            private: {type: private-ip, address: 10.0.1.100, prefix: 24}
            nginx: {type: systemd, unit: nginx, stop-timeout: 3s, monitor: {http: "http://127.0.0.1/"}}
      """;

  private static final String SELF_FENCING =
      """
      heartbeat: {interval: 2s, timeout: 20s}
      self-fencing: {after: 8s, do: stop}
      """;

  private static final String NOBODY = "";

  private TestBed bed;
  private StoredCluster cluster;
  private VirtualMachine owner;
  private VirtualMachine backup;

  @BeforeEach
  void bootTheNodes() throws Exception {
    bed =
        TestBed.boot(
            List.of(Host.NODE_A, Host.NODE_B_BESIDE_A), "nginx", "systemctl disable --quiet nginx");
    owner = bed.nodes().getFirst();
    backup = bed.peerOf(owner);
    for (VirtualMachine node : bed.nodes()) {

      node.write(
          "/etc/systemd/system/nginx.service.d/count.conf",
          "[Service]\nExecStartPost=/bin/sh -c 'date >>/run/starts'\n");
      node.sh("systemctl daemon-reload");
      node.write("/var/www/html/index.html", node.name());
      bed.vpc().turnOffSourceCheck(node.host());
    }
    bed.deploy(Build.OWN);
    bed.enroll("web", "");
    cluster = bed.stored("web");
  }

  @AfterEach
  void closeTheBed() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  void theBackupServesAloneIfTheOwnerDiesWhileTheStoreIsDown() throws Exception {
    Sampler<String> runsOn = serve(SPEC + SELF_FENCING);
    bed.lambda().setDown(true);
    bed.nodes().forEach(node -> bed.vpc().cut(node.host(), Vpc.ENDPOINTS));
    owner.cutPower();

    takeOver();
    // A person needs minutes for these steps. Until then the owner's last beat would look recent.
    Thread.sleep(Duration.ofSeconds(90));
    returnControl();

    assertOneRestartAndNoSecondCopy(runsOn);
  }

  @Test
  void theBackupServesAloneIfTheOwnerIsCutOffWhileTheFunctionIsDown() throws Exception {
    Sampler<String> runsOn = serve(SPEC + "self-fencing: {do: ignore}\n");
    bed.lambda().setDown(true);
    bed.vpc().cut(owner.host(), Host.CLIENTS.primary());

    takeOver();
    returnControl();

    assertOneRestartAndNoSecondCopy(runsOn);
  }

  /** Applies a spec, and returns a sampler of the nodes that run nginx once the owner serves. */
  private Sampler<String> serve(String spec) throws Exception {
    bed.apply(spec);
    bed.await("the first start", () -> cluster.servesOn("web", owner));
    awaitAnswersOf(owner);
    return bed.own(new Sampler<>(this::nodesWithNginx));
  }

  private void takeOver() throws Exception {
    runOnWorkstation(Excerpt.TAKEOVER_POWER_OFF);
    runOnBackup(Excerpt.TAKEOVER_STOP_BEACON);
    runOnWorkstation(Excerpt.TAKEOVER_ADDRESSES);
    runOnBackup(Excerpt.TAKEOVER_START_SERVICES);
    awaitAnswersOf(backup);
  }

  private void returnControl() throws Exception {
    // The controller runs before a person notices that it is back, and must not undo the takeover.
    bed.vpc().reconnect();
    bed.lambda().setDown(false);
    bed.lambda().runSchedule();
    bed.await("the packets", () -> !bed.api().isMoving());
    awaitAnswersOf(backup);

    long began = System.nanoTime();
    runOnBackup(Excerpt.TAKEOVER_START_BEACON);
    bed.await("the failover", () -> cluster.servesOn("web", backup));
    awaitAnswersOf(backup);
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    System.out.println("served under Handoff's control after " + took);
    assertTrue(took.toSeconds() < 90, took::toString);

    runOnWorkstation(Excerpt.TAKEOVER_POWER_ON);
    bed.await("a backup", cluster::isAtRest);
    awaitAnswersOf(backup);
  }

  private void assertOneRestartAndNoSecondCopy(Sampler<String> runsOn) throws Exception {
    List<String> seen = runsOn.values();
    assertEquals(List.of("node-a", NOBODY, "node-b"), seen.stream().distinct().toList());
    // The samples cannot count starts, because a unit is empty between its start commands.
    String starts = backup.sh("cat /run/starts");
    assertTrue(starts.lines().count() <= 2, starts);
  }

  private String nodesWithNginx() {
    return bed.nodes().stream()
        .filter(node -> node.isPopulated("nginx.service"))
        .map(VirtualMachine::name)
        .collect(Collectors.joining(" and "));
  }

  private void awaitAnswersOf(VirtualMachine node) throws Exception {
    for (String address : List.of(AwsAccount.ELASTIC_IP, "192.168.100.1", "10.0.1.100")) {
      Host from = address.equals(AwsAccount.ELASTIC_IP) ? Host.INTERNET : Host.CLIENTS;
      try (var clients = new Clients(bed.vpc().of(from), address)) {
        bed.await(node.name() + " at " + address, () -> clients.servedBy().contains(node.name()));
      }
    }
  }

  private void runOnWorkstation(Excerpt commands) throws Exception {
    String setup =
        "set -e; export PATH=%s:$PATH AWS_DEFAULT_REGION=%s; "
            .formatted(Tool.AWS_CLI.path().getParent(), DynamoDbLocalServer.REGION);
    bed.shell(setup + bed.account().withIds(commands.text())).orFail();
  }

  private void runOnBackup(Excerpt commands) throws Exception {
    backup.sh("set -e\n" + commands.text().replace("sudo ", ""));
  }
}
