package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Generates a scenario from a seed. It is short, and measured in beats: what can go wrong depends
 * on how faults fall between beats and the phases of a handover, and not on the hours that pass.
 */
public final class ScenarioGenerator {

  /** For so many beats faults go on. A pool needs minutes to replace a node, and gets more. */
  private static final int BEATS = 300;

  private static final int POOL_BEATS = 500;

  /** The mean distances between two faults, in beats. */
  private static final List<Integer> GAPS = List.of(2, 3, 4, 4, 6, 6, 10, 20);

  /** By then the machines have booted, and the first spec is nearly always in force. */
  private static final Duration FIRST_FAULT = Duration.ofSeconds(45);

  /** The shares of scenarios with a link and with a pool, where the settings leave that open. */
  private static final double LINKED = 0.35;

  private static final double POOLED = 0.2;

  /** The share of pairs without a pool whose faults meet the assumptions of a promise. */
  private static final double MODELLED = 0.35;

  /** The share of the other pairs with a unit in which its starts outlast their timeout. */
  private static final double SLOW_UNITS = 0.1;

  private static final int CROWD = 1_000;

  private final long seed;
  private final Provider provider;
  private final SeededRandom random;

  private ScenarioGenerator(long seed, Provider provider) {
    this.seed = seed;
    this.provider = provider;
    this.random = new SeededRandom(seed).fork("scene");
  }

  /** Returns the scenario of a seed on AWS. */
  public static ChaosScenario draw(long seed) {
    return draw(seed, Provider.AWS);
  }

  /** Returns the scenario of a seed, which has the {@linkplain SettingsKind#of settings} of it. */
  public static ChaosScenario draw(long seed, Provider provider) {
    ScenarioGenerator generator = new ScenarioGenerator(seed, provider);
    SettingsKind settings = SettingsKind.of(seed);
    return settings == SettingsKind.CALM ? generator.calm() : generator.paced(settings);
  }

  /** Returns a scenario on AWS with as many clusters as a company has: {@value #CROWD}. */
  public static ChaosScenario crowd(long seed) {
    ScenarioGenerator generator = new ScenarioGenerator(seed, Provider.AWS);
    return generator.unpaced(CROWD, Duration.ofMinutes(15), Duration.ofSeconds(2));
  }

  /** Like most real clusters. Only here do daily reminders and long backoffs come due. */
  private ChaosScenario calm() {
    return unpaced(
        1,
        random.between(Duration.ofDays(2), Duration.ofDays(8)),
        random.between(Duration.ofMinutes(30), Duration.ofHours(3)));
  }

  private ChaosScenario unpaced(int clusters, Duration length, Duration meanGap) {
    List<ClusterSpec> specs = specs(SettingsKind.CALM, clusters);
    FaultPlan plan = new FaultPlan(specs, provider, random.fork("faults"));
    plan.scatter(FIRST_FAULT, length, meanGap);
    return new ChaosScenario(
        seed, provider, specs, plan.faults(), length.toNanos(), lost(specs), true);
  }

  private ChaosScenario paced(SettingsKind settings) {
    int clusters =
        settings == SettingsKind.VARIED ? random.pick(List.of(1, 1, 1, 1, 1, 1, 2, 3)) : 1;
    List<ClusterSpec> specs = specs(settings, clusters);
    boolean pooled = !specs.getFirst().pools().isEmpty();
    Duration beat =
        specs.stream().map(spec -> spec.beat().interval()).min(Duration::compareTo).orElseThrow();
    FaultPlan plan = new FaultPlan(specs, provider, random.fork("faults"));
    Duration scattered = settings.hasUsualBeats() ? plan.lasting(FIRST_FAULT) : FIRST_FAULT;
    Duration length = scattered.plus(beat.multipliedBy(pooled ? POOL_BEATS : BEATS));
    plan.scatter(scattered, length, beat.multipliedBy(random.pick(GAPS)));
    plan.blockPortAtTimes();
    if (pooled) {
      plan.replaceMembers(scattered, beat.multipliedBy(random.between(20, 150)));
    }
    plan.slowServicesAtTimes(scattered);
    List<Fault> faults = plan.faults();
    ChaosScenario drawn =
        new ChaosScenario(
            seed, provider, specs, faults, length.toNanos(), lost(specs), random.chance(0.6));
    return pooled
        ? drawn
        : ModelFaults.under(model(settings, specs.getFirst()), drawn, random.fork("model"));
  }

  /** The promises are made for the pairs that most people run. */
  private FaultModel model(SettingsKind settings, ClusterSpec spec) {
    if (!settings.isAUsualPair()) {
      return FaultModel.ANYTHING;
    }
    if (!random.chance(MODELLED)) {
      boolean hasUnit =
          spec.groups().getFirst().services().getLast().kind() instanceof ServiceType.Systemd;
      return hasUnit && random.chance(SLOW_UNITS) ? FaultModel.SLOW_UNITS : FaultModel.ANYTHING;
    }
    return settings == SettingsKind.SELF_FENCING && random.chance(0.5)
        ? FaultModel.SELF_FENCING
        : random.pick(
            List.of(
                FaultModel.OWNER_IS_WELL,
                FaultModel.SINGLE_FAULTS,
                FaultModel.NO_TAKEOVER,
                FaultModel.PASSING_FAULTS,
                FaultModel.FAILING_MONITORS));
  }

  private List<ClusterSpec> specs(SettingsKind settings, int clusters) {
    boolean open = settings != SettingsKind.DEFAULTS && settings != SettingsKind.INIT;
    boolean linked = open && clusters < CROWD && random.chance(LINKED);
    boolean pooled = random.chance(POOLED) && provider == Provider.AWS && settings.mayHaveAPool();
    return IntStream.rangeClosed(1, clusters)
        .mapToObj(i -> {
          SeededRandom its = random.fork("spec" + i);
          ClusterSpec plain = Specs.draw(settings, linked, "cluster" + i, provider, its);
          ClusterSpec spec = Specs.withOutsideChecks(plain, settings, its.fork("outside"));
          return pooled
              ? Specs.withPool(spec, its.fork("pool"))
              : Specs.withBan(spec, settings, its.fork("ban"));
        })
        .toList();
  }

  /** Some nodes may stay lost permanently, but never a whole cluster. */
  private Set<String> lost(List<ClusterSpec> specs) {
    Set<String> lost = new TreeSet<>();
    for (ClusterSpec spec : specs) {
      List<NodeSpec> nodes = spec.nodes();
      if (nodes.size() > 1 && random.chance(0.4)) {
        int spared = random.below(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
          if (i != spared && random.chance(0.6)) {
            lost.add(spec.cluster() + "/" + nodes.get(i).name());
          }
        }
      }
    }
    return lost;
  }
}
