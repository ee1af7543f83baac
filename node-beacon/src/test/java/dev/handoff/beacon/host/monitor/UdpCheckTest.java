package dev.handoff.beacon.host.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UdpCheckTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress());
  private final int port = server.getLocalPort();

  UdpCheckTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void anyReplyPassesUnlessOneIsExpected() {
    echoOnce();

    assertEquals(TaskResult.OK, run("ping", null, TIMEOUT));
  }

  @Test
  void sendsAndMatchesEachCharacterAsOneByte() {
    echoOnce();

    assertEquals(TaskResult.OK, run("\343\0\n\377", "^\\xe3\\x00.\\xff$", TIMEOUT));
  }

  @Test
  void anotherReplyFailsAndIsNotQuoted() {
    echoOnce();

    assertEquals(
        TaskResult.Failed.of("sent a reply that does not match pong"),
        run("ping", "pong", TIMEOUT));
  }

  @Test
  void silenceFails() {
    assertEquals(
        TaskResult.Failed.of("no answer within its timeout of 100ms"),
        run("ping", null, Duration.ofMillis(100)));
  }

  @Test
  void aClosedPortFailsWithoutWaiting() {
    server.close();

    assertEquals(TaskResult.Failed.of("nothing listens"), run("ping", null, TIMEOUT));
  }

  private void echoOnce() {
    Thread.ofVirtual()
        .start(() -> {
          try {
            DatagramPacket packet = new DatagramPacket(new byte[100], 100);
            server.receive(packet);
            server.send(packet);
          } catch (IOException _) {
            // The test is over.
          }
        });
  }

  private TaskResult run(String send, @Nullable String expect, Duration timeout) {
    return MonitorRun.checkUdp(
        new Check.Udp("127.0.0.1", port, send, expect), timeout, new Task(1));
  }
}
