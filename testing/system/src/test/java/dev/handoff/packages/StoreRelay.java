package dev.handoff.packages;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Forwards a Unix socket to a store, for a machine that has a network of its own. */
final class StoreRelay implements AutoCloseable {

  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
  private volatile @Nullable URI store;

  /** Listens at {@code store.sock} in this folder; through a link, as the path must be short. */
  StoreRelay(Path folder) throws IOException {
    Path temporary = Files.createTempDirectory("relay");
    Path link = Files.createSymbolicLink(temporary.resolve("to"), folder);
    server.bind(UnixDomainSocketAddress.of(link.resolve("store.sock")));
    Files.delete(link);
    Files.delete(temporary);
    Thread.startVirtualThread(this::accept);
  }

  void forwardTo(String url) {
    store = URI.create(url);
  }

  private void accept() {
    try {
      while (server.isOpen()) {
        SocketChannel client = server.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException _) {
      // The relay was closed.
    }
  }

  private void serve(SocketChannel client) {
    URI to = Objects.requireNonNull(store);
    try (client;
        SocketChannel far = SocketChannel.open(new InetSocketAddress(to.getHost(), to.getPort()))) {
      Thread.startVirtualThread(() -> copy(client, far));
      copy(far, client);
    } catch (IOException _) {
      // The beacon sees a closed connection.
    }
  }

  private static void copy(SocketChannel from, SocketChannel to) {
    try (to) {
      Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
    } catch (IOException _) {
      // One side has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
