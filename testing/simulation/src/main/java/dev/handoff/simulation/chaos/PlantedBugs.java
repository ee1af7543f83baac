package dev.handoff.simulation.chaos;

import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.Notifier;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.Stamp;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Breaks ports on purpose. Each simulation has its own instance. */
final class PlantedBugs {

  private final Set<PlantedBug> bugs;
  private final Map<String, String> lastTargets = new HashMap<>();
  private long reads;

  PlantedBugs(Set<PlantedBug> bugs) {
    this.bugs = bugs;
  }

  private boolean has(PlantedBug bug) {
    return bugs.contains(bug);
  }

  Ports tamper(Ports ports) {
    return bugs.isEmpty()
        ? ports
        : new Ports(
            ports.store(),
            has(PlantedBug.FORGETS_ACKS) || has(PlantedBug.DEAD_LOOK_ALIVE)
                ? new LyingChannel(ports.channel())
                : ports.channel(),
            has(PlantedBug.SKIPS_VERIFY)
                ? new TrustingAddresses(ports.addresses())
                : ports.addresses(),
            ports.journal(),
            has(PlantedBug.MUTE_NOTIFIER) ? new MuteNotifier() : ports.notifier(),
            ports.fence(),
            ports.time(),
            ports.pools());
  }

  private static final class MuteNotifier implements Notifier {
    @Override
    public Delivery send(String topic, Alert alert) {
      return new Delivery.Delivered();
    }
  }

  private final class TrustingAddresses implements Addresses {

    private final Addresses real;

    TrustingAddresses(Addresses real) {
      this.real = real;
    }

    @Override
    public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
      List<Located> located = new ArrayList<>();
      for (Located actual : real.locate(spec, addresses)) {
        String lastTarget = lastTargets.get(spec.cluster() + actual.address().name());
        located.add(
            lastTarget == null
                ? actual
                : Located.withoutPublicIp(actual.address(), new Place.AtNode(lastTarget)));
      }
      return located;
    }

    @Override
    public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
      moves.forEach(
          move -> lastTargets.put(spec.cluster() + move.address().name(), move.to().name()));
      return real.move(spec, moves, current);
    }

    @Override
    public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
      addresses.forEach(address -> lastTargets.remove(spec.cluster() + address.name()));
      return real.release(spec, addresses, current);
    }

    @Override
    public List<Moved> fallBack(
        ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
      routes.forEach(route -> lastTargets.remove(spec.cluster() + route.name()));
      return real.fallBack(spec, routes, current);
    }

    @Override
    public Duration lateBound() {
      return real.lateBound();
    }
  }

  private final class LyingChannel implements NodeChannel {

    private final NodeChannel real;

    LyingChannel(NodeChannel real) {
      this.real = real;
    }

    @Override
    public Map<String, NodeReading> read(ClusterSpec spec) {
      Map<String, NodeReading> falsified = new LinkedHashMap<>();
      real.read(spec)
          .forEach((node, reading) ->
              falsified.put(
                  node,
                  reading instanceof NodeReading.Heard heard
                      ? new NodeReading.Heard(falsify(heard), heard.orders())
                      : reading));
      return falsified;
    }

    private Beat falsify(NodeReading.Heard heard) {
      Beat beat = heard.beat();
      return has(PlantedBug.DEAD_LOOK_ALIVE)
          ? with(beat, beat.sequence() + ++reads, beat.groups(), beat.resources())
          : obedient(beat, heard.orders());
    }

    @Override
    public Sent send(ClusterSpec spec, NodeSpec node, Orders orders, @Nullable Stamp seen) {
      return real.send(spec, node, orders, seen);
    }

    @Override
    public Sent publish(ClusterSpec spec, NodeSpec node, Plan plan) {
      return real.publish(spec, node, plan);
    }

    @Override
    public Sent forget(ClusterSpec spec, NodeSpec node) {
      return real.forget(spec, node);
    }

    @Override
    public String key(ClusterSpec spec, NodeSpec node) {
      return real.key(spec, node);
    }
  }

  /** Returns the beat as if the node had already obeyed its last backup orders. */
  private static Beat obedient(Beat beat, @Nullable Orders orders) {
    if (orders == null || orders.orders().stream().noneMatch(o -> o.role() == Role.BACKUP)) {
      return beat;
    }
    UnaryOperator<GroupReport> stopped =
        report ->
            orders
                .findOrder(report.group())
                .filter(order -> order.role() == Role.BACKUP)
                .map(Order::epoch)
                .map(epoch -> new GroupReport(report.group(), epoch, GroupReport.Progress.BACKUP))
                .orElse(report);
    List<ResourceReport> resources =
        beat.resources().stream()
            .map(r ->
                new ResourceReport(
                    r.resource(),
                    ResourceReport.State.STOPPED,
                    r.failures(),
                    r.detail(),
                    r.onFailAction(),
                    null,
                    null,
                    r.neverPassed(),
                    r.proving(),
                    r.failingFor(),
                    r.restartAt()))
            .toList();
    return with(beat, beat.sequence(), beat.groups().stream().map(stopped).toList(), resources);
  }

  private static Beat with(
      Beat beat, long sequence, List<GroupReport> groups, List<ResourceReport> resources) {
    return beat.toBuilder().sequence(sequence).groups(groups).resources(resources).build();
  }
}
