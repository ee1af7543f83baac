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
  static final Duration LOOKUP_TIMEOUT = Duration.ofMillis(400);

  private static final Map<String, LimitedLookup> LOOKUPS_BY_HOST = new ConcurrentHashMap<>();

  private static final Set<String> HOSTS_WITH_CLOUD_FALLBACK = ConcurrentHashMap.newKeySet();

  /** Notes a name of the store. */
  static void registerHost(String host) {
    LOOKUPS_BY_HOST.computeIfAbsent(host, _ -> new LimitedLookup(host, LOOKUP_TIMEOUT));
  }

  /**
   * Notes a name on the way to the store whose client makes its own sockets, such as that of
   * Oracle's token service. For it, the look-up itself asks the {@link CloudResolver}.
   */
  public static void registerHostWithCloudFallback(String host) {
    registerHost(host);
    HOSTS_WITH_CLOUD_FALLBACK.add(host);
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
        LimitedLookup limited = LOOKUPS_BY_HOST.get(host);
        if (limited == null) {
          return system.lookupByName(host, policy);
        }
        try {
          return limited.resolve(() -> system.lookupByName(host, policy).toList()).stream();
        } catch (UnknownHostException e) {
          // The JDK takes an empty answer for an unknown name.
          if (HOSTS_WITH_CLOUD_FALLBACK.contains(host)) {
            return CloudResolver.LINK_LOCAL.resolve(host).stream();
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
