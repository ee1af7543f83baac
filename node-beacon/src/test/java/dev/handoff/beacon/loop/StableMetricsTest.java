package dev.handoff.beacon.loop;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.metrics.Exposed;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Compares the metrics of a real loop with {@code stable-metrics.txt} and with the manual. Users'
 * alerting rules depend on every line of that file, so add lines manually and never change one.
 */
@LinuxOnly // The metrics of the process come from /proc.
class StableMetricsTest {
  private static final Path PROMISED = Path.of("src/test/resources/stable-metrics.txt");
  private static final Path MANUAL = Path.of("../docs/reference/metrics.md");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  /** The labels whose values depend on the cluster. The values of all others are promised. */
  private static final Set<String> FREE_LABELS =
      Set.of("cluster", "group", "monitor", "node", "peer", "service", "target", "version");

  private static final Map<Check, String> SPEC_KEYS =
      Map.of(
          Check.Http.ofUrl("http://a/"),
          "http",
          Check.Tcp.connectOnly("a", 80),
          "tcp",
          new Check.AnyOf(List.of(Check.Tcp.connectOnly("a", 80), Check.Tcp.connectOnly("b", 80))),
          "tcp",
          new Check.Udp("a", 7, "ping", null),
          "udp",
          new Check.Dns("a", 53, "example.com", "A", null),
          "dns",
          new Check.Haproxy(null),
          "haproxy",
          new Check.Command(List.of("true")),
          "command",
          new Check.PidFile("/run/proxy.pid", null),
          "process",
          new Check.Processes("proxy", 1),
          "process",
          new Check.Own(),
          "built-in");

  private final Exposed metrics =
      CheckedProxy.start(SPEC_KEYS.keySet().stream().map(Plans::monitor).toArray(Monitor[]::new))
          .metrics();

  @Test
  void nothingPromisedHasGone() throws IOException {
    assertEquals(List.of(), difference(Files.readAllLines(PROMISED), describeMetrics()));
  }

  @Test
  void everythingExposedIsPromised() throws IOException {
    assertEquals(
        List.of(),
        difference(describeMetrics(), Files.readAllLines(PROMISED)),
        "append to " + PROMISED);
  }

  @Test
  void everyKindOfCheckIsLabelledWithItsKeyInTheSpec() {
    assertEquals(
        Set.of(Check.class.getPermittedSubclasses()),
        SPEC_KEYS.keySet().stream().map(Check::getClass).collect(toSet()));
    SPEC_KEYS.forEach((check, key) -> {
      var exposed = CheckedProxy.start(Plans.monitor(check)).metrics().labelValues();
      assertEquals(
          Set.of(key), exposed.getOrDefault("handoff_monitor_runs_total", Map.of()).get("check"));
    });
  }

  @Test
  void theManualListsEachMetricWithItsLabelsAndResults() throws IOException {
    Map<String, Set<String>> documented = new TreeMap<>();
    for (String row : Files.readAllLines(MANUAL)) {
      if (row.startsWith("| `handoff_")) {
        String[] cells = row.split("\\|", -1);
        codeIn(cells[1]).forEach(name -> documented.put(name, codeIn(cells[2])));
      }
    }
    Map<String, Set<String>> exposed = new TreeMap<>();
    metrics
        .labelValues()
        .forEach((name, labels) -> {
          Set<String> words = new TreeSet<>(labels.keySet());
          words.addAll(labels.getOrDefault("result", Set.of()));
          exposed.put(name, words);
        });

    assertEquals(exposed, documented);
  }

  @Test
  void theManualListsEachStateAndCheck() throws IOException {
    String manual = Files.readString(MANUAL);
    for (String label : List.of("state", "check")) {
      String item =
          manual
              .lines()
              .filter(line -> line.startsWith("- `" + label + "`"))
              .findFirst()
              .orElseThrow();
      for (var labels : metrics.labelValues().values()) {
        assertTrue(codeIn(item).containsAll(labels.getOrDefault(label, Set.of())), item);
      }
    }
  }

  /** Returns a line for each metric's type, each free label, and each value of the other labels. */
  private List<String> describeMetrics() {
    List<String> lines = new ArrayList<>();
    metrics
        .labelValues()
        .forEach((name, labels) -> {
          lines.add(name + " " + metrics.typeOf(name));
          labels.forEach((label, values) -> {
            for (String value : FREE_LABELS.contains(label) ? Set.of("*") : values) {
              lines.add(name + " " + label + "=" + value);
            }
          });
        });
    return lines;
  }

  private static List<String> difference(List<String> lines, List<String> others) {
    return lines.stream().filter(line -> !others.contains(line)).toList();
  }

  private static Set<String> codeIn(String markdown) {
    return CODE.matcher(markdown).results().map(code -> code.group(1)).collect(toSet());
  }
}
