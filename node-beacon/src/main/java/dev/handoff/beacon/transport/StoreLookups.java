package dev.handoff.beacon.transport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Gives the look-up of the store's names a time limit. All other names are resolved as ever. The
 * JDK finds this class as a service, because its HTTP client looks a name up before it asks for a
 * socket, and would wait ten seconds and more for a name server that is down.
 */
public final class StoreLookups extends InetAddressResolverProvider {

  /** A beat has its usual two attempts, and a lease of a few seconds has to be renewed. */
  static final Duration PATIENCE = Duration.ofMillis(400);

  private static final Map<String, LimitedLookup> NAMES = new ConcurrentHashMap<>();

  private static final Set<String> WITHOUT_OUR_SOCKETS = ConcurrentHashMap.newKeySet();

  /** Notes a name of the store. */
  static void limit(String host) {
    NAMES.computeIfAbsent(host, _ -> new LimitedLookup(host, PATIENCE));
  }

  /**
   * Notes a name on the way to the store whose client makes its own sockets, such as that of
   * Oracle's token service. For it, the look-up itself asks the {@link CloudResolver}.
   */
  public static void limitAndAskTheCloud(String host) {
    limit(host);
    WITHOUT_OUR_SOCKETS.add(host);
  }

  @Override
  public String name() {
    return "the system's resolver, with a time limit for the store";
  }

  @Override
  public InetAddressResolver get(Configuration configuration) {
    InetAddressResolver system = configuration.builtinResolver();
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
          throws UnknownHostException {
        LimitedLookup limited = NAMES.get(host);
        if (limited == null) {
          return system.lookupByName(host, policy);
        }
        try {
          return limited.addresses(() -> system.lookupByName(host, policy).toList()).stream();
        } catch (UnknownHostException e) {
          // The JDK takes an empty answer for an unknown name.
          if (WITHOUT_OUR_SOCKETS.contains(host)) {
            return CloudResolver.LINK_LOCAL.addresses(host).stream();
          }
          throw e;
        }
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.lookupByAddress(address);
      }
    };
  }
}
