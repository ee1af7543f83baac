package dev.handoff.installation.terraform;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.commands.installation.FakeNode;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testing.aws.LambdaRuntimeApi.Answer;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs an installation's function as Lambda would, with a two-node cluster. Uses DynamoDB Local,
 * because {@code moto_server} hides stream records from readers once a function subscribes, and
 * lets two writers win one compare-and-swap.
 */
final class Installed implements AutoCloseable {

  private final LocalFunction function;
  private final ClusterSpec spec;
  final FakeNode first;
  final FakeNode second;
  private final List<FakeNode> nodes = new ArrayList<>();

  Installed(URI server, String name, ClusterSpec spec) throws IOException {
    this.function = LocalFunction.start(server, name);
    this.spec = spec;
    this.first = function.node(spec, spec.nodes().getFirst().name());
    this.second = function.node(spec, spec.nodes().getLast().name());
    nodes.addAll(List.of(first, second));
  }

  /** Adds the node that has replaced the first one. */
  FakeNode add(ClusterSpec later, String name) {
    nodes.set(0, function.node(later, name));
    return nodes.getFirst();
  }

  /** Runs the scheduled evaluation. */
  void schedule() {
    answer("{\"source\":\"aws.scheduler\"}");
  }

  ClusterRecord record() {
    return function.record(spec.cluster());
  }

  /** An operator stores the spec. */
  String apply() {
    JsonObject operation = new JsonObject();
    operation.addProperty("cluster", spec.cluster());
    operation.addProperty("by", "somebody");
    operation.add(
        "command",
        JsonParser.parseString(
            Json.write(OperatorCommand.Apply.ofSpec(spec), OperatorCommand.class)));
    JsonObject event = new JsonObject();
    event.add("operator", operation);
    return answer(event.toString());
  }

  /** Delivers urgent beats until none is left, and lets the nodes obey. */
  void pump() {
    Optional<String> event = function.pump().poll();
    while (event.isPresent()) {
      answer(event.get());
      nodes.forEach(FakeNode::obey);
      event = function.pump().poll();
    }
  }

  private String answer(String event) {
    Answer answer = function.invoke(event);
    if (answer.failed()) {
      throw new IllegalStateException(answer.body() + "\n" + function.output());
    }
    return answer.body();
  }

  String output() {
    return function.output();
  }

  @Override
  public void close() throws IOException {
    function.close();
  }
}
