package dev.handoff.beacon.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.log.RecordedLog;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsSocketTest {

  @TempDir Path folder;

  private final List<String> log = new ArrayList<>();

  @Test
  void clientGetsCurrentMetrics() throws Exception {
    AtomicInteger asked = new AtomicInteger();
    try (MetricsSocket _ = open(() -> "asked " + asked.incrementAndGet())) {
      assertEquals("asked 1", ask());
      assertEquals("asked 2", ask());
    }
  }

  /** More than a socket holds: it comes in parts. */
  @Test
  void aLongTextArrivesAsAWhole() throws Exception {
    String text = "0123456789".repeat(200_000);
    try (MetricsSocket _ = open(() -> text)) {
      assertEquals(text, ask());
    }
  }

  @Test
  void stalledClientDoesNotBlockOthers() throws Exception {
    try (MetricsSocket _ = open(() -> "0123456789".repeat(200_000));
        SocketChannel idle =
            SocketChannel.open(UnixDomainSocketAddress.of(MetricsSocket.pathIn(folder)))) {
      assertTrue(idle.isConnected());
      assertEquals(2_000_000, ask().length());
    }
  }

  @Test
  void aSocketThatAKilledBeaconLeftIsReplaced() throws Exception {
    Files.createFile(MetricsSocket.pathIn(folder));

    try (MetricsSocket _ = open(() -> "new")) {
      assertEquals("new", ask());
    }
  }

  @Test
  void stopsServingWhenClosed() throws Exception {
    MetricsSocket socket = open(() -> "text");
    assertNotNull(socket);
    socket.close();

    assertFalse(Files.exists(MetricsSocket.pathIn(folder)));
    assertThrows(IOException.class, this::ask);
  }

  @Test
  void tooLongPathIsOnlyLogged() {
    Path deep = folder.resolve("a".repeat(120));

    assertNull(MetricsSocket.open(deep, () -> "text", RecordedLog.into(log)));
    assertTrue(log.getFirst().startsWith("cannot serve metrics at " + deep), log::toString);
  }

  private @org.jspecify.annotations.Nullable MetricsSocket open(
      java.util.function.Supplier<String> text) {
    return MetricsSocket.open(MetricsSocket.pathIn(folder), text, RecordedLog.into(log));
  }

  private String ask() throws IOException {
    return new String(MetricsSocket.fetch(MetricsSocket.pathIn(folder)), StandardCharsets.UTF_8);
  }
}
