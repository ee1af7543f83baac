package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.dispatch.SystemTime;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.http.LoopbackServer;
import dev.handoff.ui.client.ClusterClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the third instance's client script with Python. */
@Requires(Tool.PYTHON)
final class ClientScriptTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path folder = Path.of("");
  private @Nullable Process script;
  private final Poller waiting = new Poller(new SystemTime());

  @AfterEach
  void stop() {
    if (script != null) {
      script.destroyForcibly();
    }
  }

  private static LoopbackServer server(int port) throws IOException {
    LoopbackServer server =
        LoopbackServer.start(
            port,
            exchange -> {
              exchange.sendResponseHeaders(200, -1);
              exchange.close();
            });
    return server;
  }

  @Test
  void anInterruptionIsMeasured() throws Exception {
    LoopbackServer first = server(0);
    int port = first.port();
    String url = "http://127.0.0.1:" + port + "/";
    Path file = folder.resolve("seen.json");
    Path python =
        Path.of(System.getProperty("basedir", ""))
            .toAbsolutePath()
            .resolve("../../infra/terraform/acceptance/nodes/client.py");
    script =
        new ProcessBuilder("python3", python.toString(), file.toString(), url)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
    RemoteClient client = new RemoteClient(() -> read(file), url);
    waiting.until("the client is served", TIMEOUT, () -> served(client));
    client.mark();

    first.close();
    waiting.until(
        "the client is no longer served",
        TIMEOUT,
        () ->
            client.isServed() ? Poller.PollResult.missing("it is") : Poller.PollResult.found(true));
    LoopbackServer second = server(port);
    waiting.until("the client is served again", TIMEOUT, () -> served(client));
    second.close();

    assertTrue(client.waited().compareTo(Duration.ofMillis(500)) > 0, client.waited()::toString);
    client.mark();
    assertFalse(client.waited().isPositive(), "an interruption before the mark counts no more");
  }

  private static Poller.PollResult<Boolean> served(RemoteClient client)
      throws ClusterClientException {
    return client.isServed()
        ? Poller.PollResult.found(true)
        : Poller.PollResult.missing("no answers");
  }

  private static String read(Path file) throws ClusterClientException {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new ClusterClientException("nothing there yet", false);
    }
  }
}
