package dev.handoff.beacon.transport;

import dev.handoff.beacon.transport.HttpCall.Response;
import java.io.IOException;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * TLS sockets that offer only X25519 until a handshake fails, and then all of the JDK's groups.
 *
 * <p>By default the JDK sends key shares for X25519 and secp256r1. The second costs a new beacon
 * 100 ms, a fifth of its startup time. Servers must support secp256r1 and should support X25519
 * (RFC 8446, section 9.1). One without it costs one extra handshake.
 */
final class X25519FirstSocketFactory extends PreparedSockets {

  private static final String[] FIRST = {"x25519"};

  private volatile boolean all;

  X25519FirstSocketFactory(Supplier<SSLSocketFactory> sockets) {
    super(sockets);
  }

  /** A call that uses these sockets, directly or wrapped. */
  interface Call {
    Response send() throws IOException;
  }

  @Override
  void prepare(SSLSocket socket) {
    if (!all) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setNamedGroups(FIRST);
      socket.setSSLParameters(parameters);
    }
  }

  /**
   * Makes a call, and retries with all groups after any TLS error, because servers report an
   * unsupported group in different ways. Other errors, such as an expired certificate, recur in the
   * retry.
   *
   * @param call must be idempotent
   * @throws IOException if no complete response arrived
   */
  Response send(Call call) throws IOException {
    if (all) {
      return call.send();
    }
    try {
      return call.send();
    } catch (SSLException e) {
      all = true;
      return call.send();
    }
  }
}
