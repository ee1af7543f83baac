package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.events.text.Durations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The documentation page of monitors and probes. */
class SpecPageTest {

  private static final String PAGE = SpecFiles.text(Path.of("../../docs/reference/monitors.md"));
  private static final JsonObject DEFINITIONS =
      JsonParser.parseString(SpecSchema.TEXT).getAsJsonObject().getAsJsonObject("$defs");

  private static final List<String> DESCRIBED =
      List.of(
          "monitor",
          "httpQuestion",
          "processQuestion",
          "ping",
          "tcpProbe",
          "commandProbe",
          "diskProbe",
          "loadProbe");

  @Test
  void namesEveryKeyOfMonitorsAndProbes() {
    List<String> missing = new ArrayList<>();
    for (String definition : DESCRIBED) {
      missing.addAll(unnamed(definition, DEFINITIONS.getAsJsonObject(definition)));
    }
    JsonObject http = DEFINITIONS.getAsJsonObject("httpQuestion").getAsJsonObject("properties");
    missing.addAll(unnamed("tls", http.getAsJsonObject("tls")));

    assertEquals(List.of(), missing);
  }

  private static List<String> unnamed(String definition, JsonObject schema) {
    return schema.getAsJsonObject("properties").keySet().stream()
        .filter(key -> !PAGE.contains("`" + key + "`"))
        .map(key -> definition + "." + key)
        .toList();
  }

  @Test
  void showsTheDefaultsOfTheReader() {
    for (String row :
        List.of(
            "| `interval` | `" + Durations.format(MonitorReader.DEFAULT_INTERVAL) + "` |",
            "| `timeout` | `"
                + Durations.format(MonitorReader.DEFAULT_TIMEOUT)
                + "`, or the interval")) {
      assertEquals(true, PAGE.contains(row), row);
    }
  }
}
