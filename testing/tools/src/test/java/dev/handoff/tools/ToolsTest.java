package dev.handoff.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.Handoff;
import dev.handoff.commands.Subcommands;
import dev.handoff.ui.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ToolsTest {

  @Test
  void onlyACloneHasTheTestTools() {
    Set<String> added = new TreeSet<>(Tools.commandLine(Map.of()).getSubcommands().keySet());

    added.removeAll(Handoff.commandLine(new Subcommands(Map.of())).getSubcommands().keySet());

    assertEquals(Set.of("acceptance", "chaos", "simulate"), added);
  }

  @ParameterizedTest
  @CsvSource({
    "--cloud aws, needs --endpoint",
    "--cloud gcp, gcp",
    "--endpoint http://127.0.0.1:1, requires --cloud aws"
  })
  void labRefusesAnIncompleteChoiceOfCloud(String options, String message) {
    StringWriter err = new StringWriter();
    CommandLine line = Tools.commandLine(Map.of()).setErr(new PrintWriter(err, true));

    int code =
        line.execute(
            ("lab ../../infra/examples/quickstart/cluster.yaml " + options).split(" ", -1));

    assertEquals(ExitCode.BAD_INPUT, code, err::toString);
    assertTrue(err.toString().contains(message), err::toString);
  }
}
