package dev.handoff.installation.terraform;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Fakes what moto only records: Lambda's Invoke and stream trigger, which here run the real zip,
 * and Run Command of Systems Manager, which here runs the script on a booted machine.
 */
final class MissingServices implements AutoCloseable {

  private static final Gson JSON = new Gson();

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final LocalFunction function;
  private final Function<String, VirtualMachine> machineOfInstance;
  private final ScheduledFuture<?> trigger;
  private volatile Program.@Nullable Result lastCommand;

  MissingServices(URI moto, String installation, Function<String, VirtualMachine> machineOfInstance)
      throws IOException {
    this.function = LocalFunction.start(moto, installation);
    this.machineOfInstance = machineOfInstance;
    server.createContext("/", this::answer);
    server.start();
    trigger =
        clock.scheduleWithFixedDelay(
            () -> function.pump().poll().ifPresent(function::invoke),
            0,
            250,
            TimeUnit.MILLISECONDS);
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Does what the schedule does every minute. */
  void schedule() {
    function.invoke("{\"source\":\"aws.scheduler\"}");
  }

  String functionLog() {
    return function.output();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      String reply =
          switch (exchange.getRequestHeaders().getFirst("X-Amz-Target")) {
            case null -> function.invoke(request).body();
            case "AmazonSSM.SendCommand" -> send(JsonParser.parseString(request).getAsJsonObject());
            default -> invocation();
          };
      byte[] bytes = reply.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, bytes.length);
      exchange.getResponseBody().write(bytes);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String send(JsonObject request) throws IOException, InterruptedException {
    String script = request.getAsJsonObject("Parameters").get("commands").getAsString();
    lastCommand =
        machineOfInstance.apply(request.get("InstanceIds").getAsString()).run("set +e\n" + script);
    return JSON.toJson(Map.of("Command", Map.of("CommandId", UUID.randomUUID().toString())));
  }

  private String invocation() {
    Program.Result result = lastCommand;
    if (result == null) {
      return "{}";
    }
    return JSON.toJson(
        result.code() == 0
            ? Map.of("Status", "Success", "StandardOutputContent", result.output())
            : Map.of("Status", "Failed", "StandardErrorContent", result.output()));
  }

  @Override
  public void close() throws IOException {
    trigger.cancel(false);
    clock.shutdown();
    server.stop(0);
    function.close();
  }
}
