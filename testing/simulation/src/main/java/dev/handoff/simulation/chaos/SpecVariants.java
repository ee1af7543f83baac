package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Valid changes of a spec. An operator applies one, and later the original again, so each change is
 * played in both directions.
 */
final class SpecVariants {

  /** The factor by which the slowest variant stretches all times. */
  private static final int SLOWEST = 4;

  private static final String RENAMED = "-renamed";

  private BeatSpec beat;
  private boolean symmetric;
  private SelfFencing selfFencing;
  private final ClusterSpec spec;
  private final List<NodeSpec> nodes;
  private final List<GroupSpec> groups;
  private final List<Constraint> constraints;
  private final List<Probe> probes;

  private SpecVariants(ClusterSpec spec) {
    this.spec = spec;
    beat = spec.beat();
    symmetric = spec.symmetric();
    selfFencing = spec.selfFencing();
    nodes = new ArrayList<>(spec.nodes());
    groups = new ArrayList<>(spec.groups());
    constraints = new ArrayList<>(spec.constraints());
    probes = new ArrayList<>(spec.probes());
  }

  /** Returns the spec with one or two changes. */
  static ClusterSpec draw(ClusterSpec spec, SeededRandom random) {
    SpecVariants variant = new SpecVariants(spec);
    variant.change(random);
    if (random.chance(0.3)) {
      variant.change(random);
    }
    return BanSpelling.withoutOrphanedBans(variant.build());
  }

  /** Returns the spec with new names for the resources of one group, which takes two steps. */
  static ClusterSpec withARename(ClusterSpec spec, SeededRandom random) {
    SpecVariants variant = new SpecVariants(spec);
    int index = random.below(spec.groups().size());
    variant.rename(index, spec.groups().get(index).name(), SpecVariants::renamed);
    return BanSpelling.withoutOrphanedBans(variant.build());
  }

  /** Returns a spec whose times no variant exceeds. */
  static ClusterSpec slowest(ClusterSpec spec) {
    SpecVariants variant = new SpecVariants(spec);
    variant.selfFencing = new SelfFencing(spec.selfFencing().after(), SelfFencing.Action.STOP);
    variant.stretch(SLOWEST, SLOWEST);
    variant.groups.replaceAll(SpecVariants::withSlowStops);
    return Specs.withLink(variant.build());
  }

  private void change(SeededRandom random) {
    int index = random.below(groups.size());
    GroupSpec group = groups.get(index);
    switch (random.below(13)) {
      case 0 -> stretch(SLOWEST, SLOWEST);
      case 1 -> stretch(1, (int) random.between(2, SLOWEST));
      case 2 -> selfFencing = new SelfFencing(selfFencing.after(), otherAction(random));
      case 3 -> beat = otherLink();
      case 4 -> rename(index, group.name() + RENAMED, SpecVariants::renamed);
      case 5 -> rename(index, group.name() + RENAMED, UnaryOperator.identity());
      case 6 -> rename(index, group.name(), SpecVariants::renamed);
      case 7 -> moveLastResource(index, random.below(groups.size()));
      case 8 -> add(index, random);
      case 9 -> groups.set(index, withSlowStops(group));
      case 10 -> changeProbes();
      case 11 -> removeNode(random);
      default -> groups.set(index, with(group, SpecVariants::redefined));
    }
  }

  private void stretch(int intervals, int timeouts) {
    BeatSpec base = spec.beat();
    beat =
        new BeatSpec(
            base.interval().multipliedBy(intervals),
            base.timeout().multipliedBy(timeouts),
            beat.link() == null ? null : Specs.withLink(spec).beat().link());
    selfFencing =
        new SelfFencing(spec.selfFencing().after().multipliedBy(timeouts), selfFencing.action());
    LinkSpec link = beat.link();
    if (link != null) {
      Duration interval = link.interval().multipliedBy(intervals);
      Duration timeout = link.timeout().multipliedBy(intervals);
      beat =
          new BeatSpec(
              beat.interval(), beat.timeout(), new LinkSpec(link.port(), interval, timeout));
    }
  }

  private SelfFencing.Action otherAction(SeededRandom random) {
    List<SelfFencing.Action> others = new ArrayList<>(List.of(SelfFencing.Action.values()));
    others.remove(selfFencing.action());
    return random.pick(others);
  }

  private BeatSpec otherLink() {
    return (beat.link() == null ? Specs.withLink(build()) : build().withLink(null)).beat();
  }

  /** Renames a group. Without its constraints, the group may well start on another node. */
  private void rename(int index, String name, UnaryOperator<Resource> change) {
    GroupSpec old = with(groups.get(index), change);
    groups.set(
        index,
        new GroupSpec(
            name,
            old.resources(),
            old.meta(),
            old.targetRole(),
            true,
            old.overlap(),
            Map.of(),
            null));
    if (!name.equals(old.name())) {
      constraints.clear();
      symmetric = true;
      constraints.add(Specs.prefer(name, nodes.getLast(), new Score(50)));
    }
  }

  private void moveLastResource(int from, int to) {
    List<Resource> left = new ArrayList<>(groups.get(from).resources());
    if (left.size() > 1) {
      Resource last = left.removeLast();
      groups.set(from, groups.get(from).withResources(left));
      if (from != to) {
        append(to, last);
      }
    }
  }

  private void add(int index, SeededRandom random) {
    String name = "added" + groups.stream().mapToInt(group -> group.resources().size()).sum();
    Duration second = Duration.ofSeconds(1);
    append(
        index,
        new Service(
            name,
            new ServiceType.Supervised(List.of("/usr/bin/" + name), Map.of(), null),
            List.of(),
            second.multipliedBy(random.between(2, 30)),
            second,
            Service.Runs.ACTIVE,
            null,
            List.of()));
  }

  private void append(int index, Resource resource) {
    List<Resource> more = new ArrayList<>(groups.get(index).resources());
    more.add(resource);
    groups.set(index, groups.get(index).withResources(more));
  }

  private void changeProbes() {
    if (probes.isEmpty()) {
      probes.add(Specs.probe(beat.interval()));
    } else {
      probes.clear();
      constraints.removeIf(Constraint.ByRule.class::isInstance);
    }
  }

  /** The controller refuses this if the node is an owner, or a reachable holder. */
  private void removeNode(SeededRandom random) {
    if (nodes.size() > 1) {
      String name = nodes.remove(random.below(nodes.size())).name();
      constraints.removeIf(c -> c instanceof Constraint.OnNode on && on.node().equals(name));
    }
  }

  private static Resource renamed(Resource resource) {
    String name = resource.name() + RENAMED;
    return switch (resource) {
      case Service s ->
          new Service(
              name,
              s.kind(),
              s.monitors(),
              s.startTimeout(),
              s.stopTimeout(),
              s.runs(),
              s.port(),
              List.of());
      case Address.PrivateIp ip -> Address.PrivateIp.inboundOnly(name, ip.address(), ip.prefix());
      case Address.ElasticIp ip ->
          new Address.ElasticIp(name, ip.allocation(), ip.privateIp(), ip.privateIps());
      default -> resource;
    };
  }

  /** Gives a process another argument, and takes a route out of all its tables but the first. */
  private static Resource redefined(Resource resource) {
    return switch (resource) {
      case Service s when s.kind() instanceof ServiceType.Supervised process -> {
        ServiceType verbose =
            new ServiceType.Supervised(List.of(process.command().getFirst(), "-v"), Map.of(), null);
        yield new Service(
            s.name(),
            verbose,
            s.monitors(),
            s.startTimeout(),
            s.stopTimeout(),
            s.runs(),
            s.port(),
            List.of());
      }
      case Address.Route route ->
          new Address.Route(
              route.name(),
              route.destination(),
              route.tables().subList(0, 1),
              false,
              route.fallback());
      default -> resource;
    };
  }

  private static GroupSpec withSlowStops(GroupSpec group) {
    Duration slow = Duration.ofSeconds(40);
    return with(
        group,
        resource ->
            resource instanceof Service s
                ? new Service(
                    s.name(),
                    s.kind(),
                    s.monitors(),
                    s.startTimeout(),
                    slow,
                    s.runs(),
                    s.port(),
                    List.of())
                : resource);
  }

  private static GroupSpec with(GroupSpec group, UnaryOperator<Resource> change) {
    return group.withResources(group.resources().stream().map(change).toList());
  }

  /** Lengthens the timeout, if self-fencing would not fit into it. */
  private ClusterSpec build() {
    Duration timeout = Specs.timeoutFor(selfFencing, groups, beat.timeout());
    return new ClusterSpec(
        spec.cluster(),
        new BeatSpec(beat.interval(), timeout, beat.link()),
        selfFencing,
        spec.fence(),
        spec.limits(),
        symmetric,
        nodes,
        groups.stream()
            .map(group -> Specs.canBeChecked(group, beat) ? group : group.withOutside(null))
            .toList(),
        constraints,
        probes,
        spec.options(),
        spec.topic(),
        spec.pools());
  }
}
