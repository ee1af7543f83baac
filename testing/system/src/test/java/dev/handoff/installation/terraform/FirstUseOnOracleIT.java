package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import dev.handoff.installation.Policies;
import dev.handoff.installation.oci.TenancyIam;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.Turn;
import dev.handoff.testing.http.LoopbackServer;
import dev.handoff.testing.oci.InstanceKeys;
import dev.handoff.testing.oci.LocalImage;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.OciMetadata;
import dev.handoff.testing.oci.OciRequest;
import dev.handoff.testing.oci.Records;
import dev.handoff.testing.oci.Tenancy;
import dev.handoff.testing.oci.Vcn;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Goes the way of the tutorial for Oracle Cloud, with its commands and no more than its rights. The
 * nodes are in a public subnet, and their network has a compartment of its own.
 *
 * <p>Terraform, Oracle's provider, ssh, the machines, the beacon's package and the function's image
 * are real. Oracle Cloud is our {@link Tenancy}, which also plays the commands of Oracle's CLI.
 *
 * <p>For the last five minutes nothing runs: the provider sleeps that long after it has deleted the
 * functions' application, whatever the cloud answers.
 */
@SuppressWarnings("NullAway.Init") // set before the test
@Requires({
  Tool.TERRAFORM,
  Tool.ROOT,
  Tool.DEBOOTSTRAP,
  Tool.IPROUTE2,
  Tool.NFTABLES,
  Tool.SSH,
  Tool.CURL,
  Tool.BUILDAH,
  Tool.GCC
})
@Isolated("has real timeouts")
@Tag(Turn.TWO)
class FirstUseOnOracleIT {

  private static final String GUIDE = "get-started/oci.md";
  private static final String STEPS = "Run these commands in that directory:\n\n";
  private static final String CARRIER = "10.251.0.254";
  private static final Duration IAM_DELAY = Duration.ofSeconds(5);

  @TempDir Path folder;

  private final Map<String, String> vnics = new HashMap<>();
  private final Map<String, String> vnicsByInstance = new HashMap<>();
  private final List<AutoCloseable> parts = new ArrayList<>();
  private Tenancy tenancy;
  private Vcn vcn;
  private TenancyIam iam;
  private Machines machines;
  private Workstation shell;
  private String subnet;
  private String publicIp;

  @BeforeEach
  void servesWithTwoMachines() throws Exception {
    var image =
        new FutureTask<>(() ->
            LocalImage.build(Files.createDirectory(folder.resolve("image")), Policies.root()));
    Thread.startVirtualThread(image);
    tenancy = new Tenancy(IAM_DELAY, folder);
    parts.add(tenancy);
    vcn = tenancy.vcn;
    URI cloud = tenancy.oci.endpoint();
    machines = new Machines(folder, cloud);
    parts.add(machines::close);
    subnet = vcn.subnet("10.251.0.", "fd00::");
    vcn.makePublic(subnet);
    for (String node : List.of("lb1", "lb2")) {
      vnics.put(node, vcn.vnic(subnet, Machines.address(node)));
      String instance = tenancy.instances.named(node, vnic(node));
      vnicsByInstance.put(instance, vnic(node));
      OciMetadata metadata =
          new OciMetadata(InstanceKeys.generate(folder.resolve(node + ".p12"), instance));
      parts.add(metadata);
      machines.launch(node, metadata.endpoint(), cloud);
    }
    publicIp = vcn.reservedPublicIp("203.0.113.10", vcn.primaryIp(vnic("lb2")));
    vcn.moveTo("ocid1.compartment.oc1..network");
    iam =
        new TenancyIam(
            tenancy, Workstation.block(GUIDE, "## 1. Check your rights and your network", "text"));
    tenancy.oci.policy(request -> hasARoute(request) && iam.test(request));
    tenancy.run(image.get());
    shell = new Workstation(folder, tenancy, machines.ssh(Tool.SSH.path()));
    shell.export("COMPARTMENT", LocalOci.COMPARTMENT);
    shell.export("TF_VAR_iam_delay", Long.toString(IAM_DELAY.toSeconds() + 1));
  }

  private boolean hasARoute(OciRequest request) {
    String vnic = vnicsByInstance.get(request.caller());
    return vnic == null || vcn.reachesServices(vnic);
  }

  @AfterEach
  void cutsThePower() throws Exception {
    for (AutoCloseable part : parts.reversed()) {
      part.close();
    }
  }

  @Test
  void theTutorialWorks() throws Exception {
    try {
      install();
      failAService();
      failANode();
      checkAndDrill();
      shell.type("terraform plan -detailed-exitcode");
      removeEverything();
    } catch (AssertionError | RuntimeException e) {
      System.out.println(tenancy.functionLog());
      throw new AssertionError("refused: " + iam.refusals(), e);
    }
    assertEquals(Set.of(), iam.refusals());
    assertEquals(List.of(), iam.tooWide());
  }

  private void install() throws Exception {
    String process = haproxy("lb2");
    List<String> tutorial = Workstation.block(GUIDE, "## 3. Run `init` and its commands", "sh");
    String printed = shell.type(tutorial.getFirst());
    List<String> commands =
        printed
            .substring(printed.indexOf(STEPS) + STEPS.length())
            .lines()
            .map(String::strip)
            .toList();
    assertEquals(tutorial.subList(1, tutorial.size()), commands);
    giveEachNodeItsOwnPublicIp(printed);

    commands.forEach(shell::type);

    assertEquals(List.of(), untagged());
    tenancy.confirmSubscriptions();
    awaitReady("lb2");
    assertEquals(process, haproxy("lb2"), "the service was restarted");
  }

  /** Returns the resources that a search for the installation's tag would miss. */
  private List<String> untagged() {
    return tenancy.records.ids().stream()
        .filter(id ->
            tenancy.records.find(id).orElseThrow().get("freeformTags") instanceof JsonObject tags
                && !tags.has("handoff"))
        .toList();
  }

  private void giveEachNodeItsOwnPublicIp(String printed) throws Exception {
    assertTrue(
        printed.contains("--vnic-id %s --ip-address %s".formatted(vnic("lb2"), CARRIER)), printed);
    machines.get("lb2").sh("ip address add " + CARRIER + "/24 dev eth0");
    String carrier = vcn.reservedIp(subnet, CARRIER);
    vcn.assign(carrier, vnic("lb2"));
    vcn.assignPublicIp(publicIp, carrier);
    // The standby's outside-check asks this address too, also while no client does.
    ScheduledExecutorService network = Executors.newSingleThreadScheduledExecutor();
    var _ = network.scheduleWithFixedDelay(this::followTheCloud, 0, 200, TimeUnit.MILLISECONDS);
    parts.add(network);
    for (String node : vnics.keySet()) {
      String primary = vcn.primaryIp(vnic(node));
      assertTrue(printed.contains("oc1..network --private-ip-id " + primary), printed);
      vcn.ephemeralPublicIp("198.51.100." + node.substring(2), primary);
    }
  }

  private void failAService() throws Exception {
    machines
        .get("lb2")
        .sh("mv /etc/haproxy/haproxy.cfg /root; systemctl kill --signal=KILL haproxy");

    awaitServed("lb1");
    await("an alert")
        .until(() ->
            tenancy.records.of("onstopic").stream()
                .flatMap(topic -> tenancy.topics.messages(Records.text(topic, "id")).stream())
                .anyMatch(mail -> mail.title().contains("lb1")));
    machines.get("lb2").sh("mv /root/haproxy.cfg /etc/haproxy");
    shell.type("handoff cleanup web");
    awaitReady("lb1");
  }

  private void failANode() throws Exception {
    machines.get("lb1").cutPower();

    awaitServed("lb2");
    machines.get("lb1").boot();
    awaitReady("lb2");
  }

  /**
   * The drill's client is outside the machines' network, so a server here plays the public IP. It
   * repeats the newest answer from there: on a busy machine, a process for each request would take
   * longer than the drill waits.
   */
  private void checkAndDrill() throws IOException {
    AtomicBoolean served = new AtomicBoolean(true);
    LoopbackServer internet =
        LoopbackServer.start(exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(served.get() ? 200 : 503, -1);
          }
        });
    parts.add(internet);
    String played = "127.0.0.1:" + internet.port();
    try (ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor()) {
      Future<?> asking =
          client.scheduleWithFixedDelay(() -> served.set(!ask().isEmpty()), 0, 1, TimeUnit.SECONDS);
      for (String line : Workstation.block(GUIDE, "## 4. Watch a failover", "sh")) {
        shell.type(line.replace("203.0.113.10:8080", played));
      }
      assertFalse(asking.isDone(), "the client has ended early");
    }
    awaitServed("lb2");
    await("the metric of the alarm groups-down")
        .atMost(Duration.ofMinutes(3))
        .until(() -> tenancy.metrics.newest().containsKey("handoff GroupsDown web"));
  }

  private void removeEverything() throws Exception {
    shell.type("handoff destroy --yes");
    shell.type("handoff enroll --remove");
    tenancy.storage.empty();
    shell.type("terraform destroy");

    assertEquals(List.of(), tenancy.records.ids());
    assertEquals("lb2", ask());
  }

  private void awaitServed(String node) {
    await().untilAsserted(() -> assertEquals(node, ask()));
  }

  /** Waits until a node serves and {@code handoff status} finds nothing wrong. */
  private void awaitReady(String node) {
    awaitServed(node);
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> {
          String status = shell.attempt("handoff status").output();
          assertTrue(status.startsWith("Cluster web: OK"), status);
        });
  }

  /** Returns the answer that a client of the public IP gets; empty if there is none. */
  private String ask() {
    followTheCloud();
    return machines.askAt(CARRIER);
  }

  private synchronized void followTheCloud() {
    String holder = vcn.vnicOf(vcn.privateIpOf(publicIp));
    machines.assign(CARRIER, holder.equals(vnic("lb1")) ? "lb1" : "lb2");
  }

  private String vnic(String node) {
    return Objects.requireNonNull(vnics.get(node), node);
  }

  private String haproxy(String node) throws IOException, InterruptedException {
    return machines.get(node).sh("systemctl show --value --property=MainPID haproxy");
  }
}
