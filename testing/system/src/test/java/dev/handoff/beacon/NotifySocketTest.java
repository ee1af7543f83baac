package dev.handoff.beacon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.log.RecordedLog;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends notifications to a real socket, as systemd would open it. */
@Requires(Tool.PYTHON)
class NotifySocketTest {

  @TempDir Path folder;

  private final List<String> log = new ArrayList<>();

  @Test
  void reachesARealSocketByItsPathAndByAnAbstractName() throws Exception {
    assertEquals(List.of("READY=1", "WATCHDOG=1"), heard(folder.resolve("notify").toString()));
    assertEquals(List.of("READY=1", "WATCHDOG=1"), heard("@handoff-" + System.nanoTime()));
  }

  /** Receives with python3, because Java has no Unix datagram sockets. */
  private List<String> heard(String address) throws IOException {
    Path python = Tool.PYTHON.path();
    Process listener =
        new ProcessBuilder(
                python.toString(),
                "-c",
                """
                import socket, sys
                name = sys.argv[1]
                s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
                s.bind('\\0' + name[1:] if name[0] == '@' else name)
                s.settimeout(30)
                print('bound', flush=True)
                for _ in range(2):
                    print(s.recv(4096).decode(), flush=True)
                """,
                address)
            .redirectErrorStream(true)
            .start();
    try (BufferedReader lines = listener.inputReader(StandardCharsets.UTF_8)) {
      assertEquals("bound", lines.readLine());
      Map<String, String> environment =
          Map.of("NOTIFY_SOCKET", address, "WATCHDOG_USEC", "9000000");
      Watchdog.fromEnvironment(environment, 7, RecordedLog.into(log))
          .tick(Duration.ofSeconds(100).toNanos());
      assertEquals(List.of(), log);
      return List.of(lines.readLine(), lines.readLine());
    } finally {
      listener.destroyForcibly();
    }
  }
}
