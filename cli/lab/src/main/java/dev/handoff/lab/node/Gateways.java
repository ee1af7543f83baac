package dev.handoff.lab.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Simulates each node's gateway as a loopback port that accepts connections unless it is cut. Each
 * node has its own, so it can be cut separately.
 */
public final class Gateways implements AutoCloseable {

  private static final int BACKLOG = 16;
  private static final Duration BIND_RETRY_INTERVAL = Duration.ofMillis(50);
  private static final int MAX_BIND_ATTEMPTS = 40;

  private final Map<String, Gateway> gateways = new HashMap<>();
  private boolean closed;

  /**
   * One node's simulated gateway: a fixed port, whose listening socket is closed while the link is
   * cut.
   */
  private static final class Gateway {
    private final int port;
    private ServerSocket socket;

    Gateway() throws IOException {
      socket = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
      port = socket.getLocalPort();
      startAcceptThread(socket);
    }

    void open() throws IOException {
      if (socket.isClosed()) {
        socket = bindWithRetries(port);
        startAcceptThread(socket);
      }
    }

    void close() throws IOException {
      socket.close();
    }

    /** Starts a thread that accepts each connection and closes it immediately. */
    private static void startAcceptThread(ServerSocket socket) {
      Thread.ofVirtual()
          .name("gateway-" + socket.getLocalPort())
          .start(() -> {
            while (!socket.isClosed()) {
              try (Socket client = socket.accept()) {
                client.shutdownOutput();
              } catch (IOException _) {
                // Ignore the error, because it is expected when the link to the gateway is cut or
                // the client disconnects.
              }
            }
          });
    }

    /**
     * Returns a socket that listens on the port. Binding is retried, because another connection may
     * briefly use the port.
     */
    private static ServerSocket bindWithRetries(int port) throws IOException {
      for (int attempt = 1; ; attempt++) {
        try {
          ServerSocket socket = new ServerSocket();
          socket.setReuseAddress(true);
          socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
          return socket;
        } catch (IOException e) {
          if (attempt == MAX_BIND_ATTEMPTS) {
            throw e;
          }
          LockSupport.parkNanos(BIND_RETRY_INTERVAL.toNanos());
        }
      }
    }
  }

  /**
   * Returns the port of a node's gateway, which is fixed for the run.
   *
   * @throws UncheckedIOException if no port is free, or the lab is closed
   */
  public synchronized int port(String node) {
    try {
      return getOrCreateGateway(node).port;
    } catch (IOException e) {
      throw new UncheckedIOException("no port for the gateway of " + node, e);
    }
  }

  /**
   * Cuts or restores a node's link to its gateway.
   *
   * @throws IOException if the gateway's port cannot be opened again
   */
  public synchronized void setConnected(String node, boolean connected) throws IOException {
    if (connected) {
      getOrCreateGateway(node).open();
    } else {
      getOrCreateGateway(node).close();
    }
  }

  private Gateway getOrCreateGateway(String node) throws IOException {
    if (closed) {
      throw new IOException("the lab is closed");
    }
    Gateway gateway = gateways.get(node);
    if (gateway == null) {
      gateway = new Gateway();
      gateways.put(node, gateway);
    }
    return gateway;
  }

  @Override
  public synchronized void close() {
    closed = true;
    for (Gateway gateway : gateways.values()) {
      try {
        gateway.close();
      } catch (IOException e) {
        throw new UncheckedIOException("a gateway cannot be closed", e);
      }
    }
    gateways.clear();
  }
}
