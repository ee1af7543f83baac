package dev.handoff.beacon.transport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.Map;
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

  /** Notes a name of the store. */
  static void limit(String host) {
    NAMES.computeIfAbsent(host, _ -> new LimitedLookup(host, PATIENCE));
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
        return limited == null
            ? system.lookupByName(host, policy)
            : limited.addresses(() -> system.lookupByName(host, policy).toList()).stream();
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.lookupByAddress(address);
      }
    };
  }
}
