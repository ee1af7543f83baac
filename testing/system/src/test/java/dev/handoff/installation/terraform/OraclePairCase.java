package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.Policies;
import dev.handoff.installation.oci.TenancyIam;
import dev.handoff.manual.Excerpt;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.oci.InstanceKeys;
import dev.handoff.testing.oci.LocalImage;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.OciMetadata;
import dev.handoff.testing.oci.OciRequest;
import dev.handoff.testing.oci.Tenancy;
import dev.handoff.testing.oci.Vcn;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Two booted machines with HAProxy and a reserved public IP, and the shell of their operator. The
 * nodes are in a public subnet, and their network has a compartment of its own.
 *
 * <p>Terraform, Oracle's provider, ssh, the machines, the beacon's package and the function's image
 * are real. Oracle Cloud is our {@link Tenancy}, which also plays the commands of Oracle's CLI.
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
abstract class OraclePairCase {

  static final String NETWORK = "ocid1.compartment.oc1..network";
  static final String RESERVED = "203.0.113.10";
  static final String CARRIER = "10.251.0.254";
  private static final Duration IAM_DELAY = Duration.ofSeconds(5);

  @TempDir Path folder;

  private final Map<String, String> vnics = new HashMap<>();
  private final Map<String, String> vnicsByInstance = new HashMap<>();
  final List<AutoCloseable> parts = new ArrayList<>();
  Tenancy tenancy;
  Vcn vcn;
  TenancyIam iam;
  Machines machines;
  Workstation shell;
  private String subnet;
  String publicIp;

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
    machines = new Machines(folder, cloud, morePackages());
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
    publicIp = vcn.reservedPublicIp(RESERVED, vcn.primaryIp(vnic("lb2")));
    vcn.moveTo(NETWORK);
    iam = new TenancyIam(tenancy, Excerpt.OCI_RIGHTS.lines());
    tenancy.oci.policy(request -> hasARoute(request) && iam.test(request));
    tenancy.run(image.get());
    shell = new Workstation(folder, tenancy, machines.ssh(Tool.SSH.path()));
    shell.export("COMPARTMENT", LocalOci.COMPARTMENT);
    shell.export("TF_VAR_iam_delay", Long.toString(IAM_DELAY.toSeconds() + 1));
  }

  /** Returns the packages that the machines have besides HAProxy, separated by blanks. */
  String morePackages() {
    return "";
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

  /** Does what the commands for Oracle's CLI do that {@code init} has printed. */
  void giveEachNodeItsOwnPublicIp(String printed) throws Exception {
    assertTrue(
        printed.contains("--vnic-id %s --ip-address %s".formatted(vnic("lb2"), CARRIER)), printed);
    machines.get("lb2").sh("ip address add " + CARRIER + "/24 dev eth0");
    String carrier = vcn.reservedIp(subnet, CARRIER);
    vcn.assign(carrier, vnic("lb2"));
    vcn.assignPublicIp(publicIp, carrier);
    // The backup's outside-check asks this address too, also while no client does.
    ScheduledExecutorService network = Executors.newSingleThreadScheduledExecutor();
    var _ = network.scheduleWithFixedDelay(this::followTheCloud, 0, 200, TimeUnit.MILLISECONDS);
    parts.add(network);
    for (String node : vnics.keySet()) {
      String primary = vcn.primaryIp(vnic(node));
      assertTrue(printed.contains("oc1..network --private-ip-id " + primary), printed);
      vcn.ephemeralPublicIp(ownPublicIp(node), primary);
    }
  }

  static String ownPublicIp(String node) {
    return "203.0.113.2" + node.substring(2);
  }

  /** Waits until {@code handoff status} finds nothing wrong. */
  void awaitOk() {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> {
          String status = shell.attempt("handoff status").output();
          assertTrue(status.startsWith("Cluster web: OK"), status);
        });
  }

  synchronized void followTheCloud() {
    String holder = vcn.vnicOf(vcn.privateIpOf(publicIp));
    machines.assign(CARRIER, holder.equals(vnic("lb1")) ? "lb1" : "lb2");
  }

  String vnic(String node) {
    return Objects.requireNonNull(vnics.get(node), node);
  }
}
