package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The packaged beacon beside a company's allow lists, users and network tools. */
class CompanyMachineTest extends SingleNodeCase {

  private static final String OWN = "10.0.1.10";
  private static final String FLOATING = "10.0.1.50";
  private static final String OUTSIDE = "198.51.100.7";
  private static final Address SOURCE = new Address.PrivateIp("vip", FLOATING, 24, true);
  private static final Address PLAIN = Address.PrivateIp.inboundOnly("vip", FLOATING, 24);
  private static final Service SLEEP = Plans.process("app", List.of("/usr/bin/sleep", "1000"));

  /** What nm-cloud-setup 1.52 adds for a second interface. */
  private static final String CLOUD_SETUP =
      """
      ip link add other up type veth peer name other-end; ip link set other-end up
      ip address add 10.0.2.10/24 dev other
      ip route add default via 10.0.2.1 dev other table 30401
      ip rule add priority 30401 from 10.0.2.10 lookup 30401
      ip rule add priority 30350 lookup main suppress_prefixlength 0
      """;

  @BeforeAll
  void boots() throws Exception {
    install("nftables");
    node.sh(
        """
        printf '[Service]\\nExecStart=sleep infinity\\n' >/etc/systemd/system/plain.service
        ip route del default; ip route add default via 10.0.1.1 metric 100
        """);
  }

  @AfterEach
  void restoresTheMachine() throws Exception {
    node.sh(
        """
        systemctl stop handoff-beacon; systemctl stop stranger || :
        for rule in 30350 30351 30401; do ip rule del priority $rule || :; done
        ip link del other || :
        ip route flush table 7 || :
        ip route replace default via 10.0.1.1 metric 100
        : >/etc/resolv.conf
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "nat, /usr/lib/handoff-beacon/nat/flows",
    "nginx, /usr/sbin/nginx",
    "redis, /usr/lib/handoff-beacon/redis-is-primary"
  })
  void aShippedAllowListRefusesOtherArgumentsAndTheServiceGoesOn(String recipe, String program)
      throws Exception {
    // It is never run, so any program will do in place of nginx.
    node.sh("cp /bin/true /usr/sbin/nginx");
    cloud.plan(Plans.of("1", unit("plain")));
    join(Role.ACTIVE, Files.readString(Path.of("../../infra/examples", recipe, "allow.yaml")));
    await(Progress.ACTIVE);
    String before = node.show("plain", "MainPID");

    Monitor check = Plans.monitor(new Monitor.Check.Command(List.of(program, "-v")));
    cloud.plan(Plans.of("2", Plans.service("plain", new ServiceType.Systemd("plain"), check)));
    order(Role.ACTIVE);

    awaitDetail("does not allow [\"" + program + "\", \"-v\"]");
    assertEquals(before, node.show("plain", "MainPID"));
  }

  @ParameterizedTest
  @CsvSource({"app", "renamed"})
  void aServiceIsNotStoppedForACommandLineThatIsNotAllowed(String name) throws Exception {
    cloud.plan(Plans.of("1", SLEEP));
    join(Role.ACTIVE, "allow: {commands: [[/usr/bin/sleep, 1000]]}\n");
    await(Progress.ACTIVE);
    String before = node.sh("pgrep -fx '/usr/bin/sleep 1000'");

    cloud.plan(Plans.of("2", Plans.process(name, List.of("/usr/bin/sleep", "2000"))));
    order(Role.ACTIVE);

    cloud.await(
        "a refusal", beat -> String.valueOf(beat.beacon().planRefusal()).contains("\"2000\"]"));
    assertEquals(before, node.sh("pgrep -fx '/usr/bin/sleep 1000'"));
  }

  @Test
  void aStopLeavesAUsersProcessWithTheSameMarkAlone() throws Exception {
    serve(SLEEP);
    startAStrangerWithTheMarkOf("/usr/bin/sleep 1000");

    order(Role.BACKUP);

    await(Progress.BACKUP);
    assertEquals("active", node.show("stranger", "ActiveState"));
  }

  @Test
  void theKillTimerEndsADaemonOfTheServiceButNoUsersProcess() throws Exception {
    Service forks =
        Plans.process("app", List.of("sh", "-c", "(setsid sleep 1001 &); exec sleep 1002"));
    SelfFencing fences = new SelfFencing(Duration.ofSeconds(5), SelfFencing.Action.STOP);
    BeatSpec beat = BeatSpec.withoutLink(Duration.ofMillis(500), Duration.ofSeconds(20));
    cloud.plan(Plans.of("1", beat, fences, List.of(Plans.group("front", 3, forks))));
    join(Role.ACTIVE);
    await(Progress.ACTIVE);
    await(Progress.ACTIVE);
    startAStrangerWithTheMarkOf("sleep 1002");

    node.sh("systemctl kill --kill-who=main --signal=STOP " + BEACON);

    node.await("the kill", () -> node.run("pgrep -fx 'sleep 100[12]'").code() == 1);
    node.await("the timer's end", () -> node.run("pgrep -f 'handoff-kill-time[r]'").code() == 1);
    assertEquals("active", node.show("stranger", "ActiveState"));
    node.sh("systemctl kill --kill-who=main --signal=CONT " + BEACON + " || :");
  }

  private void startAStrangerWithTheMarkOf(String process) throws Exception {
    node.sh(
        """
        mark=$(awk '/^Max file locks/ { print $4 }' /proc/$(pgrep -fx '%s')/limits)
        systemd-run --unit stranger --uid nobody -p Type=exec -p LimitLOCKS=$mark:infinity sleep 999
        """
            .formatted(process));
  }

  @Test
  void theMetadataServiceCanBeReservedForRoot() throws Exception {
    assertEquals("disabled", node.show("handoff-metadata-for-root", "UnitFileState"));
    node.sh(
        """
        ip address add 169.254.169.254/32 dev lo
        systemd-run --unit stranger systemd-socket-activate -l 169.254.169.254:80 -a true
        """);
    String connect = "bash -c ': </dev/tcp/169.254.169.254/80'";
    String asUser = "setpriv --reuid nobody " + connect;
    node.await("a listener", () -> node.run(asUser).code() == 0);

    node.sh("systemctl start handoff-metadata-for-root");

    assertEquals(List.of(0, 1), List.of(node.run(connect).code(), node.run(asUser).code()));
    node.sh("ip address del 169.254.169.254/32 dev lo");
  }

  @Test
  void aFloatingNameServerIsReported() throws Exception {
    node.write("/etc/resolv.conf", "nameserver " + FLOATING + "\n");

    becomeBackup(PLAIN);

    cloud.await("the name server", beat -> FLOATING.equals(beat.beacon().floatingNameServer()));
  }

  @Test
  void theSourceOutlastsTheRulesOfNmCloudSetup() throws Exception {
    serve(SOURCE);

    node.sh(CLOUD_SETUP);

    node.await("no halves", () -> node.sh("ip route show 0.0.0.0/1").isEmpty());
    awaitWay(OUTSIDE, "src " + FLOATING);
    awaitWay("169.254.169.254", "src " + OWN);
    awaitWay(OUTSIDE + " from 10.0.2.10", "dev other");
  }

  @Test
  void underThoseRulesTheSourceGoesWithTheAddressAlthoughTheBeaconHangs() throws Exception {
    node.sh(CLOUD_SETUP);
    serve(SOURCE);
    awaitWay(OUTSIDE, "src " + FLOATING);

    String way =
        node.sh(
            """
            systemctl kill --kill-who=main --signal=STOP handoff-beacon
            ip address del 10.0.1.50/24 dev eth0
            ip route get 198.51.100.7
            systemctl kill --kill-who=main --signal=CONT handoff-beacon
            """);

    assertTrue(way.contains("src " + OWN), way);
  }

  @Test
  void theRulesOfWgQuickKeepAllTrafficInTheirTunnel() throws Exception {
    node.write("/etc/resolv.conf", "nameserver 198.51.100.53\n");
    serve(SOURCE);

    node.sh(
        """
        ip link add other up type veth peer name other-end; ip link set other-end up
        ip route add default dev other table 7
        ip rule add priority 30351 not fwmark 7 lookup 7
        ip rule add priority 30350 lookup main suppress_prefixlength 0
        """);

    awaitWay(OUTSIDE, "dev other");
    awaitWay("198.51.100.53", "dev other");
  }

  @Test
  void aSourceThatAnotherTableOverridesIsAWarning() throws Exception {
    serve(SOURCE);

    node.sh("ip route add default via 10.0.1.1 table 7; ip rule add priority 30351 lookup 7");

    awaitDetail("'source: true' has no effect: connections leave from " + OWN);
    assertEquals(0, failures());
  }

  @Test
  void theRoutesOfTheSourceKeepAllMetrics() throws Exception {
    String metrics = "mtu lock 1400 advmss 1300 initcwnd 20";
    node.sh("ip route replace default via 10.0.1.1 metric 100 " + metrics);

    serve(SOURCE);

    String half = node.sh("ip route show 0.0.0.0/1");
    assertTrue(half.endsWith(metrics), half);
  }

  private void awaitWay(String destination, String part) throws Exception {
    node.await(
        destination + " with " + part,
        () -> node.sh("ip route get " + destination).contains(part + " "));
  }

  @Test
  void anIpv6AddressThatIsFoundGetsItsLabel() throws Exception {
    node.sh("ip address add fd00::10/64 dev eth0 nodad; ip address add fd00::50/64 dev eth0 nodad");
    awaitWay("fd00::1", "src fd00::50");

    serve(Address.PrivateIp.inboundOnly("vip", "fd00::50", 64));

    awaitWay("fd00::1", "src fd00::10");
  }

  @Test
  void aCopyOnAnInterfaceThatIsDownIsNeitherAdoptedNorRemoved() throws Exception {
    node.sh(
        "ip link add other type veth peer name other-end; ip address add 10.0.1.50/32 dev other");

    serve(PLAIN);
    assertTrue(hasTheAddress("eth0"));
    order(Role.BACKUP);
    Beat beat = await(Progress.BACKUP);

    assertFalse(hasTheAddress("eth0"));
    assertTrue(hasTheAddress("other"));
    assertEquals(0, failures(), beat::toString);
  }

  @Test
  void theChosenInterfaceGoingDownIsStillAFailure() throws Exception {
    node.sh(CLOUD_SETUP);
    serve(Address.PrivateIp.inboundOnly("vip", "10.0.2.50", 24));

    node.sh("ip link set other down");

    awaitDetail("other is down");
  }

  private boolean hasTheAddress(String nic) throws Exception {
    return !node.sh("ip address show dev " + nic + " to " + FLOATING).isEmpty();
  }
}
