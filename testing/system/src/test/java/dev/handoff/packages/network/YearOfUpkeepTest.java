package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.Beat;
import dev.handoff.packages.DebianServers;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Two booted machines go through a year's reboots and updates. All servers stay enabled, as their
 * packages leave them. It takes about ten minutes.
 */
@SuppressWarnings("NullAway.Init") // set before the test
@OnDemand
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO})
class YearOfUpkeepTest {

  private static final int REBOOTS = 20;
  private static final String GROUP = "front";
  private static final String REINSTALL =
      "DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get install -y --reinstall ";

  /** Each runs on the backup and then on the owner. */
  private static final List<String> CHORES =
      List.of(
          "timeout 20 docker ps || :",
          "networkctl reconfigure eth0",
          REINSTALL + "'?installed ?name(^libssl3)'; needrestart -l -r a",
          REINSTALL + "libc6; needrestart -l -r a",
          REINSTALL + "mariadb-server",
          REINSTALL + "postgresql-$(ls /etc/postgresql)",
          REINSTALL + "redis-server",
          REINSTALL + "docker.io",
          REINSTALL + "nginx",
          REINSTALL + "haproxy",
          "systemctl daemon-reload",
          "systemctl daemon-reexec",
          "dpkg -i /root/*.deb",
          "systemctl restart handoff-beacon",
          "systemctl kill --kill-who=main --signal=KILL handoff-beacon");

  /** It describes the address to systemd-networkd exactly as the test bed has set it. */
  private static final String SET_UP =
      """
      echo 'server { listen 127.0.0.1:8080; return 200 NAME; }' >/etc/nginx/sites-enabled/default
      printf 'listen web\\n bind :80\\n no log\\n server nginx 127.0.0.1:8080\\n' >>/etc/haproxy/haproxy.cfg
      printf '[Match]\\nName=eth0\\n[Network]\\nGateway=10.0.1.1\\nLinkLocalAddressing=no\\n[Address]\\nAddress=PRIMARY/24\\nBroadcast=no\\n' >/etc/systemd/network/eth0.network
      systemctl enable --now systemd-networkd
      systemctl stop postgresql 'postgresql@*' mariadb redis-server docker nginx haproxy
      """;

  private TestBed bed;
  private StoredCluster cluster;
  private List<String> controlGroups;
  private Clients clients;
  private Sampler<List<String>> doubled;

  @BeforeEach
  void buildsTheCluster() throws Exception {
    bed =
        TestBed.boot(
            List.of(Host.NODE_A, Host.NODE_B_BESIDE_A),
            DebianServers.PACKAGES,
            DebianServers.PREPARE);
    bed.api().setDelays(Delays.SHORT);
    for (VirtualMachine node : bed.nodes()) {
      node.sh(SET_UP.replace("NAME", node.name()).replace("PRIMARY", node.host().primary()));
    }
    String postgresql = "postgresql@" + bed.node(Host.NODE_A).sh("ls /etc/postgresql") + "-main";
    controlGroups =
        Stream.of(
                "system-postgresql.slice/" + postgresql,
                "mariadb",
                "redis-server",
                "docker",
                "nginx",
                "haproxy")
            .map(unit -> unit + ".service")
            .toList();
    bed.deploy(Build.OWN);
    bed.enroll("web", "");
    cluster = bed.stored("web");
    doubled = bed.own(new Sampler<>(this::runningOnBoth));
    bed.apply(Fixtures.read("year.yaml").replace("POSTGRESQL", postgresql));
    clients = bed.own(new Clients(bed.vpc().of(Host.CLIENTS), "10.0.1.100"));
    awaitHealth("the first start");
  }

  @AfterEach
  void removesTheCluster() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  void onlyARebootOfTheOwnerMovesTheGroupAndNothingRunsTwice() throws Exception {
    for (int i = 0; i < REBOOTS; i++) {
      VirtualMachine owner = owner();
      VirtualMachine backup = bed.peerOf(owner);
      if (i < CHORES.size()) {
        String chore = CHORES.get(i);
        withoutFailover("backup: " + chore, () -> backup.sh(chore));
        withoutFailover("owner: " + chore, () -> owner.sh(chore));
      }
      boolean hard = i % 3 == 2;
      String kind = hard ? "hard reboot" : "reboot";
      if (i % 2 == 0) {
        withoutFailover("backup: " + kind, () -> reboot(backup, hard));
      } else {
        advance("owner: " + kind, () -> reboot(owner, hard));
      }
    }
  }

  private interface Event {
    void happen() throws Exception;
  }

  private void reboot(VirtualMachine node, boolean hard) throws Exception {
    if (hard) {
      node.cutPower();
    } else {
      node.goDownForReboot();
    }
    VirtualMachine other = bed.peerOf(node);
    bed.await("the group on " + other.name(), () -> cluster.servesOn(GROUP, other));
    node.boot();
  }

  private void withoutFailover(String what, Event event) throws Exception {
    VirtualMachine owner = owner();
    long epoch = cluster.record().group(GROUP).epoch();
    long began = System.nanoTime();

    advance(what, event);

    assertEquals(
        epoch, cluster.record().group(GROUP).epoch(), () -> what + ": " + cluster.record());
    assertEquals(List.of(owner.name()), clients.servedSince(began), what);
  }

  private void advance(String what, Event event) throws Exception {
    int before = clients.failures().size();
    event.happen();
    awaitHealth(what);
    assertEquals(List.of(List.of()), doubled.values(), what);
    System.out.printf(
        "%5d requests failed, then on %s | %s%n",
        clients.failures().size() - before, owner().name(), what.replace(REINSTALL, "reinstall "));
  }

  /** Waits for new heartbeats first, so that what an event has caused is known. */
  private void awaitHealth(String after) throws Exception {
    for (int i = 0; i < 2; i++) {
      for (VirtualMachine node : bed.nodes()) {
        Optional<Beat> before = cluster.beat(node);
        bed.await("a heartbeat after " + after, () -> !cluster.beat(node).equals(before));
      }
    }
    bed.await("health after " + after, this::isHealthy);
  }

  private boolean isHealthy() {
    return cluster.isAtRest()
        && cluster.isUp(GROUP, owner())
        && controlGroups.stream().allMatch(owner()::isPopulated)
        && !clients.servedSince(System.nanoTime() - Duration.ofMillis(300).toNanos()).isEmpty();
  }

  private VirtualMachine owner() {
    VirtualMachine first = bed.nodes().getFirst();
    return cluster.servesOn(GROUP, first) ? first : bed.peerOf(first);
  }

  private List<String> runningOnBoth() {
    return controlGroups.stream()
        .filter(group -> bed.nodes().stream().allMatch(node -> node.isPopulated(group)))
        .toList();
  }
}
