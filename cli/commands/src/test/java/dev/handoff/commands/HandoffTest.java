package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.LinuxOnly;
import dev.handoff.testing.Program;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class HandoffTest {

  private static final String GOOD =
      """
      cluster: web
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      self-fencing: {do: ignore}
      groups:
        front:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: process, command: [handoff-demo-server], port: 8080}
      """;

  @TempDir private Path directory = Path.of("");
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  static Stream<Arguments> wrongSpecs() {
    String bomb =
        """
        a: &a [x, x, x, x, x, x, x, x, x]
        b: &b [*a, *a, *a, *a, *a, *a, *a, *a, *a]
        c: &c [*b, *b, *b, *b, *b, *b, *b, *b, *b]
        d: &d [*c, *c, *c, *c, *c, *c, *c, *c, *c]
        e: &e [*d, *d, *d, *d, *d, *d, *d, *d, *d]
        f: &f [*e, *e, *e, *e, *e, *e, *e, *e, *e]
        """;
    return Stream.of(
        Arguments.of("an unknown key", GOOD.replace("groups:", "gruops:"), "'gruops'"),
        Arguments.of("a wrong type", GOOD.replace("8080", "many"), "'port'"),
        Arguments.of("a node that is there twice", GOOD.replace("  b:", "  a:"), "appears twice"),
        Arguments.of(
            "an address without an interface",
            GOOD.replace("{instance: i-2, interface: eni-2}", "{}"),
            "interface"),
        Arguments.of(
            "a duration without a unit",
            GOOD + "heartbeat: {interval: 2, timeout: 8s}\n",
            "no unit"),
        Arguments.of("a password", GOOD.replace("-server]", "-server, --password=x]"), "password"),
        Arguments.of("an alias bomb", bomb, "alias"),
        Arguments.of("5 MB", GOOD + "#".repeat(5 << 20), "larger than"),
        Arguments.of("a binary file", "\u0000\u0001\u0002ELF", "is not text"),
        Arguments.of("an empty file", "", "empty"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("wrongSpecs")
  void rejectsInvalidSpecWithOneMessage(String what, String text, String hint) throws IOException {
    Path spec = write("cluster.yaml", text);
    Path scenario = write("scenario.yaml", "spec: cluster.yaml\nsteps:\n  - wait: 1s\n");

    String validate = refused("validate", spec.toString());
    String lab = refused("lab", spec.toString());
    String played = refused("lab", "--scenario", scenario.toString());

    assertTrue(validate.contains(hint), what + ": " + validate);
    assertTrue(validate.startsWith(spec + ":"), validate);
    assertEquals(validate, lab);
    assertEquals(validate, played);
    assertFalse(validate.contains("\tat "), validate);
  }

  @Test
  void summarizesValidSpec() throws IOException {
    Path spec = write("cluster.yaml", GOOD);

    assertEquals(ExitCode.DONE, run("validate", spec.toString()));
    assertEquals(spec + ": cluster web with 2 nodes, 1 group, 1 address", out.toString().strip());
  }

  /**
   * Builds layers of two groups, each following both of the previous layer. Paths double per layer.
   */
  private static String overlyComplexSpec() {
    StringBuilder spec = new StringBuilder(GOOD);
    StringBuilder constraints = new StringBuilder("constraints:\n");
    for (int layer = 0; layer < 15; layer++) {
      for (String side : List.of("a", "b")) {
        spec.append(
            "  %1$s: {resources: {s%1$s: {type: systemd, unit: u%1$s}}}\n".formatted(side + layer));
        for (String other : List.of("a", "b")) {
          constraints.append(
              layer == 0
                  ? ""
                  : "  - {type: colocation, group: %s%d, with: %s%d, score: 10}\n"
                      .formatted(side, layer, other, layer - 1));
        }
      }
    }
    return spec.append(constraints).toString();
  }

  @Test
  void rejectsSpecTooComplexToEvaluate() throws IOException {
    Path spec = write("cluster.yaml", overlyComplexSpec());

    String validate = refused("validate", spec.toString());

    assertTrue(
        validate.startsWith(spec + ":1:1: the spec is refused: colocations fan out"), validate);
    assertEquals(validate, refused("lab", spec.toString()));
  }

  @Test
  void aVariableOfTheSpecIsSetOnTheCommandLine() throws IOException {
    Path spec = write("cluster.yaml", GOOD.replace("eipalloc-1", "{{allocation}}"));

    assertTrue(refused("validate", spec.toString()).contains("--set allocation=VALUE"));
    assertEquals(ExitCode.DONE, run("validate", spec.toString(), "--set", "allocation=eipalloc-1"));
  }

  @Test
  void aScenarioCanBeValidatedToo() throws IOException {
    write("cluster.yaml", GOOD);
    Path scenario = write("scenario.yaml", "spec: cluster.yaml\nsteps:\n  - wait: 1s\n");

    assertEquals(ExitCode.DONE, run("validate", "--scenario", scenario.toString()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "moev web",
        "move",
        "lab --dashboard 65536",
        "dashboard --port web",
        "report web --epoch last",
        "lab --schedule 5",
        "lab a.yaml --scenario b.yaml",
        "validate",
        "move web --lifetime never",
        "destroy",
        "destroy --addresses release",
        "maintenance perhaps"
      })
  void wrongUsageIsExitCode2(String line) {
    String[] args = line.isEmpty() ? new String[0] : line.split(" ", -1);

    assertEquals(ExitCode.BAD_INPUT, run(args), line);
    assertFalse(err.toString().isBlank());
  }

  @Test
  void unreachableLabExitsWith3() {
    assertEquals(
        ExitCode.UNREACHABLE, run("status", "--endpoint", "http://127.0.0.1:1"), err::toString);
    assertTrue(err.toString().contains("no lab runs at http://127.0.0.1:1"), err.toString());
  }

  @Test
  void anAtSignReadsNoFile() throws IOException {
    String argument = "@" + write("words", "contents");

    assertTrue(refused("validate", argument).contains(argument), err::toString);
  }

  @Test
  void versionWorksWithoutDashes() {
    assertTrue(inAShell("version").orFail().output().startsWith("handoff "));
  }

  @LinuxOnly
  @ParameterizedTest
  @ValueSource(strings = {"--help", "validate cluster.yaml"})
  void failsIfItsOutputCannotBeWritten(String arguments) throws IOException {
    write("cluster.yaml", GOOD);

    Program.Result result = inAShell(arguments + " >/dev/full");

    assertEquals(ExitCode.FAILED, result.code(), result::output);
    assertTrue(result.output().contains("standard output could not be written"), result::output);
  }

  @LinuxOnly
  @Test
  void aClosedPipeCausesNoMessage() {
    assertEquals("", inAShell("--help | true").output());
  }

  @ParameterizedTest
  @CsvSource({
    "restart, sudo systemctl restart UNIT",
    "stop, target-role: stopped",
    "start, handoff online NODE",
    "failover, handoff move GROUP",
    "stauts, Did you mean 'handoff status'?",
    "resync, lists the commands"
  })
  void anUnknownCommandExplainsTheWayAndDoesNotSuggestDestroy(String command, String hint) {
    String message = refused(command, "web");

    assertTrue(message.contains(hint) && !message.contains("destroy"), message);
  }

  private Program.Result inAShell(String arguments) {
    return Program.shell("\"$JDK/bin/java\" " + Handoff.class.getName() + " " + arguments)
        .with(Map.of("JDK", System.getProperty("java.home"), "CLASSPATH", Program.classPath()))
        .run(directory);
  }

  private String refused(String... args) {
    err.getBuffer().setLength(0);
    assertEquals(ExitCode.BAD_INPUT, run(args), err::toString);
    return err.toString();
  }

  private int run(String... args) {
    CommandLine line = Handoff.commandLine(System.getenv());
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    return line.execute(args);
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.writeString(file, text, StandardCharsets.UTF_8);
    return file;
  }
}
