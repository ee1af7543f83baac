package dev.handoff.installation.monitoring;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EvaluationSummary;
import dev.handoff.dispatch.EventLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * What the real controller writes for a simulated pair of nodes.
 *
 * @param log each line as a map from the path of a member, such as {@code details.type} or {@code
 *     errors[0]}, to its value
 * @param summaries the results from which Oracle's function makes its metrics
 */
record ControllerOutput(List<Map<String, String>> log, List<EvaluationSummary> summaries) {

  /** What happens to a pair that was healthy. */
  enum Scenario {
    HEALTHY,
    FAILOVER,
    SERVICE_FAILED_EVERYWHERE,
    ALL_NODES_LOST,
    TOPIC_DELETED,
    RECORD_DELETED
  }

  static ControllerOutput of(Scenario scenario) {
    SimulatedCluster cluster =
        SimulatedCluster.after(
            scenario == Scenario.SERVICE_FAILED_EVERYWHERE ? "stopped-everywhere" : "serving");
    var topic = (MemoryNotifier) cluster.ports().notifier();
    var dispatcher = new Dispatcher(cluster.ports(), _ -> List.of());
    List<Map<String, String>> lines = new CopyOnWriteArrayList<>();
    List<EvaluationSummary> summaries = new ArrayList<>();
    var log = new EventLog(line -> lines.add(members(line)), "request-1");

    switch (scenario) {
      case HEALTHY, SERVICE_FAILED_EVERYWHERE -> {}
      case FAILOVER -> cluster.crash("node-a");
      case ALL_NODES_LOST -> List.of("node-a", "node-b").forEach(cluster::crash);
      case TOPIC_DELETED -> {
        topic.drop(String.valueOf(cluster.spec().topic()));
        cluster.crash("node-a");
      }
      case RECORD_DELETED ->
          summaries.add(dispatcher.evaluate(Set.of("deleted"), Trigger.BEAT, log));
    }
    for (int minute = 0; minute < 5; minute++) {
      for (int second = 0; second < 60; second++) {
        cluster.ports().time().pause(Duration.ofSeconds(1));
      }
      dispatcher.evaluate(Set.of(cluster.spec().cluster()), Trigger.BEAT, log);
      dispatcher.runScheduled(log, summaries::add);
    }
    return new ControllerOutput(lines, summaries);
  }

  /** Returns the values of a JSON text by their paths. */
  static Map<String, String> members(String json) {
    Map<String, String> members = new TreeMap<>();
    JsonParser.parseString(json)
        .getAsJsonObject()
        .asMap()
        .forEach((name, value) -> collect(name, value, members));
    return members;
  }

  private static void collect(String path, JsonElement value, Map<String, String> members) {
    if (value instanceof JsonObject object) {
      object.asMap().forEach((name, member) -> collect(path + "." + name, member, members));
    } else if (value instanceof JsonArray array) {
      for (int i = 0; i < array.size(); i++) {
        collect(path + "[" + i + "]", array.get(i), members);
      }
    } else if (value.isJsonPrimitive()) {
      members.put(path, value.getAsString());
    }
  }
}
