package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Orders;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A backup checks a group as a client would. */
class OutsideChecksTest {

  private static final OutsideCheck CHECK =
      new OutsideCheck(
          Check.Http.ofUrl("https://shop.example:8443/health?full"),
          OutsideCheck.DEFAULT_INTERVAL,
          OutsideCheck.DEFAULT_TIMEOUT,
          OutsideCheck.OnFail.ALERT);
  private static final Address SHARED = Address.PrivateIp.inboundOnly("vip", "10.0.0.50", null);
  private static final MonitorTarget OWNER = new MonitorTarget.Outside("front", "10.0.0.50", false);
  private static final MonitorTarget BACKUP = new MonitorTarget.Outside("front", "b", true);
  private static final Service PROXY = Plans.process("proxy", List.of("proxy"));

  private static LoopHarness backup(Address address) {
    GroupSpec group = Plans.group("front", 3, address).withOutside(CHECK);
    LoopHarness world =
        LoopHarness.backup(
            new Plan(
                "1",
                "web",
                "a",
                Plans.BEAT,
                SelfFencing.IGNORE,
                List.of(group),
                List.of(),
                List.of(),
                List.of(new Plan.Peer("b", "b")),
                List.of(),
                Map.of()));
    world.target(OWNER).runs = true;
    world.order(1, Role.BACKUP);
    return world;
  }

  private static List<Check> asked(LoopHarness world) {
    return world.actions(Action.RunMonitor.class).stream()
        .map(run -> run.monitor().check())
        .distinct()
        .toList();
  }

  @Test
  void asksTheSharedAddressUnderTheNameInTheUrl() {
    LoopHarness world = backup(SHARED);

    world.run(Duration.ofSeconds(3));

    assertEquals(
        List.of(
            new Check.Http(
                "https://10.0.0.50:8443/health?full", List.of(), null, "shop.example:8443", null)),
        asked(world));
    assertEquals(
        List.of(new OutsideReport("front", null, 1, OutsideReport.idOf(CHECK), null, null)),
        world.lastBeat().outside());
  }

  @Test
  void withoutASharedAddressItAsksThePeerButNeverAName() {
    LoopHarness world = backup(new Address.ElasticIp("eip", "eipalloc-1", null, Map.of()));

    for (String endpoint : List.of("internal.example:7447", "10.0.0.12:7447")) {
      world.order(1, Role.BACKUP);
      Orders given = Objects.requireNonNull(world.orders);
      world.orders =
          Plans.orders(
              given.boot(),
              given.revision(),
              given.planVersion(),
              given.orders(),
              List.of(new LinkPeer("b", "boot", new LinkEndpoint(endpoint, "key"), null, null)));
      world.run(Duration.ofSeconds(3));
    }

    assertEquals(
        List.of("https://10.0.0.12:8443/health"),
        asked(world).stream().map(Check::target).toList());
  }

  @Test
  void aLastingFailureIsReportedSixTimes() {
    LoopHarness world = backup(SHARED);
    world.target(OWNER).health = TaskResult.Failed.of("refused");

    world.run(Duration.ofMinutes(5));

    assertEquals(
        6, world.beats().stream().flatMap(beat -> beat.outside().stream()).distinct().count());
  }

  @Test
  void theOwnerDoesNotCheckItself() {
    LoopHarness world = backup(SHARED);
    world.run(Duration.ofSeconds(3));

    world.order(2, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));

    assertEquals(List.of(), world.lastBeat().outside());
  }

  /** Returns the owner of a group with the link, whose only other node is b. */
  private static LoopHarness owner(Service service) {
    GroupSpec group = Plans.group("front", 3, SHARED, service).withOutside(CHECK);
    LoopHarness world =
        LoopHarness.backup(
            Plans.of(
                "1",
                new BeatSpec(Plans.BEAT.interval(), Plans.BEAT.timeout(), LinkSpec.DEFAULT),
                SelfFencing.IGNORE,
                List.of(group)));
    world.target(BACKUP).runs = true;
    world.order(1, Role.ACTIVE);
    learnsOf(world, "first");
    return world;
  }

  @Test
  void theOwnerReportsARestartOfItsProgramUntilTheStartTimeout() {
    LoopHarness world = owner(PROXY);
    world.run(PROXY.startTimeout().plusSeconds(2));
    assertEquals(Map.of(), world.lastBeat().beacon().upFor());

    world.feed(new Event.Restarted(world.service("proxy").instance));
    world.run(Duration.ofSeconds(2));

    assertEquals(Set.of("proxy"), world.lastBeat().beacon().upFor().keySet());
  }

  private static void learnsOf(LoopHarness world, String boot) {
    Orders given = Objects.requireNonNull(world.orders);
    var backup = new LinkPeer("b", boot, new LinkEndpoint("10.0.0.12:7447", "key"), null, null);
    world.orders =
        Plans.orders(
            given.boot(),
            given.revision() + 1,
            given.planVersion(),
            given.orders(),
            List.of(backup));
    world.run(Duration.ofSeconds(3));
  }

  @Test
  void theOwnerOfAProxyAsksTheBackupAtItsOwnAddress() {
    LoopHarness world = owner(Plans.everywhere(PROXY));

    assertEquals(
        List.of("https://10.0.0.12:8443/health"),
        asked(world).stream().map(Check::target).toList());
    assertEquals(
        List.of(
            new OutsideReport(
                "front",
                "b",
                1,
                OutsideReport.idOf(CHECK),
                OutsideReport.shortBootId("first"),
                null)),
        world.lastBeat().outside());
  }

  @Test
  void failuresAreCountedByGroupAndSharedAddress() {
    LoopHarness world = backup(SHARED);
    world.target(OWNER).health = TaskResult.Failed.of("refused");

    world.run(Duration.ofSeconds(5));

    String labels = "{group=\"front\",target=\"10.0.0.50\",result=\"failed\"}";
    assertEquals(3, world.metrics().value("handoff_outside_check_runs_total" + labels));
  }

  @Test
  void checksOfABackupAreCountedByItsName() {
    LoopHarness world = owner(Plans.everywhere(PROXY));

    String labels = "{group=\"front\",target=\"b\",result=\"ok\"}";
    assertEquals(1, world.metrics().value("handoff_outside_check_runs_total" + labels));
  }

  @Test
  void aBackupWhoseServiceIsStoppedIsNotAsked() {
    assertEquals(List.of(), asked(owner(PROXY)));
  }

  @Test
  void aPassDoesNotCarryOverToTheBackupsNextBoot() {
    LoopHarness world = owner(Plans.everywhere(PROXY));
    world.target(BACKUP).health = TaskResult.Failed.of("refused");

    learnsOf(world, "second");
    world.run(Duration.ofMinutes(5));

    assertEquals(
        List.of(false),
        world.beats().stream()
            .flatMap(beat -> beat.outside().stream())
            .filter(report -> OutsideReport.shortBootId("second").equals(report.boot()))
            .distinct()
            .map(OutsideReport::passes)
            .toList());
  }
}
