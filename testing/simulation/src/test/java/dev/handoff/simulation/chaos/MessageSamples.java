package dev.handoff.simulation.chaos;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import dev.handoff.simulation.fault.Provider;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the messages that simulated clusters store. It keeps a message only if it has a member
 * or a variant that no earlier one had, so a few samples cover the states that faults lead to.
 */
final class MessageSamples {
  private final List<Object> messages = new ArrayList<>();
  private final Set<String> shapes = new HashSet<>();

  private MessageSamples() {}

  /** Returns the records, journal entries, orders and heartbeats from this many seeds. */
  static List<Object> collect(int seeds) {
    var samples = new MessageSamples();
    for (long seed = 1; seed <= seeds; seed++) {
      if (SettingsKind.of(seed).hasUsualBeats()) {
        Provider provider = seed % 4 == 0 ? Provider.OCI : Provider.AWS;
        var _ = Simulation.run(ScenarioGenerator.draw(seed, provider), samples::tap);
      }
    }
    return samples.messages;
  }

  private Ports tap(Ports ports) {
    return new Ports(
        tap(ports.store(), ClusterStore.class),
        tap(ports.channel(), NodeChannel.class),
        ports.addresses(),
        ports.journal(),
        ports.notifier(),
        ports.fence(),
        ports.time(),
        ports.pools());
  }

  /** Returns a port that shows its arguments and results to this collector. */
  private <T> T tap(T port, Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              Stream.ofNullable(arguments).flatMap(Stream::of).forEach(this::inspect);
              try {
                Object result = method.invoke(port, arguments);
                inspect(result);
                return result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  private void inspect(@Nullable Object value) {
    switch (value) {
      case ClusterRecord record -> {
        keepIfNew(record);
        record.alerting().outbox().forEach(this::keepIfNew);
      }
      case Map<?, ?> readings -> readings.values().forEach(this::inspect);
      case NodeReading.Heard(var beat, var orders) -> {
        keepIfNew(beat);
        Stream.ofNullable(orders).forEach(this::keepIfNew);
      }
      case null, default -> {}
    }
  }

  private void keepIfNew(Object message) {
    int known = shapes.size();
    addShapes(message.getClass().getSimpleName(), JsonParser.parseString(Json.write(message)));
    if (shapes.size() > known) {
      messages.add(message);
    }
  }

  /**
   * Adds each member with the name of its parent. Names of nodes, groups and services, which are
   * the keys of maps, all count as one.
   */
  private void addShapes(String parent, JsonElement value) {
    if (value.isJsonArray()) {
      value.getAsJsonArray().forEach(element -> addShapes(parent, element));
    } else if (value.isJsonObject()) {
      Map<String, JsonElement> members = value.getAsJsonObject().asMap();
      String variant = members.containsKey("type") ? members.get("type").toString() : "";
      members.forEach((key, member) -> {
        String name = key.matches("[a-z][a-zA-Z]*") ? key : parent;
        shapes.add(parent + variant + "." + name);
        // The samples of specs have their own files, and the outbox holds journal entries.
        if (!Set.of("spec", "wanted", "outbox").contains(key)) {
          addShapes(name, member);
        }
      });
    }
  }
}
