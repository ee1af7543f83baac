package dev.handoff.beacon.host.monitor;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.monitor.HaproxyCheck.CliSocket;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What checks write to a socket, and how they read a reply from its stream. */
class SocketChecksTest {

  /** No check reaches this, even on a busy machine. */
  private static final Duration LONG = Duration.ofMinutes(1);

  private static final Duration SHORT = Duration.ofMillis(100);
  private static final TaskResult SILENT =
      TaskResult.Failed.of("no answer within its timeout of 100ms");
  private static final String INFO = "Name: HAProxy\nVersion: 2.6.12\n\n";

  @TempDir Path folder;
  private final List<ServerSocketChannel> servers = new ArrayList<>();

  @AfterEach
  void closesTheServers() {
    servers.forEach(MonitorRun::closeQuietly);
  }

  @Test
  void haproxyGetsOneFixedLine() throws Exception {
    Future<String> received = answer(unix("stats"), INFO);

    assertEquals(TaskResult.OK, run(new Check.Haproxy(path("stats")), LONG));

    assertEquals("show info\n", received.get());
  }

  @Test
  void aFrozenHaproxyFailsAlsoOnceItsQueueIsFull() throws Exception {
    unix("stats");
    Check check = new Check.Haproxy(path("stats"));

    assertEquals(SILENT, run(check, SHORT));
    for (int i = 0; i < 3; i++) {
      assertInstanceOf(TaskResult.Failed.class, run(check, SHORT));
    }
  }

  @Test
  void theReplyOfAnotherProgramIsNotQuoted() throws Exception {
    var _ = answer(unix("other"), "secret");

    assertEquals(
        TaskResult.Failed.of("sent a reply that does not match Name: HAProxy"),
        run(new Check.Haproxy(path("other")), LONG));
  }

  @Test
  void theMasterIsAskedIfStatsSocketsAreMissingOrStale() throws Exception {
    unix("stale").close();
    Future<String> received = answer(unix("master"), INFO);
    List<CliSocket> sockets =
        List.of(
            CliSocket.stats(path("none")),
            CliSocket.stats(path("stale")),
            CliSocket.master(path("master")));

    assertEquals(TaskResult.OK, new HaproxyCheck(sockets).run(LONG, new Task(1)));

    assertEquals("@1 show info\n", received.get());
  }

  @Test
  void aGreetingMayArriveInPartsAndNothingIsSent() throws Exception {
    ServerSocketChannel server = tcp();
    Future<String> received = answer(server, "22", "0 mail\r\n");

    assertEquals(TaskResult.OK, run(expecting("^220 ", server), LONG));

    assertEquals("", received.get());
  }

  @Test
  void aFrozenServerAcceptsButDoesNotGreet() throws Exception {
    assertEquals(SILENT, run(expecting("^220", tcp()), SHORT));
  }

  @Test
  void aServerThatClosesAtOnceFails() throws Exception {
    ServerSocketChannel server = tcp();
    var _ = answer(server);

    assertEquals(
        TaskResult.Failed.of("closed the connection without a reply"),
        run(expecting("^220", server), LONG));
  }

  @Test
  void onlyTheBeginningOfAGreetingIsRead() throws Exception {
    ServerSocketChannel server = tcp();
    var _ = answer(server, "x".repeat(MonitorRun.MAX_REPLY_BYTES) + "220");

    assertEquals(
        TaskResult.Failed.of("sent a reply that does not match 220"),
        run(expecting("220", server), LONG));
  }

  @Test
  void aServerThatDripsGetsNoMoreTime() throws Exception {
    ServerSocketChannel server = tcp();
    var _ = answer(server, ("x ".repeat(100) + "220").split(" ", -1));

    assertEquals(SILENT, run(expecting("220", server), SHORT));
  }

  /** U+010D and U+010A would become CR and LF if an encoder dropped their high byte. */
  @Test
  void thePathOfAUrlStaysOneWord() throws Exception {
    ServerSocketChannel server = tcp();
    Future<String> received = answer(server, "HTTP/1.0 200 OK\r\n\r\n");
    int port = server.socket().getLocalPort();

    run(Check.Http.ofUrl("http://127.0.0.1:" + port + "/a%0d%0a%20\u010d\u010a\u0120b"), LONG);

    String request = received.get().split("[\r\n]", 2)[0];
    assertTrue(request.matches("GET /a[^ ]+b HTTP/1.1"), request);
  }

  /** An echo of the query with the bit for truncation is no answer of a name server. */
  @Test
  void aNameDoesNotReachTheTcpPortOfAnotherKindOfServer() throws Exception {
    try (DatagramChannel echo = DatagramChannel.open()) {
      echo.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      var _ =
          inBackground(() -> {
            ByteBuffer query = ByteBuffer.allocate(512);
            SocketAddress client = echo.receive(query);
            return echo.send(query.put(2, (byte) 0x02).flip(), client);
          });
      Check check = new Check.Dns("127.0.0.1", echo.socket().getLocalPort(), "x.test", "A", null);

      assertEquals(TaskResult.Failed.of("sent an invalid DNS response"), run(check, LONG));
    }
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  private ServerSocketChannel unix(String name) throws IOException {
    servers.add(ServerSocketChannel.open(StandardProtocolFamily.UNIX));
    return servers.getLast().bind(UnixDomainSocketAddress.of(path(name)), 1);
  }

  private ServerSocketChannel tcp() throws IOException {
    servers.add(ServerSocketChannel.open());
    return servers.getLast().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  private static Check expecting(String greeting, ServerSocketChannel server) throws IOException {
    return new Check.Tcp("127.0.0.1", server.socket().getLocalPort(), greeting);
  }

  /** Sends the parts to one client with pauses, and returns all that the client has sent. */
  private static Future<String> answer(ServerSocketChannel server, String... parts) {
    return inBackground(() -> {
      try (SocketChannel client = server.accept()) {
        for (String part : parts) {
          Thread.sleep(20);
          client.write(ByteBuffer.wrap(part.getBytes(ISO_8859_1)));
        }
        client.shutdownOutput();
        return new String(Channels.newInputStream(client).readAllBytes(), ISO_8859_1);
      }
    });
  }

  private static <T> Future<T> inBackground(Callable<T> work) {
    FutureTask<T> result = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(result);
    return result;
  }

  private static TaskResult run(Check check, Duration timeout) throws InterruptedException {
    Monitor monitor = Monitor.immediate(check, timeout, timeout, Monitor.OnFail.RESTART);
    return MonitorRun.run(monitor, _ -> TaskResult.OK, new Task(1));
  }
}
