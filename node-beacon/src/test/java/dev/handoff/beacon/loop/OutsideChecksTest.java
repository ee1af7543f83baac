package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Orders;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.OutsideCheck;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A standby checks a group as a client would. */
class OutsideChecksTest {

  private static final OutsideCheck CHECK =
      new OutsideCheck(
          new Check.Http("https://shop.example:8443/health?full"),
          OutsideCheck.INTERVAL,
          OutsideCheck.TIMEOUT,
          OutsideCheck.OnFail.ALERT);
  private static final Address SHARED = new Address.PrivateIp("vip", "10.0.0.50", null);
  private static final String SERVICE = Action.RunMonitor.outsideName("front", null);

  private static LoopHarness standby(Address address) {
    GroupSpec group = Plans.group("front", 3, address).withOutside(CHECK);
    LoopHarness world =
        LoopHarness.standby(
            new Plan(
                "1",
                "web",
                "a",
                Plans.BEAT,
                Isolation.IGNORE,
                List.of(group),
                List.of(),
                List.of(),
                List.of(new Plan.Peer("b", "b"))));
    world.service(SERVICE).runs = true;
    world.order(1, Role.STANDBY);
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
    LoopHarness world = standby(SHARED);

    world.run(Duration.ofSeconds(3));

    assertEquals(
        List.of(
            new Check.Http(
                "https://10.0.0.50:8443/health?full", List.of(), null, "shop.example:8443", null)),
        asked(world));
    assertEquals(
        List.of(new OutsideReport("front", null, 1, CHECK.id(), null)), world.lastBeat().outside());
  }

  @Test
  void withoutASharedAddressItAsksThePeerButNeverAName() {
    LoopHarness world = standby(new Address.ElasticIp("eip", "eipalloc-1", null));

    for (String endpoint : List.of("internal.example:7447", "10.0.0.12:7447")) {
      world.order(1, Role.STANDBY);
      Orders given = Objects.requireNonNull(world.orders);
      world.orders =
          Plans.orders(
              given.boot(),
              given.revision(),
              given.planVersion(),
              given.orders(),
              List.of(new LinkPeer("b", "boot", new LinkEndpoint(endpoint, "key"), null)));
      world.run(Duration.ofSeconds(3));
    }

    assertEquals(
        List.of("https://10.0.0.12:8443/health"),
        asked(world).stream().map(Check::target).toList());
  }

  @Test
  void aLastingFailureIsReportedSixTimes() {
    LoopHarness world = standby(SHARED);
    world.service(SERVICE).health = new TaskResult.Failed("refused");

    world.run(Duration.ofMinutes(5));

    assertEquals(
        6, world.beats().stream().flatMap(beat -> beat.outside().stream()).distinct().count());
  }

  @Test
  void theOwnerDoesNotCheckItself() {
    LoopHarness world = standby(SHARED);
    world.run(Duration.ofSeconds(3));

    world.order(2, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));

    assertEquals(List.of(), world.lastBeat().outside());
  }
}
