package dev.handoff.beacon.transport;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Chooses both ends of the connections to one host of a store. TLS on top of them is the JDK's
 * default, which checks the certificate against the host's name.
 *
 * <p>The JDK connects only to the first address of a name. When a zone fails, that address may be
 * dead while the others work. These sockets prefer an address that has not failed.
 *
 * <p>If the system does not resolve the name {@linkplain StoreLookups in time}, they take the last
 * address that has worked, and then ask the {@link CloudResolver}.
 */
final class StoreSockets extends SSLSocketFactory {

  /** More than a store's name has at one time. */
  private static final int MAX_FAILED_ADDRESSES = 16;

  private final SSLSocketFactory tls;
  private final @Nullable String networkInterface;

  private final CloudResolver cloudResolver;

  /** The addresses that have failed, the most recent one last. */
  private final List<InetAddress> failedAddresses;

  private volatile @Nullable InetAddress lastTriedAddress;

  /** The last address that has accepted a connection, also from the sockets before these. */
  private volatile @Nullable InetAddress lastWorkingAddress;

  /**
   * Creates a factory of sockets for calls to the store.
   *
   * @param networkInterface whose own address is the source; null: that of the route to the store.
   *     The machine needs a routing rule for that source, which cloud images have
   */
  StoreSockets(SSLSocketFactory tls, @Nullable String networkInterface) {
    this(tls, networkInterface, CloudResolver.LINK_LOCAL, List.of());
  }

  StoreSockets(
      SSLSocketFactory tls,
      @Nullable String networkInterface,
      CloudResolver cloudResolver,
      List<InetAddress> failedAddresses) {
    this.cloudResolver = cloudResolver;
    this.tls = tls;
    this.networkInterface = networkInterface;
    this.failedAddresses = failedAddresses;
  }

  /**
   * Returns the sockets to use after a call on these has failed. The JDK pools connections by their
   * factory, so the idle connections to the dead address are not used again either.
   */
  StoreSockets afterFailure() {
    List<InetAddress> allFailed = new ArrayList<>(failedAddresses);
    InetAddress dead = lastTriedAddress;
    if (dead != null) {
      allFailed.remove(dead);
      allFailed.add(dead);
    }
    if (allFailed.size() > MAX_FAILED_ADDRESSES) {
      allFailed.removeFirst();
    }
    StoreSockets next = new StoreSockets(tls, networkInterface, cloudResolver, allFailed);
    next.lastWorkingAddress = lastWorkingAddress;
    return next;
  }

  /** Returns a plain socket, which the JDK connects and then passes back for TLS. */
  @Override
  public Socket createSocket() {
    return new Socket() {
      @Override
      public void connect(SocketAddress endpoint, int timeoutMillis) throws IOException {
        InetSocketAddress requested = (InetSocketAddress) endpoint;
        InetAddress target = chooseStoreAddress(requested);
        Optional<InetAddress> source =
            networkInterface == null
                ? FloatingAddresses.fixedSourceFor(target)
                : Optional.of(sourceAddressOf(networkInterface));
        if (source.isPresent()) {
          bind(new InetSocketAddress(source.get(), 0));
        }
        lastTriedAddress = target;
        super.connect(new InetSocketAddress(target, requested.getPort()), timeoutMillis);
        lastWorkingAddress = target;
      }
    };
  }

  @Override
  public Socket createSocket(Socket connected, String host, int port, boolean close)
      throws IOException {
    return tls.createSocket(connected, host, port, close);
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw timeoutRequiredException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    throw timeoutRequiredException();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    throw timeoutRequiredException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    throw timeoutRequiredException();
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return tls.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return tls.getSupportedCipherSuites();
  }

  private static SocketException timeoutRequiredException() {
    return new SocketException("a connection to the store needs a timeout");
  }

  /** Returns an address that has not failed, or else the one whose failure is the oldest. */
  private InetAddress chooseStoreAddress(InetSocketAddress requested) throws UnknownHostException {
    if (!requested.isUnresolved() && !failedAddresses.contains(requested.getAddress())) {
      return requested.getAddress();
    }
    return findCandidateAddresses(requested).stream()
        .min(Comparator.comparingInt(failedAddresses::indexOf))
        .orElseThrow(() -> new UnknownHostException(requested.getHostString()));
  }

  private List<InetAddress> findCandidateAddresses(InetSocketAddress store) {
    if (!store.isUnresolved()) {
      try {
        return List.of(InetAddress.getAllByName(store.getHostString()));
      } catch (UnknownHostException _) {
        return List.of(store.getAddress());
      }
    }
    // Another tool has made a floating address the source of all packets, and the cloud has moved
    // it. No name server can answer then. The node must still read the order to give it up.
    InetAddress last = lastWorkingAddress;
    // One call to a private endpoint times out, and the cloud knows only public addresses that are
    // out of reach. So the two take turns.
    return last != null && (failedAddresses.isEmpty() || !failedAddresses.getLast().equals(last))
        ? List.of(last)
        : Stream.concat(
                cloudResolver.resolve(store.getHostString()).stream(), failedAddresses.stream())
            .toList();
  }

  private static InetAddress sourceAddressOf(String networkInterface) throws SocketException {
    NetworkInterface found = NetworkInterface.getByName(networkInterface);
    if (found == null) {
      throw new SocketException("there is no interface " + networkInterface);
    }
    return FloatingAddresses.primaryAddressOf(found, Inet4Address.class);
  }
}
