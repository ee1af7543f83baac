package dev.handoff.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.ci.SystemTests;
import dev.handoff.installation.Policies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fails within seconds after an edit of the manual that would break a test of many minutes. */
final class ExcerptTest {

  private static final Path SOURCES = Path.of("src/test/java");

  /** A string that is nothing but the path of a page, or its end. */
  private static final Pattern PAGE = Pattern.compile("\"[\\w./-]*\\.md\"");

  @ParameterizedTest
  @EnumSource
  void theManualHasWhatASlowTestReads(Excerpt excerpt) throws IOException {
    assertFalse(excerpt.text().isBlank());
  }

  @ParameterizedTest
  @EnumSource(names = {"INIT_COMMAND", "INIT_NEXT_COMMANDS"})
  void theTutorialShowsTheOutputOfEachCommand(Excerpt commands) throws IOException {
    for (String command : commands.lines()) {
      assertFalse(commands.outputOf(command).isEmpty());
    }
  }

  @Test
  void theRunbookHasTheHeadingsThatTheBrowserSearchesFor() throws IOException {
    List<String> page = Files.readAllLines(Policies.root().resolve("docs/guides/paged.md"));

    assertEquals("# " + AlertSearch.TITLE, page.getFirst());
    for (AlertSearch alert : AlertSearch.ALL) {
      assertTrue(
          page.stream().anyMatch(line -> line.startsWith("#") && line.contains(alert.heading())),
          alert::toString);
    }
  }

  @Test
  void onlyTestsOfTheDefaultLevelOpenAPageThemselves() throws IOException {
    Set<String> quick = SystemTests.classes("!full & !on-demand");
    quick.removeAll(SystemTests.classes("full | on-demand"));
    List<String> others = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = SOURCES.relativize(file).toString().replace(".java", "").replace('/', '.');
        if (!quick.contains(name) && PAGE.matcher(Files.readString(file)).find()) {
          others.add(name);
        }
      }
    }

    assertEquals(List.of(Excerpt.class.getName()), others, "give their pages to Excerpt");
  }
}
