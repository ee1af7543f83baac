package dev.handoff.beacon.host.monitor;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.testing.LinuxOnly;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks against real servers and processes. */
class MonitorRunTest {

  /** No check reaches this, even on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {200, 204, 301, 399})
  void acceptsSuccessOrRedirect(int status) throws Exception {
    assertEquals(TaskResult.OK, answering(status));
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 404, 500, 503})
  void failsOnErrorStatus(int status) throws Exception {
    assertEquals(TaskResult.Failed.of("answered status " + status), answering(status));
  }

  @Test
  @LinuxOnly
  void aServerDoesNotSeeChecksFromOutside() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 100, InetAddress.ofLiteral("127.0.0.1"))) {
      for (int i = 0; i < 50; i++) {
        assertEquals(TaskResult.OK, fromOutside(server.getLocalPort(), TIMEOUT));
      }

      // None, unless this test itself is held up for 200 ms during a check.
      assertTrue(acceptAll(server) < 5);
    }
  }

  @Test
  void aServerSeesAMonitor() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      run(Check.Tcp.connectOnly("127.0.0.1", server.getLocalPort()), TIMEOUT);

      assertEquals(1, acceptAll(server));
    }
  }

  @Test
  @LinuxOnly
  void aCheckFromOutsideFailsOnAClosedPort() throws Exception {
    TaskResult.Failed failed =
        assertInstanceOf(TaskResult.Failed.class, fromOutside(freePort(), TIMEOUT));

    assertTrue(failed.detail().contains("refused"), failed::detail);
  }

  /** The kernel then drops the SYN, as a firewall does. */
  @Test
  @LinuxOnly
  void aCheckFromOutsideFailsOnAFullBacklog() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      // Linux queues one more than the backlog.
      run(Check.Tcp.connectOnly("127.0.0.1", server.getLocalPort()), TIMEOUT);
      run(Check.Tcp.connectOnly("127.0.0.1", server.getLocalPort()), TIMEOUT);

      assertEquals(
          TaskResult.Failed.of("no answer within its timeout of 100ms"),
          fromOutside(server.getLocalPort(), Duration.ofMillis(100)));
    }
  }

  private static TaskResult fromOutside(int port, Duration timeout) throws InterruptedException {
    return MonitorRun.runOutsideCheck(
        monitor(Check.Tcp.connectOnly("127.0.0.1", port), timeout), new Task(1));
  }

  /** Returns how many connections were waiting. */
  private static int acceptAll(ServerSocket server) throws IOException {
    server.setSoTimeout(50);
    for (int accepted = 0; ; accepted++) {
      try {
        server.accept().close();
      } catch (SocketTimeoutException _) {
        return accepted;
      }
    }
  }

  @Test
  void failsOnRefusedConnection() throws Exception {
    int port = freePort();

    TaskResult.Failed http =
        assertInstanceOf(TaskResult.Failed.class, run(Check.Http.ofUrl(local(port)), TIMEOUT));
    TaskResult.Failed tcp =
        assertInstanceOf(
            TaskResult.Failed.class, run(Check.Tcp.connectOnly("127.0.0.1", port), TIMEOUT));

    assertTrue(http.detail().contains("refused"), http::detail);
    assertTrue(tcp.detail().contains("refused"), tcp::detail);
  }

  @Test
  void failsOnUnresponsiveServer() throws Exception {
    try (ServerSocket mute = listen()) {
      Check check = Check.Http.ofUrl(local(mute.getLocalPort()));

      assertEquals(
          TaskResult.Failed.of("no answer within its timeout of 400ms"),
          run(check, Duration.ofMillis(400)));
    }
  }

  @Test
  void failsOnNonHttpResponse() throws Exception {
    try (ServerSocket rude = listen()) {
      Thread.startVirtualThread(() -> hangUp(rude));

      TaskResult result = run(Check.Http.ofUrl(local(rude.getLocalPort())), TIMEOUT);

      String detail = assertInstanceOf(TaskResult.Failed.class, result).detail();
      assertFalse(detail.startsWith("no answer within"), detail);
    }
  }

  @Test
  void passesOnAcceptedTcpConnection() throws Exception {
    try (ServerSocket server = listen()) {
      assertEquals(
          TaskResult.OK, run(Check.Tcp.connectOnly("127.0.0.1", server.getLocalPort()), TIMEOUT));
    }
  }

  @Test
  void unresolvedNameIsUnknown() throws Exception {
    assertInstanceOf(TaskResult.Unknown.class, run(Check.Http.ofUrl("http://no..name/"), TIMEOUT));
    assertInstanceOf(TaskResult.Unknown.class, run(Check.Tcp.connectOnly("no..name", 80), TIMEOUT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ftp://127.0.0.1/", "not a url", "http//127.0.0.1"})
  void nonHttpUrlIsUnknown(String url) throws Exception {
    assertInstanceOf(TaskResult.Unknown.class, run(Check.Http.ofUrl(url), TIMEOUT));
  }

  @Test
  void judgesACommandByItsExitCode() throws Exception {
    assertEquals(TaskResult.OK, run(sh("exit 0"), TIMEOUT));
    assertEquals(TaskResult.Failed.of("exited with 7"), run(sh("exit 7"), TIMEOUT));
    assertEquals(
        TaskResult.Failed.of("exited with 1: disk full"),
        run(sh("echo disk full; exit 1"), TIMEOUT));
  }

  @Test
  void unrunnableCommandIsUnknown() throws Exception {
    TaskResult.Unknown unknown =
        assertInstanceOf(
            TaskResult.Unknown.class, run(new Check.Command(List.of("/no/such/check")), TIMEOUT));

    assertTrue(unknown.detail().contains("no program"), unknown::detail);
  }

  @Test
  void keepsOnlyTheEndOfALongOutput() throws Exception {
    TaskResult.Failed failed =
        assertInstanceOf(
            TaskResult.Failed.class,
            run(sh("for i in $(seq 20000); do echo line $i; done; exit 1"), TIMEOUT));

    assertEquals("exited with 1: line 19998 | line 19999 | line 20000", failed.detail());
  }

  @Test
  void killsTheWholeTreeOfACommandThatIsAbandoned() throws Exception {
    Path child = folder.resolve("child");

    killsWithItsCommand(child, "sleep 1000 & echo $! > " + child + "; wait");
  }

  @Test
  @LinuxOnly
  void killsOrphansToo() throws Exception {
    Path child = folder.resolve("child");

    killsWithItsCommand(child, "(sleep 1000 & echo $! > " + child + "); sleep 1000");
  }

  private void killsWithItsCommand(Path child, String script) throws Exception {
    Task task = new Task(1);
    Thread run = Thread.startVirtualThread(() -> run(sh(script), task));
    await().until(() -> Files.exists(child) && !Files.readString(child).isBlank());
    long pid = Long.parseLong(Files.readString(child).strip());

    task.kill();
    run.join();

    SupervisedPid left = SupervisedPid.of(pid);
    await("the child is killed").until(() -> !left.isAlive());
  }

  @Test
  void delegatesOwnCheckToDriver() throws Exception {
    TaskResult odd = new TaskResult.Unknown("odd");
    Monitor monitor = monitor(new Check.Own(), TIMEOUT);

    assertEquals(odd, MonitorRun.run(monitor, task -> odd, new Task(1)));
  }

  private static TaskResult answering(int status) throws Exception {
    LoopbackServer server =
        LoopbackServer.start(exchange -> {
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    try {
      return run(Check.Http.ofUrl(local(server.port())), TIMEOUT);
    } finally {
      server.close();
    }
  }

  private static TaskResult run(Check check, Duration timeout) throws InterruptedException {
    return MonitorRun.run(monitor(check, timeout), task -> TaskResult.OK, new Task(1));
  }

  private static TaskResult run(Check check, Task task) {
    try {
      return MonitorRun.run(monitor(check, TIMEOUT), own -> TaskResult.OK, task);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static Monitor monitor(Check check, Duration timeout) {
    return Monitor.immediate(check, Duration.ofSeconds(1), timeout, Monitor.OnFail.RESTART);
  }

  private static Check.Command sh(String script) {
    return new Check.Command(List.of("/bin/sh", "-c", script));
  }

  /** Closes every connection, because the JDK's client tries a second one. */
  private static void hangUp(ServerSocket server) {
    try {
      while (true) {
        server.accept().close();
      }
    } catch (IOException e) {
      // The test has closed the server.
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = listen()) {
      return socket.getLocalPort();
    }
  }

  private static String local(int port) {
    return "http://127.0.0.1:" + port + "/";
  }
}
