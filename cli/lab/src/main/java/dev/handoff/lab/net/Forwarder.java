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
 * A TCP forwarder on a loopback port, which stands in for a floating IP.
 *
 * <p>As when a real address moves, changing the target resets existing connections. New connections
 * are reset if there is no target, or if the target is not listening. While {@linkplain
 * #setBlackhole blackholed}, the forwarder accepts connections and never responds, like a
 * partitioned network.
 */
public final class Forwarder implements AutoCloseable {

  private static final int BACKLOG = 256;
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final long ACCEPT_RETRY_NANOS = 10_000_000;

  private final ServerSocket listener;
  private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();
  private final Object targetLock = new Object();
  private volatile @Nullable InetSocketAddress target;
  private volatile boolean blackhole;

  private Forwarder(ServerSocket listener) {
    this.listener = listener;
  }

  /**
   * Opens a forwarder without a target.
   *
   * @param port the loopback port to listen on, or 0 for any free port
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
    Thread.ofVirtual().name("forwarder-" + forwarder.port()).start(forwarder::acceptUntilClosed);
    return forwarder;
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Changes the target and resets connections to the old one. */
  public void pointTo(@Nullable InetSocketAddress next) {
    synchronized (targetLock) {
      if (Objects.equals(target, next)) {
        return;
      }
      target = next;
    }
    resetAllConnections();
  }

  /**
   * Sets whether the forwarder silently discards all traffic. Every call resets the existing
   * connections.
   */
  public void setBlackhole(boolean enabled) {
    blackhole = enabled;
    resetAllConnections();
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException("port " + port() + " could not be closed", e);
    } finally {
      resetAllConnections();
    }
  }

  private void acceptUntilClosed() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        openSockets.add(client);
        Thread.ofVirtual().start(() -> forwardConnection(client));
      } catch (IOException e) {
        if (!listener.isClosed()) {
          // Retry after a pause, because the failure may be temporary: the process may be out of
          // file descriptors, or the client may already have disconnected.
          LockSupport.parkNanos(ACCEPT_RETRY_NANOS);
        }
      }
    }
  }

  private void forwardConnection(Socket client) {
    InetSocketAddress initialTarget = target;
    if (blackhole) {
      discardInput(client);
      return;
    }
    if (initialTarget == null) {
      resetConnection(client);
      return;
    }
    Socket server = new Socket();
    openSockets.add(server);
    try {
      server.setTcpNoDelay(true);
      client.setTcpNoDelay(true);
      server.connect(initialTarget, CONNECT_TIMEOUT_MILLIS);
    } catch (IOException e) {
      resetConnection(server);
      resetConnection(client);
      return;
    }
    if (!initialTarget.equals(target)) {
      resetConnection(server);
      resetConnection(client);
      return;
    }
    Thread.ofVirtual().start(() -> copyBytes(server, client));
    copyBytes(client, server);
  }

  /**
   * Copies bytes from one socket to the other. At the end of the stream, half-closes the
   * destination. On an error, resets both sockets.
   */
  private void copyBytes(Socket from, Socket to) {
    byte[] buffer = new byte[16 * 1024];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        out.write(buffer, 0, n);
      }
      to.shutdownOutput();
      if (from.isOutputShutdown()) {
        closeSocket(from);
        closeSocket(to);
      }
    } catch (IOException e) {
      resetConnection(from);
      resetConnection(to);
    }
  }

  private void discardInput(Socket client) {
    byte[] buffer = new byte[4 * 1024];
    try {
      InputStream in = client.getInputStream();
      int n = in.read(buffer);
      while (n >= 0) {
        n = in.read(buffer);
      }
    } catch (IOException e) {
      // Ignore the error, because a reset is expected when the client gives up or the blackhole is
      // turned off.
    }
    resetConnection(client);
  }

  private void resetAllConnections() {
    openSockets.forEach(this::resetConnection);
  }

  /** Closes the socket with a TCP reset, so that the peer notices immediately. */
  private void resetConnection(Socket socket) {
    try {
      socket.setSoLinger(true, 0);
    } catch (IOException e) {
      // Ignore the error, because it means that the socket is already closed.
    }
    closeSocket(socket);
  }

  private void closeSocket(Socket socket) {
    openSockets.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      // Ignore the error, because nothing more can be done with a socket that fails to close.
    }
  }
}
