package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Random specs, all of which {@code handoff validate} would accept. */
final class Specs {

  /** Beat intervals in milliseconds. */
  private static final List<Integer> INTERVALS = List.of(500, 1_000, 2_000, 2_000, 5_000);

  private static final List<Integer> SLOW_INTERVALS = List.of(10_000, 20_000, 30_000, 60_000);

  /**
   * From this interval on, a private IP has no prefix, so the machine's own tools add it. The
   * beacon would check it every 5 s however rare the beats are, which costs five times all other
   * events.
   */
  private static final int SLOW_INTERVAL = 20_000;

  private static final List<Integer> THRESHOLDS = List.of(1, 2, 3, 1_000_000);

  private static final String PING = "ping";
  static final int FIRST_ADDRESS = 11;

  private final SeededRandom random;
  private final Provider provider;
  private final long intervalMillis;
  private final SelfFencing.Action selfFencing;
  private final boolean probing;

  private Specs(SeededRandom random, Provider provider, long intervalMillis) {
    this.random = random;
    this.provider = provider;
    this.intervalMillis = intervalMillis;
    this.probing = random.chance(0.2);
    this.selfFencing =
        random.pick(
            List.of(
                SelfFencing.Action.IGNORE,
                SelfFencing.Action.STOP,
                SelfFencing.Action.STOP,
                SelfFencing.Action.REBOOT));
  }

  /**
   * Returns a spec of a kind of settings.
   *
   * @param linked whether it has a link in any case
   */
  static ClusterSpec draw(
      SettingsKind settings,
      boolean linked,
      String cluster,
      Provider provider,
      SeededRandom random) {
    long intervalMillis =
        switch (settings) {
          case DEFAULTS, FOLLOWS, GROUPS, INIT, SELF_FENCING ->
              BeatSpec.DEFAULT.interval().toMillis();
          case VARIED -> random.pick(INTERVALS);
          case SLOW -> random.pick(SLOW_INTERVALS);
          case CALM -> SLOW_INTERVALS.getLast();
        };
    Specs specs = new Specs(random, provider, intervalMillis);
    return switch (settings) {
      case DEFAULTS, INIT, SELF_FENCING -> {
        ClusterSpec pair = UsualSpecs.pair(settings, cluster, specs, random);
        yield linked || settings == SettingsKind.INIT ? pair.withLink(LinkSpec.DEFAULT) : pair;
      }
      case FOLLOWS -> specs.draw(cluster, EverydaySpec.FOLLOWS, linked);
      case GROUPS -> specs.draw(cluster, EverydaySpec.SIX_GROUPS, linked);
      case VARIED, SLOW, CALM -> linked ? withLink(specs.draw(cluster)) : specs.draw(cluster);
    };
  }

  /** Forbids a node for a group in some varied specs, if that leaves the group a backup. */
  static ClusterSpec withBan(ClusterSpec spec, SettingsKind settings, SeededRandom random) {
    return settings == SettingsKind.VARIED && spec.nodes().size() > 2 && random.chance(0.4)
        ? BanSpelling.draw(random)
            .forbid(spec, random.pick(spec.groups()), List.of(random.pick(spec.nodes())))
        : spec;
  }

  /** Gives some groups an outside check. Init writes one that moves the group. */
  static ClusterSpec withOutsideChecks(
      ClusterSpec spec, SettingsKind settings, SeededRandom random) {
    boolean init = settings == SettingsKind.INIT;
    Duration interval =
        Collections.max(List.of(OutsideCheck.DEFAULT_INTERVAL, spec.beat().interval()));
    return spec.withEachGroup(group -> {
      OutsideCheck.OnFail onFail =
          init || random.chance(0.7) ? OutsideCheck.OnFail.MOVE : OutsideCheck.OnFail.ALERT;
      var check =
          new OutsideCheck(
              Monitor.Check.Tcp.connectOnly("127.0.0.1", 80),
              interval,
              OutsideCheck.DEFAULT_TIMEOUT,
              onFail);
      return canBeChecked(group, spec.beat()) && (init || random.chance(0.5))
          ? group.withOutside(check)
          : group;
    });
  }

  /** Whether the other nodes have an address at which they can ask the group. */
  static boolean canBeChecked(GroupSpec group, BeatSpec beat) {
    return beat.link() != null || group.sharedAddress().isPresent();
  }

  /** Adds the slowest valid link, because each datagram costs time. */
  static ClusterSpec withLink(ClusterSpec spec) {
    BeatSpec beat = spec.beat();
    boolean selfFences = spec.selfFencing().action() != SelfFencing.Action.IGNORE;
    Duration timeout = (selfFences ? spec.selfFencing().after() : beat.timeout()).dividedBy(2);
    return spec.withLink(new LinkSpec(LinkSpec.DEFAULT.port(), timeout.dividedBy(4), timeout));
  }

  /**
   * Turns the nodes into the first members of a pool; sometimes one stays declared. The controller
   * ignores members in a spec, and has to find them.
   */
  static ClusterSpec withPool(ClusterSpec spec, SeededRandom random) {
    PoolSpec pool = new PoolSpec("pool", spec.cluster());
    int declared = spec.nodes().size() > 1 && random.chance(0.25) ? 1 : 0;
    Map<String, NodeSpec> nodes = new LinkedHashMap<>();
    for (NodeSpec node : spec.nodes()) {
      nodes.put(
          node.name(),
          nodes.size() < declared ? node : member(pool, spec.cluster() + "-" + node.name(), node));
    }
    List<Constraint> constraints =
        spec.constraints().stream()
            .map(c ->
                c instanceof Constraint.OnNode on
                    ? prefer(on.group(), Objects.requireNonNull(nodes.get(on.node())), on.score())
                    : c)
            .toList();
    return new ClusterSpec(
        spec.cluster(),
        spec.beat(),
        spec.selfFencing(),
        spec.fence() == Fencing.NONE ? Fencing.NONE : Fencing.TERMINATE,
        spec.limits(),
        spec.symmetric(),
        List.copyOf(nodes.values()),
        spec.groups(),
        constraints,
        spec.probes(),
        spec.options(),
        spec.topic(),
        List.of(pool));
  }

  /** Returns a member in the zone of another node. */
  static NodeSpec member(PoolSpec pool, String name, NodeSpec beside) {
    return pool.createMember("i-" + name, "eni-" + name, zone(beside));
  }

  /** A spec cannot name a member, so it names the member's zone. */
  static Constraint prefer(String group, NodeSpec node, Score score) {
    Rule inZone = new Rule.Compare(PoolSpec.ZONE, Rule.Operator.EQ, zone(node), Rule.Type.STRING);
    return node.isPoolMember()
        ? new Constraint.ByRule(group, inZone, score)
        : new Constraint.OnNode(group, node.name(), score);
  }

  private static String zone(NodeSpec node) {
    return node.attributes().getOrDefault(PoolSpec.ZONE, "");
  }

  private ClusterSpec draw(String cluster, EverydaySpec everyday, boolean linked) {
    ClusterSpec spec = everyday.read(cluster, provider, EverydaySpec.Edition.FIRST);
    return spec.withNodesAndGroups(nodes(cluster, random.pick(List.of(2, 2, 3))), spec.groups())
        .withLink(linked ? LinkSpec.DEFAULT : null);
  }

  private ClusterSpec draw(String cluster) {
    List<NodeSpec> nodes = nodes(cluster, random.pick(List.of(2, 2, 2, 3, 3, 3, 4, 5, 1)));
    List<GroupSpec> groups =
        IntStream.rangeClosed(1, random.pick(List.of(1, 1, 1, 2, 3)))
            .mapToObj(i -> group(cluster, "group" + i, i))
            .toList();
    Duration after = Duration.ofMillis(intervalMillis * random.between(20, 30) / 10);
    Duration timeout = Duration.ofMillis(intervalMillis * random.between(20, 50) / 10);
    SelfFencing rule = new SelfFencing(after, selfFencing);
    return new ClusterSpec(
        cluster,
        BeatSpec.withoutLink(Duration.ofMillis(intervalMillis), timeoutFor(rule, groups, timeout)),
        rule,
        random.chance(0.25) ? Fencing.STOP : Fencing.NONE,
        new Limits(
            (int) random.between(2, 5),
            Duration.ofMinutes(random.between(5, 40)),
            Limits.DEFAULT.failbackDelay()),
        true,
        nodes,
        groups,
        constraints(nodes, groups),
        probing ? List.of(probe(Duration.ofMillis(intervalMillis))) : List.of(),
        random.fork("last node").chance(0.6) ? List.of(ClusterOption.KEEP_TRYING) : List.of(),
        topic(),
        List.of());
  }

  /** Returns the wanted beat timeout, or a longer one if self-fencing needs that. */
  static Duration timeoutFor(SelfFencing selfFencing, List<GroupSpec> groups, Duration wanted) {
    return groups.stream()
        .filter(_ -> selfFencing.action() != SelfFencing.Action.IGNORE)
        .map(group -> selfFencing.maxTimeUntilStopped(group.stopTime()))
        .reduce(wanted, (one, other) -> one.compareTo(other) < 0 ? other : one);
  }

  private String table(String name) {
    return id("rtb-", "routetable", name);
  }

  /** Returns a resource id in the provider's format. */
  private String id(String prefix, String kind, String name) {
    return id(provider, prefix, kind, name);
  }

  static String id(Provider provider, String prefix, String kind, String name) {
    return switch (provider) {
      case AWS -> prefix + name;
      case OCI -> "ocid1." + kind + ".oc1.." + name;
    };
  }

  String topic() {
    return id("arn:aws:sns:eu-central-1:000000000000:", "onstopic", "alerts");
  }

  List<NodeSpec> nodes(String cluster, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> {
          String name = "node-" + (char) ('a' + i);
          return NodeSpec.declared(
              name,
              id("i-", "instance", cluster + "-" + name),
              id("eni-", "vnic", cluster + "-" + name),
              Map.of("zone", i % 2 == 0 ? "a" : "b"));
        })
        .toList();
  }

  private GroupSpec group(String cluster, String name, int number) {
    List<Resource> resources = new ArrayList<>();
    int addresses = random.pick(List.of(1, 1, 1, 2, 3, 0));
    for (int i = 1; i <= addresses; i++) {
      resources.add(address(cluster, name + "-address" + i, number * 10 + i));
    }
    int services = random.pick(List.of(1, 1, 1, 2, 2, 0));
    for (int i = 1; i <= services; i++) {
      resources.add(service(name + "-service" + i));
    }
    if (resources.isEmpty()) {
      resources.add(service(name + "-service1"));
    }
    if (random.chance(0.3)) {
      Collections.reverse(resources);
    }
    Meta meta =
        new Meta(
            (int) random.between(0, 3),
            random.pick(List.of(Score.ZERO, new Score(100), new Score(200), Score.INFINITY)),
            new Score(random.pick(THRESHOLDS)),
            random.chance(0.4) ? Duration.ofSeconds(random.between(30, 900)) : Duration.ZERO);
    Map<String, ResourceOptions> options = Map.of();
    // Only a service that follows another service can be optional.
    if (services > 0 && random.fork(name + " optional").chance(0.4)) {
      Service optional = service(name + "-optional");
      resources.add(optional);
      options =
          Map.of(
              optional.name(),
              new ResourceOptions(
                  meta, GroupSpec.TargetRole.STARTED, /* managed= */ true, /* critical= */ false));
    }
    return new GroupSpec(
        name,
        resources,
        meta,
        GroupSpec.TargetRole.STARTED,
        true,
        random.chance(0.3),
        options,
        null);
  }

  Address address(String cluster, String name, int number) {
    return switch (random.below(4)) {
      case 0 ->
          new Address.Route(
              name,
              "10." + number + ".0.0/16",
              random.chance(0.5)
                  ? List.of(table(cluster + "-1"))
                  : List.of(table(cluster + "-1"), table(cluster + "-2")),
              false,
              random.fork(name + " otherwise").chance(0.5)
                  ? id("nat-", "natgateway", cluster)
                  : null);
      case 1 ->
          Address.PrivateIp.inboundOnly(
              name, subnet(cluster) + number, intervalMillis < SLOW_INTERVAL ? 24 : null);
      default -> {
        // One Elastic IP for each private IP of an interface: the first may have the primary one.
        String privateIp = number == FIRST_ADDRESS ? null : subnet(cluster) + (100 + number);
        String its = cluster + "-" + number;
        yield switch (provider) {
          case AWS -> new Address.ElasticIp(name, "eipalloc-" + its, privateIp, Map.of());
          case OCI ->
              intervalMillis < SLOW_INTERVAL
                  ? new Address.PublicIp(
                      name,
                      "ocid1.publicip.oc1.." + its,
                      subnet(cluster) + (100 + number),
                      24,
                      false)
                  : Address.PrivateIp.inboundOnly(name, subnet(cluster) + number, null);
        };
      }
    };
  }

  /** Each cluster has its own subnet, so that none moves another's addresses. */
  private static String subnet(String cluster) {
    int number = Integer.parseInt(cluster.replaceAll("\\D", ""));
    return "172." + (16 + number / 256) + "." + number % 256 + ".";
  }

  private Service service(String name) {
    long unitMillis = Math.max(intervalMillis, 1_000);
    Service.Runs runs = random.chance(0.2) ? Service.Runs.EVERYWHERE : Service.Runs.ACTIVE;
    boolean supervised = random.chance(0.6);
    Duration every = Duration.ofMillis(unitMillis * random.between(1, 5));
    Monitor monitor =
        new Monitor(
            new Monitor.Check.Own(),
            every,
            Duration.ofMillis(unitMillis * random.between(10, 30) / 10),
            random.chance(0.85)
                ? Monitor.OnFail.RESTART
                : random.pick(List.of(Monitor.OnFail.values())),
            null,
            random.fork(name).chance(0.2) ? new Monitor.Retry(3, Duration.ofSeconds(1)) : null);
    return new Service(
        name,
        supervised
            ? new ServiceType.Supervised(List.of("/usr/bin/" + name), Map.of(), null)
            : unsupervised(name),
        supervised && random.chance(0.3) ? List.of() : List.of(monitor),
        Duration.ofSeconds(random.between(2, 30)),
        Duration.ofSeconds(random.between(1, 8)),
        runs,
        80,
        List.of());
  }

  private ServiceType unsupervised(String name) {
    List<String> script = List.of("/usr/bin/" + name);
    return random.fork(name + "-kind").chance(0.3)
        ? new ServiceType.Command(script, script, script)
        : new ServiceType.Systemd(name);
  }

  static Probe probe(Duration interval) {
    Duration every = Duration.ofMillis(Math.max(interval.toMillis(), 1_000));
    return new Probe.Ping(
        PING,
        List.of("192.168.0.1"),
        1000,
        new Probe.Timing(every.multipliedBy(2), every, every),
        null);
  }

  private List<Constraint> constraints(List<NodeSpec> nodes, List<GroupSpec> groups) {
    List<Constraint> constraints = new ArrayList<>();
    for (GroupSpec group : groups) {
      if (random.chance(0.3)) {
        Score score = random.pick(List.of(new Score(50), new Score(500), new Score(50)));
        constraints.add(new Constraint.OnNode(group.name(), random.pick(nodes).name(), score));
      }
    }
    if (probing) {
      Rule rule =
          new Rule.Any(
              List.of(
                  new Rule.NotDefined(PING),
                  new Rule.Compare(PING, Rule.Operator.LT, "1000", Rule.Type.NUMBER)));
      constraints.add(new Constraint.ByRule(groups.getFirst().name(), rule, Score.MINUS_INFINITY));
    }
    if (groups.size() > 1 && random.chance(0.3)) {
      Score score = random.pick(List.of(new Score(300), new Score(50)));
      constraints.add(
          new Constraint.Colocation(groups.get(1).name(), groups.get(0).name(), score, null));
    }
    constraints.addAll(orders(groups, random.fork("order")));
    return constraints;
  }

  /** Orders some of the groups in a chain, from the first to the last or the other way. */
  private static List<Constraint> orders(List<GroupSpec> groups, SeededRandom random) {
    List<GroupSpec> chain = random.chance(0.5) ? groups : groups.reversed();
    return IntStream.range(1, random.chance(0.3) ? chain.size() : 0)
        .<Constraint>mapToObj(i ->
            new Constraint.Order(
                chain.get(i - 1).name(),
                chain.get(i).name(),
                random.chance(0.6),
                random.chance(0.3) ? false : null))
        .toList();
  }
}
