package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Gives a floating IP to a Redis pair that runs already, by the line of its recipe and the commands
 * that this prints. The files are Debian's, without a password. lb3 has the third Sentinel, and is
 * the client.
 */
@OnDemand
@Requires(Tool.SAM_TRANSLATOR)
final class RunningRedisIT extends ProxyPairCase {

  private static final String FLOATING = "10.251.0.50";
  private static final List<String> NODES = List.of("lb1", "lb2");

  /** The least that makes Debian's Redis a part of a pair whose master is lb2. */
  private static final String CONFIGURE =
      """
      systemctl stop redis-server redis-sentinel
      cd /etc/redis
      sed -i 's/^bind .*/bind 0.0.0.0/; s/^protected-mode yes/protected-mode no/' redis.conf sentinel.conf
      sed -i 's/^sentinel monitor mymaster 127.0.0.1/sentinel monitor mymaster 10.251.0.12/' sentinel.conf
      [ $(hostname) != lb1 ] || echo 'replicaof 10.251.0.12 6379' >>redis.conf
      [ $(hostname) = lb3 ] || systemctl start redis-server
      systemctl start redis-sentinel
      """;

  private static final String SENTINEL_KNOWS_ALL =
      """
      redis-cli -p 26379 info sentinel | grep 'status=ok.*slaves=1,sentinels=3'
      redis-cli -p 26379 sentinel replicas mymaster | grep -A1 master-link-status | grep -x ok
      """;

  private String holder = "lb2";

  @Override
  String morePackages() {
    return "redis-server redis-sentinel";
  }

  @Test
  void fourCommandsGiveItAFloatingIpAndDisturbNothing() throws Exception {
    startThePair();
    List<String> before = processesAndFiles();

    String init =
        Excerpt.RUNNING_REDIS
            .lines()
            .getFirst()
            .replace("node-a,node-b", "lb1,lb2")
            .replace("10.0.1.50", FLOATING);
    List<String> commands = commandsIn(shell.type(init + " --sam"));
    assertEquals(3, commands.size(), commands::toString);
    startTheFunction("samconfig.toml");
    commands.forEach(shell::type);

    awaitWritesAt("lb2");
    assertEquals(before, processesAndFiles());

    machines.get("lb3").sh("redis-cli -e -p 26379 sentinel failover mymaster");
    awaitWritesAt("lb1");
    assertEquals("yes", machines.get("lb3").sh("redis-cli -h " + FLOATING + " get written-at-lb2"));

    // Often only Redis has a password, and its Sentinel has none.
    machines
        .get("lb1")
        .sh("echo other >/etc/redis/password; /usr/lib/handoff-beacon/redis-is-primary");
  }

  private void startThePair() throws Exception {
    machines.launch("lb3", instance("lb3").instanceId());
    for (String name : List.of("lb2", "lb1", "lb3")) {
      machines.get(name).sh(CONFIGURE);
    }
    // Until then each Sentinel rewrites its own file.
    for (String name : machines.names()) {
      VirtualMachine machine = machines.get(name);
      machine.await("a Sentinel that knows all", () -> machine.run(SENTINEL_KNOWS_ALL).code() == 0);
    }
  }

  private List<String> processesAndFiles() throws Exception {
    List<String> found = new ArrayList<>();
    for (String node : NODES) {
      found.add(machines.get(node).show("redis-server redis-sentinel", "MainPID"));
      found.add(machines.get(node).sh("find /etc/redis -type f | sort | xargs md5sum"));
    }
    return found;
  }

  /** Waits until a write to the floating IP reaches a node, and the status finds nothing wrong. */
  private void awaitWritesAt(String node) {
    String write = "timeout 2 redis-cli -h %s set written-at-%s yes".formatted(FLOATING, node);
    await()
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> {
          followTheCloud();
          assertEquals(node, holder, services::functionLog);
          assertEquals("OK", machines.get("lb3").run(write).output().strip());
        });
    await()
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> {
          String status = shell.attempt("handoff status").output();
          assertTrue(status.startsWith("Cluster web: OK"), status);
        });
  }

  /** moto ignores AllowReassignment, so this takes the address from its former holder. */
  private void followTheCloud() {
    List<String> assigned = NODES.stream().filter(this::isAssignedTo).toList();
    if (assigned.size() > 1) {
      ec2.unassignPrivateIpAddresses(
          r -> r.networkInterfaceId(interfaceOf(holder)).privateIpAddresses(FLOATING));
      followTheCloud();
    } else if (!assigned.isEmpty()) {
      holder = assigned.getFirst();
      machines.assign(FLOATING, holder);
    }
  }

  private boolean isAssignedTo(String node) {
    return ec2
        .describeNetworkInterfaces(r -> r.networkInterfaceIds(interfaceOf(node)))
        .networkInterfaces()
        .getFirst()
        .privateIpAddresses()
        .stream()
        .anyMatch(ip -> ip.privateIpAddress().equals(FLOATING));
  }
}
