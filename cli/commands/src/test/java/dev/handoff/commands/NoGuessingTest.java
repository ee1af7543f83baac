package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.connection.RunningLabs;
import dev.handoff.lab.client.LabFile;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the CLI rejects ambiguous input. */
final class NoGuessingTest {
  static final String IMPORTED =
      """
      cluster: web # i-FILL-IN-lb1 and i-FILL-IN-lb2 came from the import
      nodes:
        lb1: {instance: i-FILL-IN-lb1}
      self-fencing: {do: ignore}
      groups: {front: {resources: {httpd: {type: systemd, unit: httpd}}}}
      """;

  private static final List<LabFile.Endpoint> LABS =
      List.of(
          new LabFile.Endpoint("web", 1, "http://127.0.0.1:1", "t"),
          new LabFile.Endpoint("mail", 2, "http://127.0.0.1:2", "t"));

  private final Terminal terminal = new Terminal();

  @Test
  void validateListsPlaceholders(@TempDir Path folder) throws IOException {
    Path spec = Files.writeString(folder.resolve("web.yaml"), IMPORTED);
    assertEquals(ExitCode.FAILED, terminal.run("validate", spec.toString()));
    terminal.assertError("web.yaml:3:19: i-FILL-IN-lb1 is a placeholder");
  }

  @ParameterizedTest
  @ValueSource(strings = {"validate", "apply", "apply --dry-run"})
  void aSpecWithoutAChoiceOfProtectionIsRefused(String command, @TempDir Path folder)
      throws IOException {
    Path spec =
        Files.writeString(folder.resolve("web.yaml"), IMPORTED.replaceAll("self-fencing.*\n", ""));

    assertEquals(ExitCode.BAD_INPUT, terminal.run((command + " " + spec).split(" ")));
    terminal.assertError("web.yaml:4:30: 'httpd' must run on only one node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"validate", "apply", "apply --dry-run"})
  void aSpecWithAPasswordIsRefused(String command, @TempDir Path folder) throws IOException {
    String check = "unit: httpd, backup-check: [/bin/check, --password=x]";
    Path spec =
        Files.writeString(folder.resolve("web.yaml"), IMPORTED.replace("unit: httpd", check));

    assertEquals(ExitCode.BAD_INPUT, terminal.run((command + " " + spec).split(" ")));
    terminal.assertError("web.yaml:5:93: an argument of 'backup-check' holds a password");
  }

  @Test
  void aGoTemplateIsNoVariable(@TempDir Path folder) throws IOException {
    String check =
        "unit: httpd, backup-check: [docker, '{{.Id}} {{range .Args}}{{.}}{{end}}', '{{id}}']";
    Path spec =
        Files.writeString(
            folder.resolve("web.yaml"),
            IMPORTED.replace("unit: httpd", check).replace("FILL-IN-", ""));

    assertEquals(ExitCode.DONE, terminal.run("validate", "--set", "id=web", spec.toString()));
    assertEquals(ExitCode.BAD_INPUT, terminal.run("validate", spec.toString()));
    terminal.assertError("variable 'id' is not set");
  }

  @Test
  void anUnknownCommandWithHelpIsAnError() {
    assertEquals(ExitCode.BAD_INPUT, terminal.run("stauts", "--help"));
    terminal.assertError("stauts");
  }

  @Test
  void aChangeIsRefusedWhenSeveralLabsMatch() {
    String message =
        String.valueOf(
            assertThrows(InvalidInputException.class, () -> RunningLabs.chooseLab(LABS, null, true))
                .getMessage());
    assertTrue(message.contains("--endpoint http://127.0.0.1:2  (cluster mail"), message);
  }

  @Test
  void theNameOfAClusterChoosesItsLab() throws InvalidInputException {
    assertEquals(LABS.getLast(), RunningLabs.chooseLab(LABS, "mail", true));
  }

  @Test
  void aCommandThatOnlyReadsTakesTheNewestLab() throws InvalidInputException {
    assertEquals(LABS.getFirst(), RunningLabs.chooseLab(LABS, null, false));
  }
}
