package dev.handoff.lab.net;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("NullAway.Init") // set before the test
class SteadyCallerTest {

  private static final Duration LONG = Duration.ofMillis(300);

  private final AtomicInteger status = new AtomicInteger(200);
  private LoopbackServer server;
  private SteadyCaller client;

  @BeforeEach
  void start() throws IOException {
    server =
        LoopbackServer.start(exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status.get(), -1);
          }
        });
    URI url = server.endpoint();
    client = SteadyCaller.start(new UrlCall(url));
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  @Test
  void gapGrowsWhileServerIsDown() {
    await().until(() -> client.outageLog().steadyFor(System.nanoTime()).isPositive());
    client.outageLog().startMeasurement(System.nanoTime());

    server.close();

    await().until(() -> client.outageLog().largestGap(System.nanoTime()).compareTo(LONG) > 0);
    assertTrue(client.outageLog().steadyFor(System.nanoTime()).isZero());
  }

  @Test
  void errorStatusIsAFailure() {
    await().until(() -> client.outageLog().steadyFor(System.nanoTime()).isPositive());
    client.outageLog().startMeasurement(System.nanoTime());

    status.set(503);

    await().until(() -> client.outageLog().largestGap(System.nanoTime()).compareTo(LONG) > 0);
  }

  @Test
  void redirectIsASuccess() {
    status.set(302);

    await().until(() -> client.outageLog().steadyFor(System.nanoTime()).compareTo(LONG) > 0);
  }
}
