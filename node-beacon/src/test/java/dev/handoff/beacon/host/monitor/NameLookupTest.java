package dev.handoff.beacon.host.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Checks by name. The resolver is a fake, because the JVM takes only the machine's. */
class NameLookupTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Test
  void silentNameServerIsUnknownAndIsAskedOnlyOnce() {
    Semaphore answer = new Semaphore(0);
    AtomicInteger asked = new AtomicInteger();
    NameLookup names =
        new NameLookup(name -> {
          asked.incrementAndGet();
          answer.acquireUninterruptibly();
          throw new UnknownHostException(name);
        });

    TaskResult first = tcp(1, Duration.ofMillis(20), names);
    TaskResult second = tcp(1, Duration.ofMillis(20), names);
    answer.release(2);

    assertEquals(
        new TaskResult.Unknown(
            "the name db.test cannot be resolved: the name server does not answer in time"),
        first);
    assertEquals(first, second);
    assertTrue(asked.get() <= 1);
  }

  @Test
  void httpCheckSaysThatItsNameDoesNotResolve() {
    NameLookup names =
        new NameLookup(name -> {
          throw new UnknownHostException(name);
        });

    assertEquals(
        new TaskResult.Unknown("the name shop.test cannot be resolved"),
        new HttpCheck(Check.Http.ofUrl("http://shop.test/"), TIMEOUT, new Task(1))
            .run(names, NamedTls::defaultTrustManagers));
  }

  @Test
  @LinuxOnly
  void tcpCheckFailsOnlyIfNoAddressAccepts() throws IOException {
    InetAddress closed = InetAddress.ofLiteral("127.0.0.2");
    InetAddress open = InetAddress.ofLiteral("127.0.0.1");
    try (ServerSocket server = new ServerSocket(0, 1, open)) {
      int port = server.getLocalPort();

      assertEquals(
          TaskResult.OK, tcp(port, TIMEOUT, new NameLookup(_ -> new InetAddress[] {closed, open})));
      assertInstanceOf(
          TaskResult.Failed.class,
          tcp(port, TIMEOUT, new NameLookup(_ -> new InetAddress[] {closed, closed})));
    }
  }

  private static TaskResult tcp(int port, Duration timeout, NameLookup names) {
    return MonitorRun.checkTcp(Check.Tcp.connectOnly("db.test", port), timeout, new Task(1), names);
  }
}
