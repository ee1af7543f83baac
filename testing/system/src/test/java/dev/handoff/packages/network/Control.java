package dev.handoff.packages.network;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.change.DropBeforeAdd;
import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.Evaluations;
import dev.handoff.lab.cloud.EmbeddedCloud;
import dev.handoff.lab.cloud.EmbeddedFence;
import dev.handoff.ui.http.LocalHttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The embedded cloud and the controller, in this process, for machines that are elsewhere. */
final class Control implements AutoCloseable {

  static final String GROUP = "front";

  private static final Duration SCHEDULE = Duration.ofSeconds(1);
  private static final int MANY = 10_000;

  private final String yaml;
  private final LocalHttpServer server;
  private final EmbeddedCloud cloud;
  private final Ports ports;
  private final Evaluations evaluations;
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final List<Alert> alerts = new CopyOnWriteArrayList<>();

  /**
   * Opens the store; no spec is there yet.
   *
   * @param yaml the spec that {@link #apply} stores
   * @param machines number of each node's machine
   * @param fenced what can be powered off
   */
  Control(
      String yaml,
      Namespaces wires,
      Map<String, Integer> machines,
      Function<String, Optional<EmbeddedFence.Machine>> fenced)
      throws IOException {
    this(yaml, wires.store(), cloud -> new Fabric(cloud, wires, machines), fenced);
  }

  /**
   * Opens the store for another network.
   *
   * @param fabric returns addresses that change the network, given the cloud's own
   */
  Control(
      String yaml,
      InetAddress store,
      UnaryOperator<Addresses> fabric,
      Function<String, Optional<EmbeddedFence.Machine>> fenced)
      throws IOException {
    this.yaml = yaml;
    server = LocalHttpServer.open(store);
    cloud = new EmbeddedCloud(server, alerts::add, this::urgent, fenced);
    ports = cloud.ports().with(fabric.apply(cloud.ports().addresses()));
    evaluations = new Evaluations(new Evaluation(ports), ports.store(), problems::add);
  }

  private void urgent(Beat beat) {
    evaluations.invoke(beat.cluster(), Trigger.of(beat));
  }

  Map<String, String> transport(String node) throws IOException {
    return cloud.transport(spec("none"), node);
  }

  /** Starts automatic evaluations. */
  void start() {
    evaluations.start(SCHEDULE);
  }

  /** Stores the spec of these tests. */
  void apply(String fence) throws IOException {
    operate(new OperatorCommand.Apply(cloud.prepare(spec(fence))));
  }

  /** Stores a variant of that spec. */
  void apply(UnaryOperator<String> change) throws IOException {
    operate(new OperatorCommand.Apply(cloud.prepare(read(change.apply(yaml)))));
  }

  /** Returns the nodes that must stop a dropped service before this variant can be stored. */
  List<String> awaitedBy(UnaryOperator<String> change) throws IOException {
    return DropBeforeAdd.awaited(record(), cloud.prepare(read(change.apply(yaml))));
  }

  /** Stores a variant without the services that it adds, as {@code handoff apply} does first. */
  void applyFirstStep(UnaryOperator<String> change) throws IOException {
    ClusterSpec spec = cloud.prepare(read(change.apply(yaml)));
    operate(new OperatorCommand.Apply(DropBeforeAdd.firstStep(record(), spec)));
  }

  /** Points the address to a node, as a person would without Handoff. */
  void assignAddress(String node) throws IOException {
    ClusterSpec spec = cloud.prepare(read(yaml));
    ports
        .addresses()
        .move(spec, spec.addresses().toList(), spec.node(node).orElseThrow(), () -> true);
  }

  boolean exists() {
    return ports.store().read("netns") instanceof Reading.Found;
  }

  void operate(OperatorCommand command) {
    Reply reply = new Operator(ports).run("netns", command);
    if (!(reply instanceof Reply.Done)) {
      throw new AssertionError(command.describe() + " was not carried out: " + reply);
    }
  }

  private ClusterSpec spec(String fence) {
    return read(yaml.replace("fence: none", "fence: " + fence));
  }

  private static ClusterSpec read(String text) {
    return switch (SpecReader.read("cluster.yaml", text)) {
      case SpecResult.Valid valid -> valid.spec();
      case SpecResult.Invalid invalid -> throw new AssertionError(invalid.toString());
    };
  }

  ClusterRecord record() {
    if (ports.store().read("netns") instanceof Reading.Found found) {
      return found.record();
    }
    throw new AssertionError("there is no record");
  }

  Assignment assignment() {
    return record().group(GROUP);
  }

  String owner() {
    String owner = assignment().owner();
    return owner == null ? "nobody" : owner;
  }

  /** Returns the node that the address points to. */
  String addressAt() {
    ClusterSpec spec = record().spec();
    return ports.addresses().locate(spec, spec.addresses().toList()).getFirst().place()
            instanceof Place.AtNode at
        ? at.node()
        : "nowhere";
  }

  /** Returns whether the group is in place, nothing is in progress, and both nodes are healthy. */
  boolean isSettled() {
    ClusterRecord record = record();
    Assignment assignment = record.group(GROUP);
    return assignment.phase() instanceof Phase.Settled
        // A node that is back from a pause may still be stopping its services.
        && assignment.otherHolders().isEmpty()
        && assignment.hold() == null
        && record.hold() == null
        && addressAt().equals(assignment.owner())
        && record.spec().nodes().stream()
            .allMatch(node -> record.node(node.name()).presence() == Presence.PRESENT);
  }

  /** Whether the group serves on a node, whatever the others do. */
  boolean servesOn(String node) {
    Assignment assignment = assignment();
    return assignment.phase() instanceof Phase.Settled && node.equals(assignment.owner());
  }

  /** Whether a node itself says that the group, and all of its services, run there. */
  boolean isUp(String node) {
    return beat(node)
        .filter(beat -> beat.group(GROUP).filter(g -> g.progress() == Progress.ACTIVE).isPresent())
        .filter(beat -> beat.resources().stream().allMatch(r -> r.state() == State.RUNNING))
        .isPresent();
  }

  Optional<Beat> beat(String node) {
    return ports.channel().read(record().spec()).get(node) instanceof NodeReading.Heard heard
        ? Optional.of(heard.beat())
        : Optional.empty();
  }

  /** All entries with this number or a later one, oldest first. */
  List<JournalEntry> journalFrom(long number) {
    return ports.journal().newest("netns", MANY).stream()
        .filter(entry -> entry.number() >= number)
        .toList();
  }

  List<Alert> alerts() {
    return List.copyOf(alerts);
  }

  List<String> problems() {
    return List.copyOf(problems);
  }

  @Override
  public void close() {
    evaluations.close();
    server.close();
    cloud.close();
  }
}
