package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Both nodes of a server that is slow to start keep pausing. The peer link reports each pause as a
 * lost node, but a move costs clients far more than the pause. So a group that has reached {@code
 * limits.max-moves} must wait for its owner, and must still fail over if the owner is dead.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO})
final class RecurringPausesTest {

  private static final String CLUSTER = "slow";
  private static final String GROUP = "web";
  private static final String VIP = "10.0.1.100";
  private static final int MAX_MOVES = 2;
  private static final int PAUSES_OF_EACH_NODE = 4;

  /** Longer than the 2 s after which the peer link gives a node up. */
  private static final Duration PAUSE = Duration.ofSeconds(3);

  private static final Duration BETWEEN_PAUSES = Duration.ofSeconds(6);
  private static final Duration MAX_FAILOVER_TIME = Duration.ofSeconds(45);

  private static final String SPEC =
      """
      cluster: slow
      link: {}
      limits: {max-moves: %d}
      nodes:
        node-a: {instance: i-0aaa, interface: eni-0aaa}
        node-b: {instance: i-0bbb, interface: eni-0bbb}
      self-fencing: {do: ignore}
      groups:
        web:
          resources:
            vip: {type: private-ip, address: %s, prefix: 24}
            server: {type: systemd, unit: slow-server, monitor: {tcp: 80}}
      """
          .formatted(MAX_MOVES, VIP);

  private static final String SLOW_SERVER_UNIT =
      """
      [Service]
      ExecStartPre=sleep 12
      ExecStart=/usr/sbin/nginx -c /srv/web.conf
      """;

  private TestBed bed;
  private StoredCluster cluster;

  @BeforeAll
  void bootsAndPausesTheOwnerUntilTheMoveLimit() throws Exception {
    bed = TestBed.boot(List.of(Host.NODE_A, Host.NODE_B_BESIDE_A), "nginx");
    for (VirtualMachine node : bed.nodes()) {
      node.write("/srv/web.conf", Fixtures.read("nginx.conf"));
      node.write("/etc/systemd/system/slow-server.service", SLOW_SERVER_UNIT);
      node.sh("systemctl disable --now --quiet nginx");
    }
    bed.deploy(Build.OWN);
    bed.enroll(CLUSTER, "");
    cluster = bed.stored(CLUSTER);
    bed.apply(SPEC);
    // On a busy machine, a pause may be over before the controller has seen it.
    for (int pauses = 0; pauses < 5 * MAX_MOVES && countMoves() < MAX_MOVES; pauses++) {
      awaitHealthyCluster();
      pause(findOwner());
    }
    assertEquals(MAX_MOVES, countMoves(), "the pauses must use up the group's moves");
  }

  @BeforeEach
  void awaitHealthyCluster() throws Exception {
    bed.await("a healthy cluster", () -> cluster.isAtRest() && cluster.isUp(GROUP, findOwner()));
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  @Order(1)
  void furtherPausesMoveNothingAndCostClientsOnlyTheirOwnLength() throws Exception {
    VirtualMachine owner = findOwner();
    long firstEntry = cluster.nextEntry();
    try (Clients clients = startClientsOf(owner)) {
      for (int i = 0; i < PAUSES_OF_EACH_NODE; i++) {
        pause(owner);
        pause(bed.peerOf(owner));
      }

      long end = System.nanoTime();
      bed.await("an answer after the last pause", () -> !clients.servedSince(end).isEmpty());
      Duration lost = clients.sumOutages();
      List<ClusterEvent> events = cluster.eventsFrom(firstEntry);
      long moves = events.stream().filter(ClusterEvent.HandoverBegun.class::isInstance).count();
      System.out.printf("the pauses caused %d moves, and cost %d ms%n", moves, lost.toMillis());
      assertEquals(0, moves, events::toString);
      assertTrue(
          lost.compareTo(PAUSE.plusSeconds(1).multipliedBy(PAUSES_OF_EACH_NODE)) <= 0,
          () -> "clients lost " + lost + " after " + events);
    }
  }

  /** Runs last, because it leaves a node without power. */
  @Test
  @Order(2)
  void anOwnerThatDiesAtTheMoveLimitIsStillReplacedWithin45Seconds() throws Exception {
    VirtualMachine owner = findOwner();
    String backup = bed.peerOf(owner).name();
    try (Clients clients = startClientsOf(owner)) {
      owner.cutPower();

      bed.await("an answer of " + backup, () -> clients.servedBy().contains(backup));
      Duration lost = clients.sumOutages();
      System.out.printf("the owner's death cost %d ms%n", lost.toMillis());
      assertTrue(lost.compareTo(MAX_FAILOVER_TIME) <= 0, () -> "clients lost " + lost);
    }
  }

  private static void pause(VirtualMachine node) throws Exception {
    node.pauseServices(PAUSE);
    Thread.sleep(BETWEEN_PAUSES);
  }

  /** Starts clients, and waits for their first answer. The bed closes them if none comes. */
  private Clients startClientsOf(VirtualMachine owner) throws Exception {
    Clients clients = bed.own(new Clients(bed.vpc().of(Host.CLIENTS), VIP));
    bed.await("an answer of " + owner.name(), () -> clients.servedBy().contains(owner.name()));
    return clients;
  }

  private VirtualMachine findOwner() {
    VirtualMachine first = bed.nodes().getFirst();
    return cluster.servesOn(GROUP, first) ? first : bed.peerOf(first);
  }

  private int countMoves() {
    return cluster.record().group(GROUP).moves().size();
  }
}
