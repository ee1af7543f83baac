package dev.handoff.dispatch.address;

import dev.handoff.controller.port.Addresses;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.address.AddressKind.Attempts;
import dev.handoff.dispatch.address.AddressKind.Destination;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Passes each address to its kind, in parallel. If a call got no answer, it reads the address back
 * to learn whether the call took effect.
 */
public final class CloudAddresses implements Addresses {

  private final Kind<Address.ElasticIp> elasticIps;
  private final Kind<Address.PublicIp> publicIps;
  private final Kind<Address.PrivateIp> privateIps;
  private final Kind<Address.Route> routes;
  private final RouteKind routeCalls;
  private final String interfacePrefix;
  private final Supplier<Duration> lateBound;

  /**
   * Combines the kinds of one cloud. Use a {@link ForeignKind} for a type that the cloud lacks.
   *
   * @param interfacePrefix how the id of a network interface begins, for error messages
   * @param lateBound see {@link Addresses#lateBound}
   */
  public CloudAddresses(
      AddressKind<Address.ElasticIp> elasticIps,
      AddressKind<Address.PublicIp> publicIps,
      AddressKind<Address.PrivateIp> privateIps,
      RouteKind routes,
      String interfacePrefix,
      Supplier<Duration> lateBound) {
    this.elasticIps = new Kind<>(Address.ElasticIp.class, elasticIps);
    this.publicIps = new Kind<>(Address.PublicIp.class, publicIps);
    this.privateIps = new Kind<>(Address.PrivateIp.class, privateIps);
    this.routes = new Kind<>(Address.Route.class, routes);
    this.routeCalls = routes;
    this.interfacePrefix = interfacePrefix;
    this.lateBound = lateBound;
  }

  private Kind<?> kindOf(Address address) {
    return switch (address) {
      case Address.ElasticIp _ -> elasticIps;
      case Address.PublicIp _ -> publicIps;
      case Address.PrivateIp _ -> privateIps;
      case Address.Route _ -> routes;
    };
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    return locate(spec, addresses, Attempts.UNTIL_TIMEOUT);
  }

  @Override
  public List<Located> check(ClusterSpec spec, List<Address> addresses) {
    return locate(spec, addresses, Attempts.PATIENT);
  }

  private List<Located> locate(ClusterSpec spec, List<Address> addresses, Attempts attempts) {
    List<List<Address>> byKind =
        List.copyOf(addresses.stream().collect(Collectors.groupingBy(Address::getClass)).values());
    Map<Address, Located> found = new HashMap<>();
    Parallel.map(byKind, same -> kindOf(same.getFirst()).locate(spec, same, attempts))
        .forEach(some -> some.forEach(located -> found.put(located.address(), located)));
    return addresses.stream()
        .map(a ->
            found.getOrDefault(a, Located.withoutPublicIp(a, new Place.Unreadable("no answer"))))
        .toList();
  }

  /** The read comes first for every kind, because a move cannot be confirmed without one. */
  @Override
  public List<Moved> dryRun(ClusterSpec spec, List<Address> addresses, NodeSpec target) {
    String networkInterface = target.networkInterface();
    if (networkInterface == null) {
      return addresses.stream().map(address -> withoutInterface(address, target)).toList();
    }
    return Parallel.map(
        locate(spec, addresses),
        located ->
            located.place() instanceof Place.Unreadable
                ? located.asDryRun()
                : kindOf(located.address()).dryRun(spec, located, networkInterface));
  }

  private Moved withoutInterface(Address address, NodeSpec target) {
    String why =
        "node %s has no 'interface' (%s…) in the spec".formatted(target.name(), interfacePrefix);
    return new Moved.Refused(address, why);
  }

  @Override
  public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
    return Parallel.map(moves, move -> move(spec, move, current));
  }

  private Moved move(ClusterSpec spec, Move move, BooleanSupplier current) {
    Address address = move.address();
    String networkInterface = move.to().networkInterface();
    if (networkInterface == null) {
      return withoutInterface(address, move.to());
    }
    Destination to = new Destination(move.to(), networkInterface, move.fromAnotherNode());
    // The kind asks before each mutating call anyway. To ask here too only saves its reads.
    return change(
        address,
        move.fromAnotherNode() ? () -> true : current,
        _ -> kindOf(address).move(spec, address, to, current));
  }

  @Override
  public List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> wanted, BooleanSupplier current) {
    return changeEach(
        wanted,
        current,
        route -> {
          String gateway = Objects.requireNonNull(route.fallback());
          ChangeResult result = routeCalls.moveToGateway(route, gateway, current);
          return routes.conclude(spec, route, result, new Place.AtFallback(gateway));
        });
  }

  @Override
  public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
    return changeEach(
        addresses, current, address -> kindOf(address).release(spec, address, current));
  }

  @Override
  public Duration lateBound() {
    return lateBound.get();
  }

  private static <A extends Address> List<Moved> changeEach(
      List<A> addresses, BooleanSupplier current, Function<A, Moved> change) {
    return Parallel.map(addresses, address -> change(address, current, change));
  }

  /** An exception, as from a store that cannot answer {@code current}, affects only one address. */
  private static <A extends Address> Moved change(
      A address, BooleanSupplier current, Function<A, Moved> change) {
    try {
      return current.getAsBoolean() ? change.apply(address) : new Moved.NotCurrent(address);
    } catch (RuntimeException e) {
      return new Moved.Unknown(address, address.displayName() + ": " + e);
    }
  }

  /** An {@link AddressKind} with the type of its addresses. */
  private record Kind<A extends Address>(Class<A> type, AddressKind<A> calls) {

    List<Located> locate(ClusterSpec spec, List<Address> addresses, Attempts attempts) {
      List<A> typed = addresses.stream().map(type::cast).toList();
      return calls.locate(spec, typed, attempts);
    }

    Moved move(ClusterSpec spec, Address address, Destination to, BooleanSupplier current) {
      A typed = type.cast(address);
      Place wanted = new Place.AtNode(to.node().name());
      return conclude(spec, typed, calls.move(spec, typed, to, current), wanted);
    }

    Moved dryRun(ClusterSpec spec, Located located, String networkInterface) {
      A typed = type.cast(located.address());
      return moved(typed, calls.dryRun(spec, typed, located.place(), networkInterface));
    }

    Moved release(ClusterSpec spec, Address address, BooleanSupplier current) {
      A typed = type.cast(address);
      return conclude(spec, typed, calls.release(spec, typed, current), new Place.Nowhere());
    }

    private Moved conclude(ClusterSpec spec, A address, ChangeResult result, Place wanted) {
      // An attempt takes effect, but its answer is late or lost, and a retry may be refused because
      // the work is done. Only a read can show that. If it fails too, the controller repeats the
      // call.
      boolean mayBeDone = result.outcomeUnknown() && !(result instanceof ChangeResult.NotCurrent);
      return mayBeDone && calls.locateOnce(spec, address).equals(wanted)
          ? new Moved.Accepted(address)
          : moved(address, result);
    }

    private static Moved moved(Address address, ChangeResult result) {
      return switch (result) {
        case ChangeResult.Done _ -> new Moved.Accepted(address);
        case ChangeResult.Refused _ -> new Moved.Refused(address, result.detail());
        case ChangeResult.Throttled _ -> new Moved.Throttled(address, result.detail());
        case ChangeResult.GivenUp _ -> new Moved.Unknown(address, result.detail());
        case ChangeResult.NotCurrent(boolean outcomeUnknown) ->
            outcomeUnknown
                ? new Moved.Unknown(
                    address, "a call got no answer; then a newer evaluation took over")
                : new Moved.NotCurrent(address);
      };
    }
  }
}
