package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.connection.UserAccounts;
import dev.handoff.commands.init.InitCommand;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.ExitCode;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** The result of {@code handoff init} with the real account readers. */
record InitRun(int code, String output, Path folder) {

  /** Runs the command. With answers, it behaves as on a terminal. */
  static InitRun of(
      Map<String, String> environment, Path folder, String options, String... answers) {
    Optional<BufferedReader> terminal =
        answers.length == 0
            ? Optional.empty()
            : Optional.of(new BufferedReader(new StringReader(String.join("\n", answers) + "\n")));
    CommandLine line = Handoff.commandLineFor(new Subcommands(environment), "init");
    line.getCommandSpec().removeSubcommand("init");
    line.addSubcommand(
        new InitCommand(new UserAccounts(environment), Path.of("../.."), () -> terminal));
    List<String> words = new ArrayList<>(List.of(("init " + options).strip().split(" ", -1)));
    words.add("--output=" + folder);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    int code = line.setOut(out).setErr(out).execute(words.toArray(String[]::new));
    return new InitRun(code, text.toString(), folder);
  }

  ClusterSpec spec() {
    assertEquals(ExitCode.DONE, code, output);
    return assertInstanceOf(SpecResult.Valid.class, SpecReader.read(folder.resolve("cluster.yaml")))
        .spec();
  }

  Address address() {
    return spec().addresses().findFirst().orElseThrow();
  }

  void assertPrints(String words) {
    assertTrue(output.contains(words), output);
  }

  void assertFails(int expected, String words) {
    assertEquals(expected, code, output);
    assertPrints(words);
    assertFalse(Files.exists(folder.resolve("cluster.yaml")));
  }
}
