package dev.handoff.lab.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A lab address: a loopback port that forwards to one target.
 *
 * <p>As with a real remap, changing the target resets existing connections. New connections are
 * reset if there is no target or it is not listening. While {@linkplain #blackhole blackholed}, it
 * accepts connections and never responds, like a partitioned network.
 */
public final class Forwarder implements AutoCloseable {

  private static final int BACKLOG = 256;
  private static final int CONNECT_MILLIS = 1_000;
  private static final long PAUSE_NANOS = 10_000_000;

  private final ServerSocket listener;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final Object change = new Object();
  private volatile @Nullable InetSocketAddress target;
  private volatile boolean blackhole;

  private Forwarder(ServerSocket listener) {
    this.listener = listener;
  }

  /**
   * Opens a forwarder without a target.
   *
   * @param port on loopback; zero: any free one
   * @throws IOException if the port is taken
   */
  public static Forwarder open(int port) throws IOException {
    ServerSocket listener = new ServerSocket();
    try {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
    } catch (IOException e) {
      listener.close();
      throw new IOException("port " + port + " cannot be opened: " + e.getMessage(), e);
    }
    Forwarder forwarder = new Forwarder(listener);
    Thread.ofVirtual().name("forwarder-" + forwarder.port()).start(forwarder::acceptAll);
    return forwarder;
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Changes the target and resets connections to the old one. */
  public void pointTo(@Nullable InetSocketAddress next) {
    synchronized (change) {
      if (Objects.equals(target, next)) {
        return;
      }
      target = next;
    }
    cutAll();
  }

  /** Discards all traffic while on. Every call resets existing connections. */
  public void blackhole(boolean on) {
    blackhole = on;
    cutAll();
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException("port " + port() + " could not be closed", e);
    } finally {
      cutAll();
    }
  }

  private void acceptAll() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        open.add(client);
        Thread.ofVirtual().start(() -> serve(client));
      } catch (IOException e) {
        if (!listener.isClosed()) {
          // Out of descriptors, or the client has already left. Retry.
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      }
    }
  }

  private void serve(Socket client) {
    InetSocketAddress place = target;
    if (blackhole) {
      discard(client);
      return;
    }
    if (place == null) {
      cut(client);
      return;
    }
    Socket server = new Socket();
    open.add(server);
    try {
      server.setTcpNoDelay(true);
      client.setTcpNoDelay(true);
      server.connect(place, CONNECT_MILLIS);
    } catch (IOException e) {
      cut(server);
      cut(client);
      return;
    }
    if (!place.equals(target)) {
      cut(server);
      cut(client);
      return;
    }
    Thread.ofVirtual().start(() -> copy(server, client));
    copy(client, server);
  }

  /** Copies one direction. End of stream half-closes; an error resets both sockets. */
  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[16 * 1024];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        out.write(buffer, 0, n);
      }
      to.shutdownOutput();
      if (from.isOutputShutdown()) {
        finish(from);
        finish(to);
      }
    } catch (IOException e) {
      cut(from);
      cut(to);
    }
  }

  private void discard(Socket client) {
    byte[] buffer = new byte[4 * 1024];
    try {
      InputStream in = client.getInputStream();
      int n = in.read(buffer);
      while (n >= 0) {
        n = in.read(buffer);
      }
    } catch (IOException e) {
      // The client gave up, or the blackhole ended.
    }
    cut(client);
  }

  private void cutAll() {
    open.forEach(this::cut);
  }

  /** Closes with a reset, so the peer notices at once. */
  private void cut(Socket socket) {
    try {
      socket.setSoLinger(true, 0);
    } catch (IOException e) {
      // Already closed.
    }
    finish(socket);
  }

  private void finish(Socket socket) {
    open.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      // There is no way to recover.
    }
  }
}
