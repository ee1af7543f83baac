package dev.handoff.simulation.chaos;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.node.EarlierBeacon;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.Mailbox;
import dev.handoff.simulation.port.RecordStore;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * A simulated cluster that continues a recording of version 0.1.0 with the present controller. Each
 * node sends its recorded heartbeats, and gets the present beacon where they end.
 *
 * <p>No invariant is checked, because the checkers must see a cluster from its first command.
 */
final class RunningRelease implements AutoCloseable {

  private static final Path FOLDER = Path.of("src/test/resources/stored/0.1.0/running");

  /** On Oracle Cloud, a beacon calls the function this often. */
  private static final long CALL_INTERVAL_NANOS = Duration.ofSeconds(50).toNanos();

  final EventQueue queue = new EventQueue();
  final History history = new History(queue, false, List::of);
  final Map<String, Machine> machines = new TreeMap<>();
  final Cloud cloud;
  final ClusterSpec spec;

  private final Functions functions;
  private final Map<String, Long> calledAtNanos = new HashMap<>();
  private long firstUpgradeNanos = Long.MAX_VALUE;

  /** Creates the cluster at the moment of the function's upgrade. */
  RunningRelease(Provider provider) throws IOException {
    String name = provider.name().toLowerCase(Locale.ROOT);
    JsonObject stored = parse(Files.readString(FOLDER.resolve(name + ".json")));
    ClusterRecord record = read(stored.get("record"), ClusterRecord.class);
    spec = record.spec();
    SeededRandom random = new SeededRandom(1);
    var power = new PowerSwitch(Map.of("c", machines), Map.of(), queue, random, Set.of());
    cloud = new Cloud(provider, queue, new ActiveFaults(), history, power, false);
    functions = new Functions(cloud, random, ports -> ports);
    history.add(new GroundTruth(spec));

    Map<String, EarlierBeacon> beacons = new TreeMap<>();
    for (NodeSpec node : spec.nodes()) {
      var machine =
          new Machine(cloud, "c", node.name(), random.fork(node.name()), functions, machines);
      machines.put(node.name(), machine);
      beacons.put(node.name(), new EarlierBeacon(machine));
    }
    assignAddresses(stored.getAsJsonObject("addresses"));
    queue.runUntil(stored.get("atNanos").getAsLong());

    cloud.records().load("c", new RecordStore.Row(stored.get("version").getAsLong(), record));
    for (JsonElement entry : stored.getAsJsonArray("journal")) {
      cloud.journal("c").add(read(entry, JournalEntry.class));
    }
    JsonObject nodes = stored.getAsJsonObject("nodes");
    beacons.forEach((node, beacon) -> loadNode(node, beacon, nodes.getAsJsonObject(node)));
    replayBeats(FOLDER.resolve(name + "-beats.jsonl.gz"));
    if (provider == Provider.AWS) {
      functions.schedule("c");
    }
  }

  private void assignAddresses(JsonObject holders) {
    for (Address address : spec.addresses().toList()) {
      cloud.addresses().create(address);
      NodeSpec holder = spec.node(holders.get(address.name()).getAsString()).orElseThrow();
      cloud.addresses().assign("c", address, Objects.requireNonNull(holder.networkInterface()));
    }
  }

  private void loadNode(String name, EarlierBeacon beacon, JsonObject node) {
    mailbox(name).order(read(node.get("orders"), Orders.class), null);
    mailbox(name).plan(read(node.get("plan"), Plan.class));
    beacon.takeOver(queue, node.get("uptimeNanos").getAsLong(), services(node.get("running")));

    JsonObject exit = node.getAsJsonObject("exit");
    Plan plan = read(exit.get("plan"), Plan.class);
    var lease =
        new Action.SaveLease(
            exit.has("lease") ? read(exit.get("lease"), SavedLease.class) : null,
            services(exit.get("kills")));
    Map<Service, Long> expiries = new LinkedHashMap<>();
    exit.getAsJsonObject("addressExpiryNanos")
        .asMap()
        .forEach((address, nanos) -> expiries.put(service(address), nanos.getAsLong()));
    long atNanos = exit.get("atNanos").getAsLong();
    queue.at(atNanos, () -> beacon.upgrade(plan, lease, expiries));
    firstUpgradeNanos = Math.min(firstUpgradeNanos, atNanos);
  }

  private void replayBeats(Path file) throws IOException {
    try (var in = new GZIPInputStream(Files.newInputStream(file))) {
      for (String text : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        JsonObject line = parse(text);
        Beat beat = read(line.get("beat"), Beat.class);
        queue.at(line.get("atNanos").getAsLong(), () -> publish(beat));
      }
    }
  }

  private void publish(Beat beat) {
    mailbox(beat.node()).put(beat);
    if (beat.urgent()) {
      functions.urgent(beat);
    }
    long quietNanos = queue.nowNanos() - calledAtNanos.getOrDefault(beat.node(), 0L);
    if (cloud.provider() == Provider.OCI && quietNanos >= CALL_INTERVAL_NANOS) {
      calledAtNanos.put(beat.node(), queue.nowNanos());
      functions.tick(beat);
    }
  }

  /** Lets the time pass for which both nodes have the old beacon, which is 16 minutes. */
  void runWithTheOldBeacons() {
    queue.runUntil(firstUpgradeNanos - 1);
  }

  /** Upgrades both beacons, the backup's first, and lets 16 more minutes pass. */
  void upgradeTheBeacons() {
    runWithTheOldBeacons();
    pass(Duration.ofMinutes(16));
  }

  void pass(Duration time) {
    queue.runUntil(queue.nowNanos() + time.toNanos());
  }

  Mailbox mailbox(String node) {
    return cloud.mailbox("c/" + node);
  }

  Machine machine(String node) {
    return Objects.requireNonNull(machines.get(node));
  }

  ClusterRecord record() {
    return Objects.requireNonNull(cloud.records().row("c")).record();
  }

  /** Returns the names of the services and addresses that a node has. */
  List<String> runningOn(String node) {
    return allServices().stream().map(Service::name).filter(machine(node)::runs).toList();
  }

  private List<Service> allServices() {
    return spec.groups().stream().flatMap(group -> group.services().stream()).toList();
  }

  private List<Service> services(JsonElement names) {
    return names.getAsJsonArray().asList().stream().map(n -> service(n.getAsString())).toList();
  }

  private Service service(String name) {
    return allServices().stream().filter(s -> s.name().equals(name)).findFirst().orElseThrow();
  }

  private static JsonObject parse(String json) {
    return JsonParser.parseString(json).getAsJsonObject();
  }

  private static <T> T read(JsonElement json, Class<T> type) {
    try {
      return Json.read(json.toString(), type);
    } catch (MalformedMessageException e) {
      throw new AssertionError("cannot read what 0.1.0 has written: " + json, e);
    }
  }

  @Override
  public void close() {
    functions.end();
  }
}
