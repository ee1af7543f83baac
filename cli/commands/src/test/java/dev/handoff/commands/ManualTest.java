package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Tests that man pages and completion match the CLI. */
final class ManualTest {

  @TempDir private Path folder = Path.of("");

  static Stream<String> commands() {
    return Handoff.commandLine(Map.of()).getSubcommands().keySet().stream();
  }

  private static String run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = Handoff.commandLine(Map.of());
    line.setOut(new PrintWriter(out));
    line.setErr(new PrintWriter(err));
    assertEquals(ExitCode.DONE, line.execute(args), err::toString);
    return out.toString();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandHasAPageWithAllOptions(String command) {
    String page = run("man", command);

    CommandLine line =
        Objects.requireNonNull(Handoff.commandLine(Map.of()).getSubcommands().get(command));
    for (OptionSpec option : line.getCommandSpec().options()) {
      String longest = option.longestName().replace("-", "\\-");
      assertTrue(page.contains(longest), () -> option + " is not in:\n" + page);
    }
    assertTrue(page.startsWith(".TH \"HANDOFF\\-"), page);
  }

  @Test
  void thePagesAreWrittenWhereManFindsThem() throws IOException {
    run("man", "--into", folder.toString());

    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(commands().count() + 1, files.count());
    }
    assertTrue(Files.readString(folder.resolve("handoff.1")).contains("failcount"));
  }
}
