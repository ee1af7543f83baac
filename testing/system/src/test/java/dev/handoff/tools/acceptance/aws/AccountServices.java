package dev.handoff.tools.acceptance.aws;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import dev.handoff.testbed.TestBed;
import dev.handoff.testing.Program;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Fakes of the services that only an acceptance run calls, written from their API references: Run
 * Command, which runs the script on a booted node; CloudTrail, which lists the calls that the test
 * bed has accepted; and the search in the function's log.
 */
final class AccountServices {

  /** The instance of the client, which here is only a network namespace. */
  static final String CLIENT = "i-client";

  private static final Gson JSON = new Gson();

  private final TestBed bed;
  private final Path clientFile;
  private final Map<String, Program.Result> commands = new ConcurrentHashMap<>();

  AccountServices(TestBed bed, Path clientFile) {
    this.bed = bed;
    this.clientFile = clientFile;
  }

  void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    JsonObject request = JsonParser.parseString(body).getAsJsonObject();
    String operation =
        exchange.getRequestHeaders().getFirst("X-Amz-Target").replaceFirst(".*\\.", "");
    Object reply =
        switch (operation) {
          case "SendCommand" -> Map.of("Command", Map.of("CommandId", send(request)));
          case "GetCommandInvocation" -> invocation(request.get("CommandId").getAsString());
          case "LookupEvents" -> Map.of("Events", trail(request));
          case "FilterLogEvents" ->
              Map.of("events", log(request.get("filterPattern").getAsString()));
          default -> throw new IllegalArgumentException("the fake has no operation " + operation);
        };
    LoopbackServer.reply(exchange, 200, JSON.toJson(reply));
  }

  private String send(JsonObject request) throws IOException {
    String script = request.getAsJsonObject("Parameters").get("commands").getAsString();
    String instance = request.get("InstanceIds").getAsString();
    String id = UUID.randomUUID().toString();
    try {
      commands.put(
          id,
          instance.equals(CLIENT)
              ? Program.shell(
                      script.replace("/run/handoff-acceptance/seen.json", clientFile.toString()))
                  .run()
              : bed.node(bed.account().nodeWith(instance)).run("set +e\n" + script));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
    return id;
  }

  private Map<String, String> invocation(String id) {
    Program.Result result = Objects.requireNonNull(commands.get(id));
    return result.code() == 0
        ? Map.of("Status", "Success", "StandardOutputContent", result.output())
        : Map.of("Status", "Failed", "StandardErrorContent", result.output());
  }

  /** CloudTrail records whole seconds. */
  private List<Map<String, Object>> trail(JsonObject request) {
    String action =
        request
            .getAsJsonArray("LookupAttributes")
            .get(0)
            .getAsJsonObject()
            .get("AttributeValue")
            .getAsString();
    return bed.api().changes().stream()
        .filter(change -> action.equals(change.parameters().get("Action")))
        .map(change ->
            Map.<String, Object>of(
                "EventTime",
                change.at().getEpochSecond(),
                "CloudTrailEvent",
                JSON.toJson(change.parameters())))
        .toList();
  }

  private List<Map<String, String>> log(String word) {
    return bed.lambda()
        .log()
        .lines()
        .filter(line -> line.contains(word))
        .map(line -> Map.of("message", line))
        .toList();
  }
}
