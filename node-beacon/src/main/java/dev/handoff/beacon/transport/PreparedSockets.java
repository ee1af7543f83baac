package dev.handoff.beacon.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Wraps a TLS socket factory and configures each socket before its handshake. */
abstract class PreparedSockets extends SSLSocketFactory {

  private final Supplier<SSLSocketFactory> sockets;

  /**
   * @param sockets called lazily, because the JDK's default loads the whole trust store
   */
  PreparedSockets(Supplier<SSLSocketFactory> sockets) {
    this.sockets = sockets;
  }

  /**
   * Configures a new socket before its handshake.
   *
   * @param socket unconnected, or layered over a connected one
   * @throws IOException if the socket is unusable; it is then closed
   */
  abstract void prepare(SSLSocket socket) throws IOException;

  /** The JDK's HTTP connections call this overload and connect later. */
  @Override
  public final Socket createSocket() throws IOException {
    return prepared(sockets.get().createSocket());
  }

  @Override
  public final Socket createSocket(Socket socket, String host, int port, boolean close)
      throws IOException {
    return prepared(sockets.get().createSocket(socket, host, port, close));
  }

  @Override
  public final Socket createSocket(String host, int port) throws IOException {
    return connected(new InetSocketAddress(host, port));
  }

  @Override
  public final Socket createSocket(InetAddress host, int port) throws IOException {
    return connected(new InetSocketAddress(host, port));
  }

  @Override
  public final Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return prepared(sockets.get().createSocket(host, port, local, localPort));
  }

  @Override
  public final Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return prepared(sockets.get().createSocket(host, port, local, localPort));
  }

  @Override
  public final String[] getDefaultCipherSuites() {
    return sockets.get().getDefaultCipherSuites();
  }

  @Override
  public final String[] getSupportedCipherSuites() {
    return sockets.get().getSupportedCipherSuites();
  }

  private Socket prepared(Socket socket) throws IOException {
    try {
      prepare((SSLSocket) socket);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private Socket connected(SocketAddress to) throws IOException {
    Socket socket = createSocket();
    try {
      socket.connect(to);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }
}
