package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.commands.status.StatusCommand;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.status.ClusterHealth;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.Views;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the documentation matches {@code status --json}. */
final class StatusPageTest {

  private static final Path PAGE = Path.of("../../docs/reference/status.md");
  private static final String BEGIN = "```json\n";
  private static final Gson PRETTY =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

  @Test
  void documentedExampleMatchesOutput() throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf(BEGIN) + BEGIN.length();
    int end = page.indexOf("```", begin);
    String printed = PRETTY.toJson(StatusCommand.toJsonLine(Views.NO_RESERVE.view())) + "\n";

    if ("write".equals(System.getProperty("handoff.golden"))) {
      Files.writeString(PAGE, page.substring(0, begin) + printed + page.substring(end));
      page = Files.readString(PAGE);
    }

    assertEquals(printed, page.substring(begin, page.indexOf("```", begin)));
  }

  @Test
  void everyMemberIsDocumented() throws IOException {
    String page = Files.readString(PAGE);
    Set<String> members =
        Arrays.stream(ClusterView.class.getRecordComponents())
            .map(RecordComponent::getName)
            .filter(name -> !page.contains("`" + name + "`") && !page.contains("\"" + name + "\""))
            .collect(Collectors.toCollection(TreeSet::new));

    assertEquals(Set.of(), members);
  }

  @ParameterizedTest
  @EnumSource
  void everyKindOfProblemIsDocumented(ClusterHealth.ProblemKind kind) throws IOException {
    String table = Files.readString(PAGE).split("### Kinds of problems", -1)[1];

    assertTrue(table.contains("`" + Kebab.of(kind) + "`"));
  }

  @ParameterizedTest
  @CsvSource({
    "NO_RESERVE, cannot-fail-over front",
    "MOVING, group-moving front node-unreachable srv-lb01",
    "DOWN, group-down front node-shut-down srv-lb02",
    "ON_HOLD, group-unknown front held standby srv-lb01"
  })
  void problemsNameTheirKindAndSubject(Views sample, String expected) {
    String printed =
        StatusCommand.toJsonLine(sample.view()).getAsJsonArray("problems").asList().stream()
            .flatMap(
                problem -> Stream.of("kind", "group", "node").map(problem.getAsJsonObject()::get))
            .filter(Objects::nonNull)
            .map(JsonElement::getAsString)
            .collect(Collectors.joining(" "));

    assertEquals(expected, printed);
  }

  @Test
  void aHoldHasItsKind() {
    JsonObject hold = StatusCommand.toJsonLine(Views.ON_HOLD.view()).getAsJsonObject("hold");

    assertEquals("all-unreachable", hold.get("kind").getAsString());
  }

  @Test
  void lineStartsWithTimeAndHealth() {
    JsonObject line = StatusCommand.toJsonLine(Views.DOWN.view());

    assertEquals(
        List.of("at", "event", "level", "problems"), line.keySet().stream().limit(4).toList());
    assertEquals("down", line.get("level").getAsString());
  }
}
