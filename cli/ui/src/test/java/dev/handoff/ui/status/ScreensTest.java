package dev.handoff.ui.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Golden;
import dev.handoff.ui.text.AnsiColors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests screens at 80 and 120 columns, without colors. */
final class ScreensTest {

  private static final Path FOLDER = Path.of("src/test/resources/dev/handoff/ui/status");
  private static final Golden GOLDEN = Golden.ofProperty("handoff.golden", ScreensTest.class);
  private static final AnsiColors PLAIN = new AnsiColors(false);
  private static final AnsiColors COLOURED = new AnsiColors(true);

  static Stream<Arguments> screens() {
    return Arrays.stream(Views.values())
        .flatMap(view -> Stream.of(Arguments.of(view, 80), Arguments.of(view, 120)));
  }

  @ParameterizedTest
  @MethodSource("screens")
  void statusFitsTheScreen(Views view, int columns) throws IOException {
    List<String> lines = StatusText.lines(view.view(), columns, PLAIN);

    check("status-" + name(view), columns, lines);
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 120})
  void explainFitsTheScreen(int columns) throws IOException {
    check(
        "explain",
        columns,
        Stream.concat(
                ExplanationText.renderLines(Views.answer(), columns, PLAIN).stream(),
                ExplanationText.renderScores(Views.answer(), columns, PLAIN).stream())
            .toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 120})
  void manyClustersFitTheScreen(int columns) throws IOException {
    check("fleet", columns, ClusterListText.renderLines(fleet(), columns, PLAIN));
  }

  @ParameterizedTest
  @EnumSource
  void colorsDoNotChangeTheText(Views view) {
    String coloured = String.join("\n", StatusText.lines(view.view(), 80, COLOURED));

    assertTrue(coloured.contains("\u001b["), coloured);
    assertEquals(
        String.join("\n", StatusText.lines(view.view(), 80, PLAIN)),
        coloured.replaceAll("\u001b\\[[0-9]+m", ""));
  }

  @Test
  void eachProblemHasItsOwnMark() {
    Map<Views, ClusterHealth.Level> levels =
        Arrays.stream(Views.values())
            .collect(Collectors.toMap(v -> v, v -> ClusterHealth.of(v.view()).level()));

    assertEquals(
        Map.of(
            Views.WELL, ClusterHealth.Level.OK,
            Views.NO_RESERVE, ClusterHealth.Level.DEGRADED,
            Views.MOVING, ClusterHealth.Level.MOVING,
            Views.DOWN, ClusterHealth.Level.DOWN,
            Views.ON_HOLD, ClusterHealth.Level.UNKNOWN),
        levels);
  }

  @ParameterizedTest
  @ValueSource(strings = {"NO_COLOR=1", "TERM=dumb"})
  void colorsCanBeDisabled(String variable) {
    List<String> output = List.of(variable.split("=", -1));
    Map<String, String> environment = Map.of(output.getFirst(), output.getLast());

    assertFalse(AnsiColors.of(AnsiColors.When.AUTO, environment, true).isOn());
    assertTrue(AnsiColors.of(AnsiColors.When.ALWAYS, environment, false).isOn());
    assertTrue(AnsiColors.of(AnsiColors.When.AUTO, Map.of("NO_COLOR", ""), true).isOn());
    assertFalse(AnsiColors.of(AnsiColors.When.AUTO, Map.of(), false).isOn());
    assertFalse(AnsiColors.of(AnsiColors.When.NEVER, Map.of(), true).isOn());
  }

  private static List<ClusterView> fleet() {
    return Arrays.stream(Views.values())
        .map(each -> {
          ClusterView view = each.view();
          return new ClusterView(
              name(each),
              view.at(),
              List.of(),
              view.maintenance(),
              view.hold(),
              view.deletionPolicy(),
              view.nodes(),
              view.groups(),
              view.addresses(),
              view.constraints(),
              view.runtimeConstraints(),
              view.incidents(),
              List.of(),
              null);
        })
        .toList();
  }

  private static String name(Views view) {
    return view.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static void check(String name, int columns, List<String> lines) throws IOException {
    lines.forEach(line -> assertTrue(line.length() <= columns, line));
    Files.createDirectories(FOLDER);
    GOLDEN.check(FOLDER.resolve(name + "-" + columns + ".txt"), lines);
  }
}
