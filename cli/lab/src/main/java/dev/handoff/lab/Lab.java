package dev.handoff.lab;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.explain.Explain;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.lab.cloud.CloudApi;
import dev.handoff.lab.cloud.EmbeddedFence;
import dev.handoff.lab.cloud.LabCloud;
import dev.handoff.lab.net.LabLink;
import dev.handoff.lab.net.LinkRelays;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.lab.node.Beacons;
import dev.handoff.lab.node.DemoDatabases;
import dev.handoff.lab.node.Gateways;
import dev.handoff.lab.node.LabMachine;
import dev.handoff.lab.node.LabPlans;
import dev.handoff.lab.node.NodePorts;
import dev.handoff.ui.status.BeatSnapshot;
import dev.handoff.ui.status.ClusterView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A running lab: one cluster whose nodes are real beacon processes, its controller in this process,
 * and a cloud. Closing it leaves no process behind.
 */
public final class Lab implements AutoCloseable {

  private final LabCloud cloud;
  private final LabListener listener;
  private final RunDirectory directory;
  private final NodePorts ports = new NodePorts();
  private final Gateways gateways = new Gateways();
  private final DemoDatabases databases = new DemoDatabases();
  private final LinkRelays relays = new LinkRelays();
  private final LabNetwork network;
  private final CloudApi api;
  private final Ports controllerPorts;
  private final Evaluations evaluations;
  private final Operator operator;
  private final Map<String, LabMachine> machines = new ConcurrentHashMap<>();
  private final InstanceCounter instances = new InstanceCounter(machines::values);
  private final List<Alert> alerts = new CopyOnWriteArrayList<>();
  private final Beacons beacons;
  private final Optional<LabPools> pools;

  /** The spec as it was applied, without the members of its pools. */
  private volatile ClusterSpec spec;

  /** Creates the lab's cloud. */
  @FunctionalInterface
  public interface CloudFactory {
    /**
     * Creates the cloud.
     *
     * @param alerts receives the alerts that a real cloud would send by mail
     * @param urgentBeats receives urgent heartbeats
     * @param machines finds a node's machine by name, so that fencing can power it off
     * @throws IOException if a server of the cloud cannot be started or reached
     */
    LabCloud create(
        Consumer<Alert> alerts,
        Consumer<Beat> urgentBeats,
        Function<String, Optional<EmbeddedFence.Machine>> machines)
        throws IOException;
  }

  private Lab(ClusterSpec requestedSpec, CloudFactory factory, LabListener listener)
      throws IOException {
    this.listener = listener;
    directory = RunDirectory.create();
    cloud =
        factory.create(
            this::onAlert,
            this::onUrgentBeat,
            name -> machine(name).map(m -> () -> fenceNode(name, m)));
    pools = cloud.pools().map(embedded -> new LabPools(this, embedded));
    spec = prepareCloudOrClose(requestedSpec);
    Ports cloudPorts = cloud.ports();
    network = new LabNetwork(cloudPorts.addresses(), ports, databases);
    api = new CloudApi(network, cloudPorts.time());
    LabPlans plans =
        new LabPlans(
            ports,
            Beacons.demoServerCommand(),
            directory::faultFile,
            gateways::port,
            databases::port);
    controllerPorts =
        cloudPorts
            .with(api)
            .with(new LabChannel(cloudPorts.channel(), plans))
            .with(new ObservedJournal(cloudPorts.journal(), listener::onEvent));
    evaluations =
        new Evaluations(
            new Evaluation(controllerPorts), controllerPorts.store(), listener::onError);
    operator = new Operator(controllerPorts);
    beacons = new Beacons(spec.cluster(), node -> cloud.transportConfig(spec(), node), relays);
  }

  private ClusterSpec prepareCloudOrClose(ClusterSpec requestedSpec) {
    try {
      return cloud.prepare(requestedSpec);
    } catch (RuntimeException e) {
      cloud.close();
      directory.close();
      throw e;
    }
  }

  /**
   * Starts a lab: boots the nodes, stores the spec and starts the scheduled evaluations.
   *
   * @param poweredOffNodes the nodes that are not booted
   * @param schedule the interval between scheduled evaluations
   * @throws IOException if a port, directory or process cannot be created
   */
  public static Lab start(
      OperatorCommand.Apply initialApply,
      Set<String> poweredOffNodes,
      CloudFactory factory,
      Duration schedule,
      LabListener listener)
      throws IOException {
    Lab lab = new Lab(initialApply.spec(), factory, listener);
    try {
      lab.pools.ifPresent(labPools -> labPools.launchInitialMembers(lab.spec));
      lab.network.openForwarders(lab.spec());
      lab.bootNewNodes(poweredOffNodes);
      Reply reply = lab.operator.run(lab.spec.cluster(), initialApply.withSpec(lab.spec));
      if (!(reply instanceof Reply.Done)) {
        throw new IOException("the spec could not be stored: " + reply);
      }
      lab.evaluations.start(schedule);
      return lab;
    } catch (IOException | RuntimeException e) {
      lab.close();
      throw e;
    }
  }

  /**
   * Creates a machine for each node that has none yet, and boots it unless the node is in {@code
   * poweredOffNodes}.
   */
  synchronized void bootNewNodes(Set<String> poweredOffNodes) throws IOException {
    for (NodeSpec node : spec().nodes()) {
      String name = node.name();
      spec.groups().forEach(group -> databases.electInitialPrimary(group.name(), name));
      if (!machines.containsKey(name)) {
        LabMachine machine =
            new LabMachine(name, directory.nodeDirectory(name), beacons, listener::onError);
        machines.put(name, machine);
        if (!poweredOffNodes.contains(name)) {
          machine.boot();
        }
      }
    }
  }

  private void onAlert(Alert alert) {
    alerts.add(alert);
    listener.onAlert(alert);
  }

  private void onUrgentBeat(Beat beat) {
    evaluations.invoke(beat.cluster(), Trigger.of(beat));
  }

  private void fenceNode(String node, LabMachine machine) {
    machine.powerOff();
    pools.ifPresent(labPools -> labPools.onFenced(node));
  }

  void triggerScheduledEvaluation() {
    evaluations.invoke(spec.cluster(), Trigger.SCHEDULE);
  }

  /**
   * Runs an operator command. For {@code apply}, this method first creates the spec's cloud
   * resources.
   *
   * @param user the name of the user who issued the command
   */
  public Reply runOperatorCommand(OperatorCommand command, String user) {
    if (!(command instanceof OperatorCommand.Apply apply)) {
      return operator.run(spec.cluster(), command, user);
    }
    if (!apply.spec().cluster().equals(spec.cluster())) {
      return new Reply.Refused(
          "this lab runs cluster " + spec.cluster() + ", not " + apply.spec().cluster());
    }
    ClusterSpec prepared = cloud.prepare(apply.spec());
    Reply reply = operator.run(prepared.cluster(), apply.withSpec(prepared), user);
    if (reply instanceof Reply.Done) {
      spec = prepared;
      try {
        pools.ifPresent(labPools -> labPools.launchInitialMembers(prepared));
        network.openForwarders(spec());
        bootNewNodes(Set.of());
      } catch (IOException e) {
        return new Reply.Unavailable(
            "the spec is stored, but the lab could not apply it: " + e.getMessage());
      }
    }
    return reply;
  }

  /** Returns the spec, with the running members of its pools. */
  public ClusterSpec spec() {
    List<NodeSpec> members = pools.map(LabPools::members).orElse(List.of());
    return spec.withNodesAndGroups(
        Stream.concat(spec.nodes().stream(), members.stream()).toList(), spec.groups());
  }

  /** Returns the cloud's address API, which a scenario can make slow or faulty. */
  public CloudApi api() {
    return api;
  }

  /**
   * Returns the simulated Auto Scaling groups, or empty if the lab's cloud does not support them.
   */
  public Optional<LabPools> pools() {
    return pools;
  }

  public Optional<LabMachine> machine(String node) {
    return Optional.ofNullable(machines.get(node));
  }

  /** Returns the URL of each address, by name. */
  public Map<String, String> urls() {
    Map<String, String> urls = new LinkedHashMap<>();
    spec.addresses()
        .map(Address::name)
        .forEach(name ->
            network.port(name).ifPresent(port -> urls.put(name, "http://127.0.0.1:" + port + "/")));
    return urls;
  }

  /**
   * Returns notes for the user about the simulated parts of the spec and the created cloud
   * resources.
   */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(LabPlans.describeSubstitutions(spec));
    notes.addAll(cloud.notes());
    return notes;
  }

  /** Returns the current state, or empty if the cluster is missing or unreadable. */
  public Optional<ClusterView> view() {
    return record()
        .map(found ->
            ClusterView.of(
                found,
                controllerPorts.channel().read(found.spec()),
                network.locate(found.spec(), found.spec().addresses().toList()),
                urls(),
                controllerPorts.time().now()));
  }

  /** Returns each node's newest heartbeat, or empty if the cluster is missing or unreadable. */
  public Optional<BeatSnapshot> newestBeats() {
    return controllerPorts.store().read(spec.cluster()) instanceof Reading.Found found
        ? Optional.of(
            BeatSnapshot.of(
                found,
                controllerPorts.channel().read(found.record().spec()),
                controllerPorts.time().now()))
        : Optional.empty();
  }

  /** Returns the node's newest heartbeat, or empty if it is missing or unreadable. */
  public Optional<Beat> newestBeat(String node) {
    return controllerPorts.channel().read(spec()).get(node) instanceof NodeReading.Heard heard
        ? Optional.of(heard.beat())
        : Optional.empty();
  }

  /**
   * Returns an explanation of the placement of a group, or of a resource's group. The result is
   * empty if no such group is found.
   */
  public Optional<PlacementExplanation> explain(String groupOrResource) {
    return record()
        .flatMap(found ->
            Explain.explainGroup(
                readEvidence(found),
                network.locate(found.spec(), found.spec().addresses().toList()),
                groupOrResource));
  }

  /** Returns what {@code apply}, {@code standby} or {@code ban} would do. */
  public ApplyPreview preview(OperatorCommand command) {
    if (!(command instanceof OperatorCommand.Apply(ClusterSpec requestedSpec, _, _, _))) {
      return record()
          .map(found -> ApplyPreview.ofCommand(readEvidence(found), command))
          .orElse(ApplyPreview.NO_CHANGES);
    }
    ClusterSpec prepared = cloud.prepare(requestedSpec);
    return record()
        .map(found -> ApplyPreview.of(readEvidence(found), prepared))
        .orElseGet(
            () -> ApplyPreview.ofNewCluster(prepared, List.of(), controllerPorts.time().now()));
  }

  private Evidence readEvidence(ClusterRecord record) {
    return new Evidence(
        record,
        controllerPorts.channel().read(record.spec()),
        Map.of(),
        Duration.ZERO,
        controllerPorts.time().now());
  }

  /** Returns the newest journal entries within the query's bounds. */
  public JournalPage readJournal(JournalQuery query) {
    return controllerPorts.journal().read(spec.cluster(), query);
  }

  /** Returns the cluster record, or empty if it is missing or unreadable. */
  public Optional<ClusterRecord> record() {
    return controllerPorts.store().read(spec.cluster()) instanceof Reading.Found found
        ? Optional.of(found.record())
        : Optional.empty();
  }

  /**
   * Returns the original text of the applied spec, or empty if it is not stored.
   *
   * @throws CloudUnavailableException if the store cannot be read
   */
  public Optional<String> specText() {
    return controllerPorts.store().readSpecText(spec.cluster());
  }

  public Place locateAddress(String address) {
    List<Address> matches =
        spec.addresses().filter(candidate -> candidate.name().equals(address)).toList();
    return matches.isEmpty()
        ? new Place.Unreadable("the spec has no address " + address)
        : network.locate(spec(), matches).getFirst().place();
  }

  /**
   * Returns the outages that the lab's test client has seen on an address, or empty if the address
   * is unknown.
   */
  public Optional<OutageLog> outageLog(String address) {
    return network.outageLog(address);
  }

  public List<Alert> alerts() {
    return new ArrayList<>(alerts);
  }

  public InstanceCounter instanceCounter() {
    return instances;
  }

  /**
   * Cuts or restores one of a node's network links.
   *
   * @throws IOException if the node's gateway cannot open its port, or the lab is closed
   */
  public void setConnected(String node, LabLink link, boolean connected) throws IOException {
    switch (link) {
      case GATEWAY -> gateways.setConnected(node, connected);
      case CLIENTS -> network.setConnected(spec(), node, connected);
      case STORE -> cloud.setConnected(node, link, connected);
      case PEERS -> {
        if (connected) {
          relays.restore(node);
          cloud.setConnected(node, link, true);
        } else if (spec.beat().link() == null) {
          cloud.setConnected(node, link, false);
        } else {
          relays.cut(node);
        }
      }
    }
  }

  public DemoDatabases databases() {
    return databases;
  }

  public LinkRelays relays() {
    return relays;
  }

  public RunDirectory directory() {
    return directory;
  }

  @Override
  public void close() {
    instances.close();
    evaluations.close();
    machines.values().forEach(LabMachine::powerOff);
    network.close();
    gateways.close();
    databases.close();
    relays.close();
    cloud.close();
    directory.close();
  }
}
