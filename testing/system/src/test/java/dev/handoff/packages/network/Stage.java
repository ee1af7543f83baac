package dev.handoff.packages.network;

import dev.handoff.events.OperatorCommand;
import dev.handoff.lab.cloud.EmbeddedFence;
import dev.handoff.packages.Built;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Two machines with packaged beacons, their networks, cloud, controller and observers. */
final class Stage {

  private static final String HEAD =
      """
      | case | the address is on | clients without an answer | on none | on both | samples, longest pause |
      | --- | --- | --- | --- | --- | --- |
      """;

  private final Namespaces wires;
  private final Control control;
  private final List<Node> nodes = new ArrayList<>();
  private final List<String> rows = new ArrayList<>();
  private final Sampler sampler;
  private final Clients clients;

  /** A condition to poll. */
  @FunctionalInterface
  interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  private Stage(Namespaces wires, Path folder) throws IOException, InterruptedException {
    this.wires = wires;
    Map<String, Integer> machines = Map.of("node-a", 11, "node-b", 12);
    control = new Control(Node.resource("cluster.yaml"), wires, machines, this::machine);
    for (Map.Entry<String, Integer> machine : new TreeMap<>(machines).entrySet()) {
      String name = machine.getKey();
      String namespace = wires.machine(name, machine.getValue());
      nodes.add(Node.make(name, namespace, folder.resolve(name), control.transport(name)));
    }
    sampler = new Sampler(nodes);
    clients = new Clients();
  }

  /** Builds all of it, and waits until the group serves. */
  static Stage open() throws IOException, InterruptedException {
    Path folder = Built.folder().resolve("network");
    Program.of("rm", "-rf", folder.toString()).run().orFail();
    Namespaces wires = Namespaces.create();
    Stage stage = null;
    try {
      stage = new Stage(wires, folder);
      stage.control.apply("none");
      stage.control.start();
      for (Node node : stage.nodes) {
        node.boot();
      }
      stage.awaitHealth();
      return stage;
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      if (stage == null) {
        wires.close();
      } else {
        stage.close();
      }
      throw e;
    }
  }

  private Optional<EmbeddedFence.Machine> machine(String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .map(node -> (EmbeddedFence.Machine) node)
        .findFirst();
  }

  /** Restores the cluster, clears earlier failures, and begins a test case. */
  Scene scene(String title) throws IOException, InterruptedException {
    for (Node node : nodes) {
      node.recover();
    }
    control.operate(new OperatorCommand.Cleanup(Control.GROUP, null));
    awaitHealth();
    Node holder = nodes.get(nodes.getFirst().name().equals(control.owner()) ? 0 : 1);
    return new Scene(this, title, holder, nodes.get(1 - nodes.indexOf(holder)));
  }

  private void awaitHealth() throws IOException, InterruptedException {
    await("a healthy cluster", this::isHealthy);
  }

  private boolean isHealthy() {
    return control.isSettled()
        && control.isUp(control.owner())
        && nodes.stream().allMatch(this::seesGateway)
        && sampler.now() == bitOf(control.owner())
        && clients.since(System.nanoTime() - Duration.ofMillis(200).toNanos()).stream()
            .anyMatch(answer -> answer.node().equals(control.owner()))
        && nodes.stream()
            .allMatch(node ->
                control.record().node(node.name()).failures().values().stream()
                    .allMatch(failures -> failures.count() == 0));
  }

  private boolean seesGateway(Node node) {
    return control
        .beat(node.name())
        .filter(beat -> "1000".equals(beat.attributes().get("gateway")))
        .isPresent();
  }

  /** Waits for a condition. Fails with diagnostics on timeout. */
  void await(String what, Condition condition) throws IOException, InterruptedException {
    try {
      Awaitility.await(what).until(condition::holds);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "\n" + everything(), e);
    }
  }

  private String everything() {
    StringBuilder all = new StringBuilder();
    all.append(control.record()).append('\n');
    all.append("the address is on ").append(names(List.of(sampler.now()))).append('\n');
    control.journalFrom(0).forEach(entry -> all.append(entry).append('\n'));
    control.problems().forEach(problem -> all.append(problem).append('\n'));
    nodes.forEach(node -> all.append(node.name()).append(":\n").append(node.log()));
    return all.toString();
  }

  Control control() {
    return control;
  }

  Sampler sampler() {
    return sampler;
  }

  Clients clients() {
    return clients;
  }

  /** The node's bit in samples. */
  int bit(Node node) {
    return 1 << nodes.indexOf(node);
  }

  private int bitOf(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).mapToInt(this::bit).sum();
  }

  /** Formats samples. */
  String names(List<Integer> path) {
    return String.join(
        " → ",
        path.stream()
            .map(on ->
                switch (on) {
                  case Sampler.NONE -> "none";
                  case Sampler.BOTH -> "both";
                  default -> nodes.get(on - 1).name();
                })
            .toList());
  }

  /** Adds a row to the final summary table. */
  void note(String row) {
    rows.add(row);
  }

  void close() throws IOException, InterruptedException {
    try {
      clients.close();
      sampler.close();
      control.close();
    } finally {
      wires.close();
    }
    if (!rows.isEmpty()) {
      String table = HEAD + String.join("\n", rows) + "\n";
      System.out.println(table);
      Files.writeString(Built.folder().resolve("network-namespaces.md"), table);
    }
  }
}
