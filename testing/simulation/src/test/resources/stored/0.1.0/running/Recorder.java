package dev.handoff.simulation.chaos;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.Addresses;
import dev.handoff.events.Beat;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Invariants;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.GZIPOutputStream;

/**
 * Records a running cluster in the simulation of 0.1.0; see README.md. It reads the simulated
 * machines by reflection, because the code of that release cannot change.
 */
public final class Recorder {

  private final EventQueue queue = new EventQueue();
  private final History history = new History(queue, false, Invariants::all);
  private final SeededRandom random = new SeededRandom(1);
  private final Map<String, Machine> machines = new TreeMap<>();
  private final Set<String> recordedNodes = new TreeSet<>();
  private final Map<String, Beat> lastBeats = new HashMap<>();
  private final StringBuilder beats = new StringBuilder();
  private final Cloud cloud;
  private final Functions functions;

  private Recorder(Provider provider) {
    var power = new PowerSwitch(Map.of("c", machines), Map.of(), queue, random, Set.of());
    cloud = new Cloud(provider, queue, new ActiveFaults(), history, power, false);
    functions = new Functions(cloud, random, ports -> ports);
  }

  public static void main(String[] arguments) throws Exception {
    for (Provider provider : List.of(Provider.AWS, Provider.OCI)) {
      new Recorder(provider).record(provider.name().toLowerCase(Locale.ROOT));
    }
  }

  private void record(String name) throws Exception {
    String yaml = Files.readString(Path.of("cluster.yaml"));
    ClusterSpec started = read(yaml.replace("target-role: stopped", "target-role: started"));
    history.add(new GroundTruth(started));
    started.addresses().forEach(cloud.addresses()::create);
    for (String node : List.of("a", "b")) {
      machines.put(node, new Machine(cloud, "c", node, random.fork(node), functions, machines));
    }
    machines.values().forEach(Machine::powerOn);
    functions.watch("c", machines);
    for (ClusterSpec spec : List.of(started, read(yaml))) {
      functions.operate("c", OperatorCommand.Apply.ofSpec(spec), _ -> {});
      pass(Duration.ofMinutes(10));
    }

    JsonObject all = store();
    recordedNodes.addAll(machines.keySet());
    pass(Duration.ofMinutes(16));
    for (String node : List.of("b", "a")) {
      all.getAsJsonObject("nodes").getAsJsonObject(node).add("exit", restartBeacon(node));
      pass(Duration.ofSeconds(30));
    }
    functions.end();
    if (!history.violations().isEmpty()) {
      throw new AssertionError(history.violations());
    }

    String text = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(all);
    Files.writeString(Path.of(name + ".json"), text + "\n");
    try (var out = new GZIPOutputStream(Files.newOutputStream(Path.of(name + "-beats.jsonl.gz")))) {
      out.write(beats.toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  private JsonObject store() throws Exception {
    var row = cloud.records().row("c");
    JsonObject all = new JsonObject();
    all.addProperty("atNanos", queue.nowNanos());
    all.addProperty("version", row.version());
    all.add("record", json(row.record()));
    JsonArray journal = new JsonArray();
    cloud.journal("c").forEach(entry -> journal.add(json(entry)));
    all.add("journal", journal);
    JsonObject addresses = new JsonObject();
    for (Address address : row.record().spec().addresses().toList()) {
      if (cloud.addresses().place(row.record().spec(), address)
          instanceof Addresses.Place.AtNode(String node)) {
        addresses.addProperty(address.name(), node);
      }
    }
    all.add("addresses", addresses);
    JsonObject nodes = new JsonObject();
    for (Machine machine : machines.values()) {
      var mailbox = cloud.mailbox("c/" + machine.name());
      JsonObject node = new JsonObject();
      node.add("orders", json(mailbox.orders()));
      node.add("plan", json(mailbox.plan()));
      node.addProperty("uptimeNanos", (Long) call(machine, "uptimeNanos"));
      JsonArray running = new JsonArray();
      row.record().spec().groups().stream()
          .flatMap(group -> group.services().stream())
          .map(Service::name)
          .filter(machine::runs)
          .forEach(running::add);
      node.add("running", running);
      nodes.add(machine.name(), node);
    }
    all.add("nodes", nodes);
    return all;
  }

  /** Restarts a beacon as its package does, and returns what the new process finds. */
  private JsonObject restartBeacon(String node) throws Exception {
    Machine machine = machines.get(node);
    var feed = Machine.class.getDeclaredMethod("feed", Event.class);
    feed.setAccessible(true);
    feed.invoke(machine, new Event.ShutdownAsked(true));
    while (field(machine, "loop") != null) {
      pass(Duration.ofMillis(10));
    }
    pass(Duration.ofSeconds(1));
    recordedNodes.remove(node);

    JsonObject exit = new JsonObject();
    exit.addProperty("atNanos", queue.nowNanos());
    exit.add("plan", json(field(machine, "planInMemory")));
    var saved = (Action.SaveLease) field(machine, "lease");
    if (saved.lease() != null) {
      exit.add("lease", json(saved.lease()));
    }
    JsonArray kills = new JsonArray();
    saved.kills().forEach(service -> kills.add(service.name()));
    exit.add("kills", kills);
    JsonObject expiries = new JsonObject();
    var timers = new TreeMap<Object, Object>((Map<?, ?>) field(field(machine, "host"), "lifetimes"));
    for (var timer : timers.entrySet()) {
      long uptimeNanos = (Long) field(timer.getValue(), "uptimeNanos");
      if (uptimeNanos != Long.MAX_VALUE) {
        expiries.addProperty((String) timer.getKey(), uptimeNanos);
      }
    }
    exit.add("addressExpiryNanos", expiries);
    call(machine, "startBeacon");
    return exit;
  }

  private void pass(Duration time) {
    long endNanos = queue.nowNanos() + time.toNanos();
    while (queue.nowNanos() < endNanos) {
      for (String node : recordedNodes) {
        Beat beat = cloud.mailbox("c/" + node).beat();
        if (lastBeats.put(node, beat) != beat) {
          beats.append("{\"atNanos\":%d,\"beat\":%s}\n".formatted(queue.nowNanos(), Json.write(beat)));
        }
      }
      queue.runUntil(queue.nowNanos() + Duration.ofMillis(10).toNanos());
    }
  }

  private static ClusterSpec read(String yaml) {
    SpecResult result = SpecReader.read("cluster.yaml", yaml);
    if (result instanceof SpecResult.Valid valid) {
      return valid.spec();
    }
    throw new AssertionError(result);
  }

  private static JsonElement json(Object message) {
    return JsonParser.parseString(Json.write(message));
  }

  private static Object field(Object owner, String name) throws Exception {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static Object call(Object owner, String name) throws Exception {
    var method = owner.getClass().getDeclaredMethod(name);
    method.setAccessible(true);
    return method.invoke(owner);
  }
}
