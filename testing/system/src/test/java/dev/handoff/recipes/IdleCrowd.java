package dev.handoff.recipes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.handoff.testbed.Namespace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Many clients that have made one request each, and leave their connections idle. */
final class IdleCrowd implements AutoCloseable {

  private final Selector selector = Selector.open();
  private final List<SocketChannel> connections = new ArrayList<>();
  private final AtomicInteger open;
  private volatile Instant lastClosed = Instant.EPOCH;

  IdleCrowd(Namespace from, String server, int size) throws IOException, InterruptedException {
    open = new AtomicInteger(size);
    byte[] request = ("GET / HTTP/1.1\r\nHost: " + server + "\r\n\r\n").getBytes(US_ASCII);
    from.open(() -> {
      for (int i = 0; i < size; i++) {
        SocketChannel connection = SocketChannel.open(new InetSocketAddress(server, 80));
        connections.add(connection);
        connection.write(ByteBuffer.wrap(request));
        connection.read(ByteBuffer.allocate(4096));
        connection.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      }
      return size;
    });
    Thread.ofPlatform().daemon().start(this::watch);
  }

  private void watch() {
    try {
      while (open.get() > 0) {
        selector.select(this::read);
      }
    } catch (IOException | ClosedSelectorException _) {
      // The crowd was closed.
    }
  }

  private void read(SelectionKey key) {
    try {
      if (((SocketChannel) key.channel()).read(ByteBuffer.allocate(4096)) >= 0) {
        return;
      }
    } catch (IOException _) {
      // The client has got a reset.
    }
    key.cancel();
    lastClosed = Instant.now();
    open.decrementAndGet();
  }

  /** Returns when the last client learned that its connection has ended; empty: one has not. */
  Optional<Instant> closedAt() {
    return open.get() == 0 ? Optional.of(lastClosed) : Optional.empty();
  }

  @Override
  public void close() throws IOException {
    selector.close();
    for (SocketChannel connection : connections) {
      connection.close();
    }
  }
}
