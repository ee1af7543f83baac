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
 * Adds a timeout to DNS lookups of the store's host names. All other names are resolved as usual.
 *
 * <p>This class is registered as the JDK's resolver provider, because the JDK's HTTP client
 * resolves a name before it requests a socket, and would wait ten seconds or more for a name server
 * that is down.
 */
public final class StoreLookups extends InetAddressResolverProvider {

  /**
   * The timeout of a DNS lookup. It is short, because a heartbeat may need two attempts and must
   * still renew a lease of a few seconds in time.
   */
  static final Duration LOOKUP_TIMEOUT = Duration.ofMillis(400);

  private static final Map<String, LimitedLookup> LOOKUPS_BY_HOST = new ConcurrentHashMap<>();

  private static final Set<String> HOSTS_WITH_CLOUD_FALLBACK = ConcurrentHashMap.newKeySet();

  /** Registers a host name of the store, so that its DNS lookups have a timeout. */
  static void registerHost(String host) {
    LOOKUPS_BY_HOST.computeIfAbsent(host, _ -> new LimitedLookup(host, LOOKUP_TIMEOUT));
  }

  /**
   * Registers a host name whose DNS lookups have a timeout and fall back to the {@link
   * CloudResolver}. This is for hosts that are not reached through {@link StoreSockets}, which has
   * its own fallback, such as Oracle's token service.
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
          // Fall back to the cloud's name server. An empty result needs no handling, because the
          // JDK treats it as an unknown host.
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
