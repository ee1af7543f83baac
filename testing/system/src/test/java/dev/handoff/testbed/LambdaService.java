package dev.handoff.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.testing.aws.LambdaProcess;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;

/**
 * A fake of what invokes the zip, written from Lambda's guide: the Invoke API, the schedule, and
 * the stream's event source. That polls four times a second, and keeps the order only within each
 * node's beats. An invocation gets a process that is idle, so a slow one holds up no other.
 */
public final class LambdaService implements AutoCloseable {

  /** One for each of two nodes, and one for an operator or the schedule. */
  private static final int PROCESSES = 3;

  private static final long POLL_MILLIS = 250;
  private static final String SCHEDULE = "{\"source\":\"aws.scheduler\"}";

  private final List<LocalFunction> processes = new ArrayList<>();
  private final BlockingDeque<LocalFunction> idle = new LinkedBlockingDeque<>();
  private final ConcurrentMap<JsonElement, Lane> laneByNode = new ConcurrentHashMap<>();
  private final ScheduledExecutorService triggers = Executors.newScheduledThreadPool(2);
  private final Future<?> polling;
  private final Future<?> schedule;
  private final LoopbackServer api;
  private volatile boolean isDown;

  /** How a process of the function starts. */
  public enum Start {
    /** Its first failover is slow, which matters to no test. */
    COLD,

    /** As under SnapStart. That takes ten seconds of a processor, and a measurement needs it. */
    FROM_SNAPSHOT
  }

  /** Starts the processes and the triggers. */
  LambdaService(Path zip, String installation, URI ec2AndSns, Start start) throws IOException {
    URI store = DynamoDbLocalServer.shared().endpoint();
    for (int i = 0; i < PROCESSES; i++) {
      processes.add(
          start == Start.COLD
              ? LocalFunction.start(zip, ec2AndSns, installation, LambdaProcess.LAMBDA_FLAGS)
              : LocalFunction.fromSnapshot(zip, store, ec2AndSns, installation));
    }
    processes.forEach(process -> process.invoke(SCHEDULE));
    idle.addAll(processes);
    api =
        LoopbackServer.start(exchange -> {
          String event = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          LoopbackServer.reply(exchange, 200, invoke(event));
        });
    polling = triggers.scheduleAtFixedRate(this::poll, 0, POLL_MILLIS, MILLISECONDS);
    schedule = triggers.scheduleAtFixedRate(() -> invoke(SCHEDULE), 1, 1, MINUTES);
  }

  public URI endpoint() {
    return api.endpoint();
  }

  /** Begins or ends an outage, in which every invocation is lost. */
  public void setDown(boolean down) {
    isDown = down;
  }

  /** Does now what the schedule does every minute. */
  public void runSchedule() {
    // A trigger that has thrown never runs again, and the cluster would only look slow.
    if (polling.isDone()) {
      throw new IllegalStateException("the stream is no longer read", polling.exceptionNow());
    }
    invoke(SCHEDULE);
  }

  /** Sends a command without the checks of {@code handoff}, and returns the function's reply. */
  public String send(String cluster, OperatorCommand command) {
    return invoke(
        "{\"operator\": {\"cluster\": \"%s\", \"by\": \"test\", \"command\": %s}}"
            .formatted(cluster, Json.write(command, OperatorCommand.class)));
  }

  private void poll() {
    for (String event : processes.getFirst().pump().poll().stream().toList()) {
      JsonParser.parseString(event).getAsJsonObject().getAsJsonArray("Records").asList().stream()
          .collect(
              Collectors.groupingBy(
                  record -> record.getAsJsonObject().getAsJsonObject("dynamodb").get("Keys")))
          .forEach(
              (node, records) -> laneByNode.computeIfAbsent(node, _ -> new Lane()).add(records));
    }
  }

  /** One node's beats. Those that arrive during an invocation make up the next batch. */
  private final class Lane {
    private final BlockingQueue<JsonElement> waiting = new LinkedBlockingQueue<>();
    private final ExecutorService caller = Executors.newSingleThreadExecutor();

    void add(List<JsonElement> records) {
      waiting.addAll(records);
      caller.execute(this::deliver);
    }

    private void deliver() {
      List<JsonElement> batch = new ArrayList<>();
      if (waiting.drainTo(batch) > 0) {
        invoke("{\"Records\":" + batch + "}");
      }
    }
  }

  private String invoke(String event) {
    if (isDown) {
      return "";
    }
    try {
      LocalFunction process = idle.takeFirst();
      try {
        return process.invoke(event).body();
      } finally {
        idle.addFirst(process);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  /** Returns the stored record of a cluster. */
  public ClusterRecord record(String cluster) {
    return processes.getFirst().record(cluster);
  }

  /** Returns what the processes have logged, one after the other. */
  public String log() {
    return processes.stream().map(LocalFunction::output).collect(Collectors.joining());
  }

  @Override
  public void close() throws IOException {
    polling.cancel(false);
    schedule.cancel(false);
    triggers.close();
    laneByNode.values().forEach(lane -> lane.waiting.clear());
    laneByNode.values().forEach(lane -> lane.caller.close());
    api.close();
    for (LocalFunction process : processes) {
      process.close();
    }
  }
}
