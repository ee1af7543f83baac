package dev.handoff.beacon.host.monitor;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks a real dnsmasq on loopback. */
@Requires(Tool.DNSMASQ)
class DnsCheckTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static @Nullable Process server;
  private static int port;

  @BeforeAll
  static void start() throws IOException {
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                Tool.DNSMASQ.path().toString(),
                "--no-daemon",
                "--conf-file=/dev/null",
                "--no-resolv",
                "--no-hosts",
                "--bind-interfaces",
                "--listen-address=127.0.0.1",
                "--port=" + port,
                "--local=/test/",
                "--host-record=www.test,192.0.2.10,2001:db8::10",
                "--cname=shop.test,www.test",
                "--mx-host=test,mail.test,10",
                "--txt-record=www.test,ready"));
    for (int i = 1; i <= 100; i++) {
      command.add("--host-record=many.test,192.0.2." + i);
    }
    server = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    await().until(() -> ask("www.test", "A", null) instanceof TaskResult.Ok);
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.destroy();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "www.test, A, 192.0.2.10",
    "WWW.test., AAAA, 2001:DB8:0::10",
    "shop.test, A, 192.0.2.10",
    "shop.test, CNAME, www.test",
    "test, MX, 10 mail.test.",
    "www.test, TXT, ready"
  })
  void passesWithTheExpectedRecord(String name, String type, String answer) {
    assertEquals(TaskResult.OK, ask(name, type, answer));
  }

  @Test
  void readsAnAnswerThatDoesNotFitADatagram() {
    // dnsmasq rotates its records, so one datagram may happen to hold any single one.
    for (int i = 1; i <= 100; i += 10) {
      assertEquals(TaskResult.OK, ask("many.test", "A", "192.0.2." + i));
    }
  }

  @Test
  void failsWithAnotherRecord() {
    assertEquals(
        TaskResult.Failed.of("has no A record for www.test with 192.0.2.1"),
        ask("www.test", "A", "192.0.2.1"));
  }

  @Test
  void failsWithoutARecordOfThatType() {
    assertEquals(
        TaskResult.Failed.of("has no MX record for www.test"), ask("www.test", "MX", null));
  }

  @Test
  void failsWithTheCodeOfAnError() {
    assertEquals(TaskResult.Failed.of("answered NXDOMAIN for no.test"), ask("no.test", "A", null));
  }

  @Test
  void failsIfTheServerIsSilent() throws IOException {
    try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      Check.Dns check = new Check.Dns("127.0.0.1", silent.getLocalPort(), "www.test", "A", null);

      assertEquals(
          TaskResult.Failed.of("no answer within its timeout of 100ms"),
          new DnsCheck(check, new Task(1)).run(Duration.ofMillis(100)));
    }
  }

  @Test
  void anAnswerThatNoRecordCanHaveIsUnknown() {
    assertInstanceOf(TaskResult.Unknown.class, ask("www.test", "A", "ready"));
  }

  private static TaskResult ask(String name, String type, @Nullable String answer) {
    return new DnsCheck(new Check.Dns("127.0.0.1", port, name, type, answer), new Task(1))
        .run(TIMEOUT);
  }
}
