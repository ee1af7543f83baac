package dev.handoff.beacon;

import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.Allowed.Names;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Plans for node {@code a} of cluster {@code web}. */
public final class Plans {

  public static final BeatSpec BEAT =
      BeatSpec.withoutLink(Duration.ofSeconds(1), Duration.ofSeconds(4));

  /** The settings of a machine that runs whatever a plan names. */
  public static final Allowed ALLOW_ALL =
      new Allowed(
          Names.ANY,
          Set.of(),
          Names.ANY,
          Names.ANY,
          Names.ANY,
          Names.ANY,
          Allowed.NOTHING.agentRoot());

  private Plans() {}

  public static Plan of(String version, Resource... resources) {
    return of(version, 3, resources);
  }

  public static Plan of(String version, int threshold, Resource... resources) {
    return of(version, BEAT, SelfFencing.IGNORE, List.of(group("front", threshold, resources)));
  }

  public static Plan of(
      String version, BeatSpec beat, SelfFencing selfFencing, List<GroupSpec> groups) {
    return new Plan(
        version,
        "web",
        "a",
        beat,
        selfFencing,
        groups,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Map.of());
  }

  /** Orders of cluster {@code web} without the peer link. */
  public static Orders orders(String boot, long revision, String planVersion, List<Order> orders) {
    return orders(boot, revision, planVersion, orders, null);
  }

  /** Orders of cluster {@code web}, whose controller has no unfinished work. */
  public static Orders orders(
      String boot,
      long revision,
      String planVersion,
      List<Order> orders,
      @Nullable List<LinkPeer> peers) {
    return new Orders("web", "", revision, boot, planVersion, orders, peers, false);
  }

  /** Pings, and runs nothing. */
  public static Plan probing(Probe.Timing timing, String... names) {
    List<Probe> probes =
        Arrays.stream(names)
            .<Probe>map(name -> new Probe.Ping(name, List.of("gateway"), 1000, timing, null))
            .toList();
    return new Plan(
        "1",
        "web",
        "a",
        BEAT,
        SelfFencing.IGNORE,
        List.of(),
        probes,
        List.of(),
        List.of(),
        List.of(),
        Map.of());
  }

  public static GroupSpec group(String name, int threshold, Resource... resources) {
    Meta meta = new Meta(0, Score.ZERO, Score.of(threshold), Duration.ZERO);
    return new GroupSpec(
        name, List.of(resources), meta, GroupSpec.TargetRole.STARTED, true, false, Map.of(), null);
  }

  public static Service process(String name, List<String> command, Monitor... monitors) {
    return service(name, new ServiceType.Supervised(command, Map.of(), null), monitors);
  }

  public static Service service(String name, ServiceType kind, Monitor... monitors) {
    return new Service(
        name,
        kind,
        List.of(monitors),
        Duration.ofSeconds(10),
        Duration.ofSeconds(3),
        Service.Runs.ACTIVE,
        null,
        List.of());
  }

  public static Service everywhere(Service s) {
    return new Service(
        s.name(),
        s.kind(),
        s.monitors(),
        s.startTimeout(),
        s.stopTimeout(),
        Service.Runs.EVERYWHERE,
        s.port(),
        List.of());
  }

  public static Monitor monitor(Monitor.Check check) {
    return Monitor.immediate(
        check, Duration.ofSeconds(1), Duration.ofMillis(800), Monitor.OnFail.RESTART);
  }

  public static Monitor http() {
    return http(Monitor.OnFail.RESTART);
  }

  public static Monitor http(Monitor.OnFail onFail) {
    return Monitor.immediate(
        Monitor.Check.Http.ofUrl("http://127.0.0.1/"),
        Duration.ofSeconds(5),
        Duration.ofSeconds(2),
        onFail);
  }

  /** A plan of one group, in which one resource has options of its own. */
  public static Plan of(
      String version, String resource, UnaryOperator<ResourceOptions> own, Resource... resources) {
    GroupSpec group = with(group("front", 3, resources), resource, own);
    return of(version, BEAT, SelfFencing.IGNORE, List.of(group));
  }

  /** The group, in which one resource has options of its own. */
  public static GroupSpec with(
      GroupSpec group, String resource, UnaryOperator<ResourceOptions> own) {
    return new GroupSpec(
        group.name(),
        group.resources(),
        group.meta(),
        group.targetRole(),
        group.managed(),
        group.overlap(),
        Map.of(resource, own.apply(group.options(resource))),
        null);
  }

  /** A migration-threshold of a resource's own. */
  public static UnaryOperator<ResourceOptions> threshold(int threshold) {
    return o ->
        new ResourceOptions(
            new Meta(0, Score.ZERO, Score.of(threshold), o.meta().failureTimeout()),
            o.targetRole(),
            o.managed(),
            o.critical());
  }

  /** The resource is only watched. */
  public static ResourceOptions watched(ResourceOptions o) {
    return new ResourceOptions(o.meta(), o.targetRole(), false, o.critical());
  }
}
