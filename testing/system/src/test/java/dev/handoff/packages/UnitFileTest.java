package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Built;
import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The systemd unit. */
@Requires(Tool.SYSTEMD)
class UnitFileTest {

  private static final String UNIT = "usr/lib/systemd/system/handoff-beacon.service";

  /** Options of systemd that give a unit a mount namespace. */
  private static final List<String> NAMESPACES =
      List.of(
          "ProtectSystem",
          "ProtectHome",
          "PrivateTmp",
          "PrivateDevices",
          "PrivateMounts",
          "ProtectKernelTunables",
          "ProtectKernelLogs",
          "ProtectControlGroups",
          "ProtectProc",
          "ReadOnlyPaths",
          "InaccessiblePaths",
          "BindPaths",
          "RootDirectory",
          "MountFlags");

  @TempDir Path folder;

  @Test
  void isUnderstoodBySystemd() throws Exception {
    // It looks for the program of ExecStart, which is not installed here.
    Path unit = folder.resolve("handoff-beacon.service");
    String text = Files.readString(Built.staged(UNIT));
    Files.writeString(unit, text.replace("/usr/bin/handoff-beacon", "/bin/true"));

    Result result =
        Program.of(
                "systemd-analyze", "verify", "--man=no", "--recursive-errors=no", unit.toString())
            .run();

    assertEquals(0, result.code(), result.output());
    assertTrue(!result.output().contains("handoff-beacon"), result.output());
  }

  @Test
  void hasNoMountNamespaceThatWouldHideWhatAnAgentMounts() throws Exception {
    List<String> keys =
        Files.readAllLines(Built.staged(UNIT)).stream()
            .filter(line -> line.contains("=") && !line.startsWith("#"))
            .map(line -> line.substring(0, line.indexOf('=')))
            .toList();

    assertTrue(keys.stream().noneMatch(NAMESPACES::contains), keys::toString);
  }

  @Test
  void signalsTheBeaconAloneSoThatServicesSurviveItsRestart() throws Exception {
    List<String> lines = Files.readAllLines(Built.staged(UNIT));

    assertTrue(
        lines.containsAll(
            List.of("KillMode=process", "OOMPolicy=continue", "Restart=always", "Type=notify")),
        lines::toString);
  }
}
