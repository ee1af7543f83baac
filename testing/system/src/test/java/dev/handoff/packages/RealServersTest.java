package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testing.OnDemand;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The beacon with Debian's servers, agents and needrestart. It takes minutes and 2 GB of disk. */
@OnDemand
class RealServersTest extends SingleNodeCase {

  private static final Service NGINX = agent("nginx", Map.of());
  private static final Service CONTAINER =
      agent(
          "docker",
          Map.of(
              "image",
              "box:1",
              "run_opts",
              "--network=host --stop-signal=KILL",
              "run_cmd",
              "/busybox sleep 9999"));

  @BeforeAll
  void boots() throws Exception {
    install(DebianServers.PACKAGES);
    node.sh("systemctl disable --now nginx redis-server haproxy postgresql");
    node.sh("tar -C /usr/bin -c busybox | docker import - box:1");
  }

  /** A service that runs this script some seconds after it was asked to stop. */
  private static Service onStop(String script) {
    String program = "trap 'sleep 3; %s; exit' TERM; while :; do sleep 1; done".formatted(script);
    return service("app", new ServiceType.Supervised(List.of("sh", "-c", program), Map.of(), null));
  }

  @Test
  void needrestartAfterALibraryUpdateStopsNothing() throws Exception {
    serve(NGINX);
    String nginx = node.sh("cat /run/nginx.pid");
    String beacon = node.show(BEACON, "MainPID");

    node.sh("dpkg -i /var/cache/apt/archives/libssl3*.deb; needrestart -l -r a");

    await(Progress.ACTIVE);
    assertNotEquals(beacon, node.show(BEACON, "MainPID"));
    assertFalse(hasLeft());
    assertEquals(nginx, node.sh("cat /run/nginx.pid"));
  }

  @Test
  void anEnabledDatabaseDoesNotStartWhenABackupBoots() throws Exception {
    becomeBackup(unit("mariadb"));

    reboot();

    await(Progress.BACKUP);
    assertFalse(node.isPopulated("mariadb.service"));
    assertEquals("0", node.show("mariadb", "ExecMainPID"));
  }

  @Test
  void dockerPsWorksOnTheOwnerOnly() throws Exception {
    becomeBackup(unit("docker"));

    node.sh("timeout 20 docker ps || :");

    assertFalse(node.isPopulated("docker.service"));
    order(Role.ACTIVE);
    await(Progress.ACTIVE);
    node.sh("docker ps");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ExecStart=/bin/sleep 999",
        "Type=forking\nGuessMainPID=no\nExecStart=/bin/sh -c 'sleep 999 &'"
      })
  void aDeadUnitIsRestartedAlthoughItsMonitorPasses(String settings) throws Exception {
    node.write("/etc/systemd/system/worker.service", "[Service]\n" + settings + "\n");
    node.sh("systemctl daemon-reload");
    Monitor passes = Plans.monitor(new Monitor.Check.Processes("systemd", 1));
    serve(Plans.service("worker", new ServiceType.Systemd("worker"), passes));

    node.sh("systemctl kill --signal=KILL worker");

    cloud.await("a failure", _ -> failures() == 1);
    await(Progress.ACTIVE);
    assertTrue(node.isPopulated("worker.service"));
  }

  @Test
  void aSocketDoesNotHideCrashes() throws Exception {
    node.sh("systemctl stop mariadb; systemctl start mariadb.socket");
    serve(unit("mariadb"));
    node.sh("systemd-run -u client sh -c 'while :; do mariadb-admin ping; sleep 0.02; done'");
    try {
      for (int i = 0; i < 3; i++) {
        crash("mariadb");
      }

      assertEquals(3, failures());
    } finally {
      node.sh("systemctl stop client mariadb.socket");
    }
  }

  @Test
  void aStartBySocketThatAnUpgradeInterruptsIsNoCrash() throws Exception {
    String slow = "/etc/systemd/system/mariadb.service.d/slow.conf";
    node.sh("systemctl stop mariadb; systemctl start mariadb.socket");
    serve(unit("mariadb"));
    node.write(
        slow,
        """
        [Service]
        ExecStartPre=/bin/sleep 15
        ExecStopPost=+/bin/sh -c 'echo $$SERVICE_RESULT >>/run/results'
        """);
    node.sh("systemctl daemon-reload");
    node.sh("systemd-run -u client sh -c 'while :; do mariadb-admin ping; sleep 0.02; done'");
    try {
      node.sh("DEBIAN_FRONTEND=noninteractive dpkg -i /var/cache/apt/archives/mariadb-server_*");

      await(Progress.ACTIVE);
      await(Progress.ACTIVE);
      assertTrue(node.sh("cat /run/results").contains("signal"), "no start was interrupted");
      assertEquals(0, failures());
    } finally {
      node.sh("systemctl stop client mariadb.socket; rm " + slow + "; systemctl daemon-reload");
    }
  }

  @Test
  void aNetworkMountOutlastsItsUserInAShutdown() throws Exception {
    Map<String, String> mount =
        Map.of("device", "tmpfs", "directory", "/srv", "fstype", "tmpfs", "options", "_netdev");
    serve(agent("Filesystem", mount), onStop("mountpoint /srv >/root/mount"));

    Beat last = reboot();

    assertEquals("/srv is a mountpoint", node.sh("cat /root/mount"));
    assertLeftCleanly(last);
  }

  @Test
  void dockerOutlastsAContainerInAShutdown() throws Exception {
    node.sh("systemctl start docker");
    serve(CONTAINER, onStop("timeout 5 docker ps --format {{.Names}} >/root/containers"));

    Beat last = reboot();

    assertEquals("agent", node.sh("cat /root/containers"));
    assertLeftCleanly(last);
  }

  @Test
  void aServerInALoginSessionOutlastsItsUserInAShutdown() throws Exception {
    serve(agent("redis", Map.of()), onStop("redis-cli ping >/root/redis"));
    String group = node.sh("cat /proc/$(pgrep -x redis-server)/cgroup");

    Beat last = reboot();

    assertTrue(group.contains("/session-"), group);
    assertEquals("PONG", node.sh("cat /root/redis"));
    assertLeftCleanly(last);
  }

  @Test
  void warnsOfAUnitWithoutAProcess() throws Exception {
    serve(unit("postgresql"));

    awaitDetail("unit has no process");
    assertCheckPrints("or name postgresql@");
  }

  @Test
  void startsAnAgentWhoseFirstAnswerTakesTwelveSeconds() throws Exception {
    begin(
        Role.ACTIVE, agent("Delay", Map.of("mondelay", "12", "startdelay", "0", "stopdelay", "0")));

    cloud.await(
        "the start",
        beat ->
            beat.resources().stream().anyMatch(r -> r.state() == ResourceReport.State.STARTING));
    await(Progress.ACTIVE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsTheMistakeInAConfiguration(boolean byAgent) throws Exception {
    becomeBackup(byAgent ? NGINX : unit("nginx"));
    node.write("/etc/nginx/sites-enabled/bad", "bogus on;\n");
    try {
      order(Role.ACTIVE);

      awaitDetail("unknown directive \"bogus\" in /etc/nginx/sites-enabled/bad:1");
    } finally {
      node.sh("rm /etc/nginx/sites-enabled/bad");
    }
  }

  @Test
  void reportsThatDockerIsDown() throws Exception {
    node.sh("systemctl stop docker.socket docker");
    try {
      begin(Role.BACKUP, CONTAINER);
      cloud.await("the plan", beat -> !beat.resources().isEmpty());

      assertCheckPrints("): Docker service is");
    } finally {
      node.sh("systemctl start docker");
    }
  }

  @Test
  void anAddressReturnsUncountedAfterTheInterfaceHadNoLease() throws Exception {
    String lease = "ip addr add 10.9.0.2/24 dev lan";
    node.sh("ip link add lan type veth peer far; ip link set far up; ip link set lan up; " + lease);
    serve(Address.PrivateIp.inboundOnly("vip", "10.9.0.100", 24));

    node.sh("ip -4 addr flush dev lan; sleep 2; " + lease);

    // The group counts as active while its address is put back, so no heartbeat says when that is.
    node.sh("timeout 5 sh -c 'until ip addr show lan | grep 10.9.0.100; do sleep 0.1; done'");
    await(Progress.ACTIVE);
    assertEquals(0, failures());
  }

  @Test
  void anAgentWithoutItsProgramGivesTheGroupUp() throws Exception {
    node.sh("mv /usr/sbin/modprobe /root");
    try {
      begin(
          Role.ACTIVE,
          agent("Filesystem", Map.of("device", "tmpfs", "directory", "/srv", "fstype", "tmpfs")));

      await(Progress.FAILED);
    } finally {
      node.sh("mv /root/modprobe /usr/sbin");
    }
  }

  @Test
  void countsACrashOfHaproxy() throws Exception {
    serve(unit("haproxy"));

    crash("haproxy");

    assertEquals(1, failures());
  }

  @Test
  void checkFindsProblemsBeforeFirstFailover() throws Exception {
    Service apache = service("www", new ServiceType.Ocf("heartbeat:apache", Map.of()));
    Service missing = service("none", new ServiceType.Ocf("heartbeat:nosuch", Map.of()));
    begin(
        Role.BACKUP,
        unit("docker"),
        unit("nosuch"),
        agent("Filesystem", Map.of("devise", "x")),
        apache,
        missing);
    cloud.await("the plan", beat -> !beat.resources().isEmpty());

    assertCheckPrints(
        "docker.socket can start it",
        "systemctl disable docker",
        "unit is not-found",
        "requires 'device'",
        "no parameter 'devise'",
        "validate-all: heartbeat:apache",
        "there is no agent");
  }
}
