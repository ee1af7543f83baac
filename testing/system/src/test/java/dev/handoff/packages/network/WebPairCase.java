package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests that share a test bed with {@code cluster.yaml}: a private IP, nginx and a unit. Each test
 * begins with a healthy cluster, wherever the group is. Every 10 ms a client asks, and a sample
 * shows which machines have the address.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO})
abstract class WebPairCase {

  static final String GROUP = "front";
  static final String VIP = "10.0.1.100";

  private static final String CLUSTER = "web";
  private static final String NOBODY = "";

  /** The watchdog would end a pause of the beacon before the test does. */
  private static final String PREPARE =
      """
      systemctl disable --now --quiet nginx
      cd /etc/systemd/system
      printf '[Service]\\nExecStart=sleep infinity\\n' >admin.service
      mkdir handoff-beacon.service.d
      printf '[Service]\\nWatchdogSec=0\\n' >handoff-beacon.service.d/no-watchdog.conf
      """;

  TestBed bed;
  StoredCluster cluster;
  Clients clients;

  /** The node that served when the test began. */
  VirtualMachine holder;

  VirtualMachine other;

  private Sampler<String> addressOn;
  private long firstEntry;
  private long epoch;

  @BeforeAll
  void boots() throws Exception {
    bed = TestBed.boot(List.of(Host.NODE_A, Host.NODE_B_BESIDE_A), "nginx");
    bed.api().setDelays(Delays.SHORT);
    for (VirtualMachine node : bed.nodes()) {
      node.write("/srv/web.conf", Fixtures.read("nginx.conf"));
      node.sh(PREPARE);
    }
    bed.deploy(Build.OWN);
    bed.enroll(CLUSTER, "allow: {commands: [[/usr/sbin/nginx, -c, /srv/web.conf]]}\n");
    cluster = bed.stored(CLUSTER);
    bed.apply(spec());
  }

  String spec() throws IOException {
    return Fixtures.read("cluster.yaml");
  }

  @BeforeEach
  void beginsHealthy() throws Exception {
    if (cluster.hasFailures()) {
      bed.handoff("cleanup " + GROUP).orFail();
    }
    bed.await("a healthy cluster", this::isHealthy);
    holder = owner();
    other = bed.peerOf(holder);
    firstEntry = cluster.nextEntry();
    epoch = epoch();
    addressOn = new Sampler<>(this::nodesWithAddress);
    clients = new Clients(bed.vpc().of(Host.CLIENTS), VIP);
    awaitAnswerOf(holder);
  }

  @AfterEach
  void stopsWatching() {
    if (clients != null) {
      clients.close();
      addressOn.close();
    }
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  private boolean isHealthy() {
    VirtualMachine owner = owner();
    return cluster.isAtRest()
        && !cluster.hasFailures()
        && cluster.isUp(GROUP, owner)
        && nodesWithAddress().equals(owner.name())
        && bed.nodes().stream().allMatch(this::seesGateway);
  }

  private boolean seesGateway(VirtualMachine node) {
    return cluster.beat(node).filter(b -> "1000".equals(b.attributes().get("gateway"))).isPresent();
  }

  private VirtualMachine owner() {
    VirtualMachine first = bed.nodes().getFirst();
    return cluster.servesOn(GROUP, first) ? first : bed.peerOf(first);
  }

  private String nodesWithAddress() {
    return bed.nodes().stream()
        .filter(node -> node.hasAddress(VIP))
        .map(VirtualMachine::name)
        .collect(Collectors.joining(" and "));
  }

  private long epoch() {
    return cluster.record().group(GROUP).epoch();
  }

  /** Returns the events of one kind since the test began. */
  <T extends ClusterEvent> List<T> events(Class<T> kind) {
    return cluster.eventsFrom(firstEntry).stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  void awaitMove() throws Exception {
    bed.await("the move", () -> cluster.servesOn(GROUP, other));
    awaitAnswerOf(other);
  }

  private void awaitAnswerOf(VirtualMachine node) throws Exception {
    bed.await("an answer of " + node.name(), () -> clients.servedBy().contains(node.name()));
  }

  /** Asserts that the group and the address never moved. */
  void assertNotMoved() {
    assertEquals(List.of(holder.name()), addressOn.values(), this::seen);
    assertEquals(epoch, epoch(), this::seen);
    assertEquals(List.of(), events(ClusterEvent.HandoverBegun.class), this::seen);
    assertEquals(List.of(holder.name()), clients.servedBy(), this::seen);
  }

  /**
   * Asserts that the address stayed with its node, and that no failure was counted. The address can
   * return between two samples, so they need not show a gap.
   */
  void assertRestored() {
    assertTrue(List.of(holder.name(), NOBODY).containsAll(addressOn.values()), this::seen);
    assertEquals(epoch, epoch(), this::seen);
    assertEquals(List.of(), events(ClusterEvent.ResourceFailed.class), this::seen);
  }

  /** Asserts that the address moved once, without overlap, and that clients followed. */
  void assertMoved() {
    assertEquals(List.of(holder.name(), NOBODY, other.name()), addressOn.values(), this::seen);
    assertEquals(epoch + 1, epoch(), this::seen);
    assertEquals(List.of(holder.name(), other.name()), clients.servedBy(), this::seen);
    assertEquals(other.host(), bed.vpc().holderOf(VIP).orElseThrow(), this::seen);
  }

  String seen() {
    return "the address was on %s, and clients got answers of %s, after %s"
        .formatted(addressOn.values(), clients.servedBy(), events(ClusterEvent.class));
  }
}
