package dev.handoff.simulation.chaos;

import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.InstanceBook;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Powers machines off for the fence, and on again later. A member of a pool is terminated. */
final class PowerSwitch implements Cloud.Power {

  private final Map<String, Map<String, Machine>> machines;
  private final Map<String, AutoScaling> pools;
  private final EventQueue queue;
  private final SeededRandom random;
  private final Set<String> lost;

  PowerSwitch(
      Map<String, Map<String, Machine>> machines,
      Map<String, AutoScaling> pools,
      EventQueue queue,
      SeededRandom random,
      Set<String> lost) {
    this.machines = machines;
    this.pools = pools;
    this.queue = queue;
    this.random = random;
    this.lost = lost;
  }

  @Override
  public void off(String cluster, String node) {
    Machine machine = machine(cluster, node);
    if (machine == null) {
      return;
    }
    queue.after(
        random.between(Duration.ofMillis(100), Duration.ofSeconds(20)),
        () -> {
          instance(cluster, node)
              .ifPresent(member -> Objects.requireNonNull(pools.get(cluster)).terminate(member));
          if (machine.isOn()) {
            machine.powerOff("is powered off by the fence");
            queue.after(
                random.between(Duration.ofSeconds(30), Duration.ofMinutes(5)),
                () -> {
                  if (!lost.contains(cluster + "/" + node)) {
                    machine.powerOn();
                  }
                });
          }
        });
  }

  @Override
  public boolean isOff(String cluster, String node) {
    Machine machine = machine(cluster, node);
    return instance(cluster, node)
        .map(InstanceBook.Entry::isTerminated)
        .orElse(machine == null || !machine.isOn());
  }

  private @org.jspecify.annotations.Nullable Machine machine(String cluster, String node) {
    return machines.getOrDefault(cluster, Map.of()).get(node);
  }

  private Optional<InstanceBook.Entry> instance(String cluster, String node) {
    return Optional.ofNullable(pools.get(cluster)).flatMap(pool -> pool.instance(node));
  }
}
