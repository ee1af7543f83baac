package dev.handoff.commands;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.lab.command.LabSession;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;

/** Runs {@code handoff lab} in this process, with real beacons and real services. */
public final class LabRun {

  /** The folder with the examples. */
  static final Path EXAMPLES = Path.of("..", "..", "infra", "examples").toAbsolutePath();

  static final Path TOLERANT_QUICKSTART =
      Path.of("src/test/resources/dev/handoff/commands/tolerant-quickstart.yaml").toAbsolutePath();

  private final StringWriter out = new StringWriter();
  private final int exitCode;

  /** Runs the command to completion. The lab file goes under {@code home}. */
  LabRun(Path home, String... args) {
    this(Handoff.commandLine(System.getenv()), home, args);
  }

  /** Runs the command of another command tree. */
  public LabRun(CommandLine line, Path home, String... args) {
    String former = System.setProperty("user.home", home.toString());
    try {
      line.setOut(new PrintWriter(out, true));
      line.setErr(new PrintWriter(out, true));
      exitCode = line.execute(args);
    } finally {
      System.setProperty("user.home", String.valueOf(former));
    }
  }

  public String reported() {
    return out.toString();
  }

  public void assertExitCode(int expected) {
    assertEquals(expected, exitCode, this::reported);
  }

  /** Asserts that all of the lab's processes exit. */
  public static void assertNoProcessIsLeft() {
    await().untilAsserted(() -> assertEquals(List.of(), started()));
  }

  private static List<String> started() {
    return ProcessHandle.current()
        .descendants()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains("dev.handoff.lab") || line.contains("handoff-guard"))
        .toList();
  }

  /** Returns the address of the dashboard, from the note that tells the user of it. */
  static URI page(LabSession session) {
    return URI.create(session.notes().getLast().replace("The page is ", ""));
  }
}
