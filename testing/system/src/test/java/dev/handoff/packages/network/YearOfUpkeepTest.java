package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.Beat;
import dev.handoff.packages.InstalledNode;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Two booted machines and the real controller go through a year's reboots and updates. All servers
 * stay enabled, as their packages leave them. It takes about ten minutes.
 */
@SuppressWarnings("NullAway.Init") // set before the test
@OnDemand
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP})
class YearOfUpkeepTest {

  private static final int REBOOTS = 20;
  private static final Map<String, Integer> MACHINES = Map.of("node-a", 11, "node-b", 12);
  private static final String REINSTALL =
      "DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get install -y --reinstall ";

  /** Each runs on the standby and then on the owner. */
  private static final List<String> CHORES =
      List.of(
          "timeout 20 docker ps || :",
          "networkctl reconfigure data",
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

  private static final String SET_UP =
      """
      echo 'server { listen 127.0.0.1:8080; return 200 NAME; }' >/etc/nginx/sites-enabled/default
      printf 'listen web\\n bind :80\\n no log\\n server nginx 127.0.0.1:8080\\n' >>/etc/haproxy/haproxy.cfg
      printf '[Match]\\nName=data\\n[Network]\\nAddress=10.77.1.NUMBER/24\\nLinkLocalAddressing=no\\n' >/etc/systemd/network/data.network
      systemctl enable --now systemd-networkd
      systemctl stop postgresql 'postgresql@*' mariadb redis-server docker nginx haproxy
      """;

  private final Map<String, InstalledNode> nodes = new TreeMap<>();
  private final Map<String, String> namespaces = new TreeMap<>();
  private final List<String> controlGroups = new ArrayList<>();
  private final Set<String> doubled = ConcurrentHashMap.newKeySet();
  private final AtomicLong samples = new AtomicLong();
  private Namespaces wires;
  private Control control;
  private Clients clients;
  private Thread sampler;

  @BeforeEach
  void buildsTheCluster() throws Exception {
    wires = Namespaces.create();
    for (Map.Entry<String, Integer> machine : MACHINES.entrySet()) {
      String name = machine.getKey();
      String namespace = wires.machine(name, machine.getValue());
      namespaces.put(name, namespace);
      // systemd sets this on a real machine. Here its kernel settings are read-only.
      String promote = "echo 1 >/proc/sys/net/ipv4/conf/all/promote_secondaries";
      Namespaces.ip("netns", "exec", namespace, "sh", "-c", promote);
      List<String> network = List.of("nsenter", "--net=/run/netns/" + namespace);
      nodes.put(name, new InstalledNode("year-" + name, InstalledNode.SERVERS, network));
      node(name).sh(SET_UP.replace("NAME", name).replace("NUMBER", machine.getValue().toString()));
    }
    String postgresql = "postgresql@" + node("node-a").sh("ls /etc/postgresql") + "-main";
    Stream.of(
            "system-postgresql.slice/" + postgresql,
            "mariadb",
            "redis-server",
            "docker",
            "nginx",
            "haproxy")
        .forEach(unit -> controlGroups.add(unit + ".service"));
    String spec = Node.resource("year.yaml").replace("POSTGRESQL", postgresql);
    control = new Control(spec, wires, MACHINES, _ -> Optional.empty());
    control.apply("none");
    control.start();
    for (String name : nodes.keySet()) {
      Map<String, String> store = control.transport(name);
      String identity = "cluster: netns\nnode: %s\nkey: %s".formatted(name, store.get("key"));
      node(name).join(identity, store.getOrDefault("url", ""), store.getOrDefault("token", ""));
    }
    clients = new Clients();
    sampler = Thread.ofPlatform().daemon().start(this::sample);
    awaitHealth("the first start");
  }

  @AfterEach
  void removesTheCluster() throws Exception {
    if (sampler != null) {
      sampler.interrupt();
      clients.close();
    }
    if (control != null) {
      control.close();
    }
    for (InstalledNode node : nodes.values()) {
      node.close();
    }
    if (wires != null) {
      wires.close();
    }
  }

  @Test
  void onlyARebootOfTheOwnerMovesTheGroupAndNothingRunsTwice() throws Exception {
    for (int i = 0; i < REBOOTS; i++) {
      String owner = control.owner();
      String standby = other(owner);
      if (i < CHORES.size()) {
        String chore = CHORES.get(i);
        withoutFailover("standby: " + chore, () -> node(standby).sh(chore));
        withoutFailover("owner: " + chore, () -> node(owner).sh(chore));
      }
      boolean hard = i % 3 == 2;
      String kind = hard ? "hard reboot" : "reboot";
      if (i % 2 == 0) {
        withoutFailover("standby: " + kind, () -> reboot(standby, hard));
      } else {
        advance("owner: " + kind, () -> reboot(owner, hard));
      }
    }
    System.out.println(samples + " samples of " + controlGroups.size() + " services");
  }

  private interface Event {
    void happen() throws Exception;
  }

  private void reboot(String name, boolean hard) throws Exception {
    if (hard) {
      node(name).cutPower();
    } else {
      node(name).shutDown();
    }
    // The namespace outlives the machine, and a real interface would lose its addresses.
    Namespaces.ip("-n", namespaces.getOrDefault(name, ""), "addr", "flush", "dev", "data");
    String other = other(name);
    node(other).await("the group on " + other, () -> control.servesOn(other));
    node(name).boot();
  }

  private void withoutFailover(String what, Event event) throws Exception {
    String owner = control.owner();
    long epoch = control.assignment().epoch();

    List<Clients.Answer> answers = advance(what, event);

    assertEquals(epoch, control.assignment().epoch(), () -> what + ": " + control.record());
    assertEquals(
        List.of(owner), answers.stream().map(Clients.Answer::node).distinct().toList(), what);
  }

  private List<Clients.Answer> advance(String what, Event event) throws Exception {
    long last = System.nanoTime();
    event.happen();
    awaitHealth(what);
    assertEquals(Set.of(), doubled, what);
    List<Clients.Answer> answers = clients.since(last);
    long gap = 0;
    for (Clients.Answer answer : answers) {
      gap = Math.max(gap, answer.asked() - last);
      last = answer.asked();
    }
    System.out.printf(
        "%6d ms without an answer, then on %s | %s%n",
        gap / 1_000_000, control.owner(), what.replace(REINSTALL, "reinstall "));
    return answers;
  }

  /** Waits for new heartbeats first, so that what an event has caused is known. */
  private void awaitHealth(String after) throws Exception {
    for (int i = 0; i < 2; i++) {
      for (String name : nodes.keySet()) {
        Optional<Beat> before = control.beat(name);
        node(name).await("a heartbeat after " + after, () -> !control.beat(name).equals(before));
      }
    }
    nodes
        .getOrDefault(control.owner(), node("node-a"))
        .await("health after " + after, this::isHealthy);
  }

  private boolean isHealthy() {
    return control.isSettled()
        && control.isUp(control.owner())
        && controlGroups.stream().allMatch(node(control.owner())::isPopulated)
        && !clients.since(System.nanoTime() - Duration.ofMillis(300).toNanos()).isEmpty();
  }

  private void sample() {
    while (!Thread.currentThread().isInterrupted()) {
      for (String group : controlGroups) {
        if (nodes.values().stream().allMatch(node -> node.isPopulated(group))) {
          doubled.add(group);
        }
      }
      samples.incrementAndGet();
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }
  }

  private static String other(String name) {
    return name.equals("node-a") ? "node-b" : "node-a";
  }

  private InstalledNode node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }
}
