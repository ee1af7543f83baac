package dev.handoff.commands.example;

import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.commands.Handoff;
import dev.handoff.lab.node.JavaProcess;
import dev.handoff.lab.scenario.Scenario;
import dev.handoff.lab.scenario.ScenarioReader;
import dev.handoff.lab.scenario.ScenarioResult;
import dev.handoff.ui.Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The output of a {@code handoff lab --json --scenario FILE} process.
 *
 * @param labPid its process id
 * @param events its lines, in order
 * @param troubles its standard error
 */
record Play(
    Scenario scenario, long labPid, int exitCode, List<JsonObject> events, String troubles) {

  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  Play {
    events = List.copyOf(events);
  }

  /**
   * Runs a scenario to completion.
   *
   * @param home the home directory for the lab file
   */
  static Play of(Path scenario, Path home) throws IOException, InterruptedException {
    Scenario read = read(scenario);
    Path out = home.resolve("out");
    Path err = home.resolve("err");
    Process process =
        JavaProcess.newLabChildProcess(
                List.of("-Duser.home=" + home, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                home.toString(),
                Handoff.class.getName(),
                "lab",
                "--json",
                "--scenario",
                scenario.toString())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroy();
      process.waitFor();
    }
    List<JsonObject> events =
        Files.readAllLines(out).stream()
            .filter(line -> line.startsWith("{"))
            .map(line -> JsonParser.parseString(line).getAsJsonObject())
            .toList();
    return new Play(read, process.pid(), process.exitValue(), events, Files.readString(err));
  }

  private static Scenario read(Path file) {
    return switch (ScenarioReader.read(file, new Variables(Map.of()))) {
      case ScenarioResult.Valid valid -> valid.scenario();
      case ScenarioResult.Invalid invalid -> throw new IllegalArgumentException("" + invalid);
    };
  }

  boolean cameTrue() {
    return exitCode == 0;
  }

  /** Describes a failed run. */
  String failure() {
    StringBuilder words = new StringBuilder(scenario.name() + " did not come true");
    words.append(" (exit code ").append(exitCode).append("):\n");
    events.forEach(event -> words.append(event).append('\n'));
    return words.append(troubles).toString();
  }

  /** Returns the operator's session, without values that vary between runs. */
  List<String> transcript() {
    Map<Integer, List<String>> shown = new TreeMap<>();
    for (JsonObject event : events) {
      if (event.get("event").getAsString().equals("shown")) {
        shown.put(
            event.get("index").getAsInt(),
            event.getAsJsonArray("lines").asList().stream().map(JsonElement::getAsString).toList());
      }
    }
    return Transcript.of(scenario, shown);
  }

  /** Returns the command lines of lab processes still alive after a grace period. */
  List<String> processesLeft() {
    try {
      return await().until(this::started, List::isEmpty);
    } catch (ConditionTimeoutException e) {
      return started();
    }
  }

  private List<String> started() {
    return ProcessHandle.allProcesses()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains("handoff-lab-" + labPid + "-"))
        .toList();
  }
}
