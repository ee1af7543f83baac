package dev.handoff.beacon.loop;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Order;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A node that has every metric: a proxy with a peer link, a backup check and an outside check. */
final class CheckedProxy {
  static final MonitorTarget BACKUP_CHECK =
      new MonitorTarget.BackupCheck(Plans.process("proxy", List.of("proxy")));
  static final MonitorTarget OUTSIDE_CHECK = new MonitorTarget.Outside("front", "10.0.0.50", false);

  private CheckedProxy() {}

  /** Returns a backup on which every check has passed. */
  static LoopHarness start(Monitor... monitors) {
    var world = new LoopHarness();
    var beat = new BeatSpec(Plans.BEAT.interval(), Plans.BEAT.timeout(), LinkSpec.DEFAULT);
    world.plan =
        new Plan(
            "1",
            "web",
            "a",
            beat,
            SelfFencing.IGNORE,
            List.of(group(monitors)),
            List.of(),
            List.of(),
            List.of(new Plan.Peer("b", "web/b")),
            List.of(),
            Map.of());
    world.orders =
        Plans.orders(
            LoopHarness.BOOT,
            1,
            "1",
            List.of(Order.forWholeGroup("front", 1, Role.BACKUP, Map.of())),
            List.of(
                new LinkPeer("b", "boot-b", new LinkEndpoint("10.0.0.12:7447", "b"), null, null)));
    world.peers.add(new PeerBeat("web/b", "boot-b", 1));
    world.target(OUTSIDE_CHECK).runs = true;
    world.run(Duration.ofSeconds(1));
    world.feed(new Event.LinkOpened(new LinkEndpoint("10.0.0.11:7447", "a")));
    world.run(Duration.ofSeconds(3));
    return world;
  }

  private static GroupSpec group(Monitor... monitors) {
    Service plain = Plans.process("proxy", List.of("proxy"), monitors);
    var proxy =
        new Service(
            plain.name(),
            plain.kind(),
            plain.monitors(),
            plain.startTimeout(),
            plain.stopTimeout(),
            Service.Runs.EVERYWHERE,
            null,
            List.of("proxy", "-t"));
    var outside =
        new OutsideCheck(
            Monitor.Check.Tcp.connectOnly("10.0.0.50", 80),
            OutsideCheck.DEFAULT_INTERVAL,
            OutsideCheck.DEFAULT_TIMEOUT,
            OutsideCheck.OnFail.ALERT);
    return Plans.group("front", 3, Address.PrivateIp.inboundOnly("vip", "10.0.0.50", null), proxy)
        .withOutside(outside);
  }
}
