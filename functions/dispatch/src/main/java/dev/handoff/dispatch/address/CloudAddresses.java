package dev.handoff.dispatch.address;

import dev.handoff.controller.port.Addresses;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.address.AddressKind.Destination;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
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
 * Locates, moves and releases addresses in parallel, by delegating each to the {@link AddressKind}
 * for its type. If a call gets no response, this class reads the address back to learn whether the
 * call took effect.
 */
public final class CloudAddresses implements Addresses {

  private final AddressHandler<Address.ElasticIp> elasticIps;
  private final AddressHandler<Address.PublicIp> publicIps;
  private final AddressHandler<Address.PrivateIp> privateIps;
  private final AddressHandler<Address.Route> routes;
  private final RouteKind routeCalls;
  private final String interfacePrefix;
  private final Supplier<Duration> lateBound;

  /**
   * Combines one cloud's implementations for all address types. Use a {@link ForeignKind} for a
   * type that the cloud lacks.
   *
   * @param interfacePrefix the prefix of the cloud's network interface IDs, for error messages
   * @param lateBound supplies the longest time after which an abandoned call may still take effect;
   *     see {@link Addresses#lateBound}
   */
  public CloudAddresses(
      AddressKind<Address.ElasticIp> elasticIps,
      AddressKind<Address.PublicIp> publicIps,
      AddressKind<Address.PrivateIp> privateIps,
      RouteKind routes,
      String interfacePrefix,
      Supplier<Duration> lateBound) {
    this.elasticIps = new AddressHandler<>(Address.ElasticIp.class, elasticIps);
    this.publicIps = new AddressHandler<>(Address.PublicIp.class, publicIps);
    this.privateIps = new AddressHandler<>(Address.PrivateIp.class, privateIps);
    this.routes = new AddressHandler<>(Address.Route.class, routes);
    this.routeCalls = routes;
    this.interfacePrefix = interfacePrefix;
    this.lateBound = lateBound;
  }

  private AddressHandler<?> handlerFor(Address address) {
    return switch (address) {
      case Address.ElasticIp _ -> elasticIps;
      case Address.PublicIp _ -> publicIps;
      case Address.PrivateIp _ -> privateIps;
      case Address.Route _ -> routes;
    };
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    return locateAddresses(spec, addresses, RetryMode.UNTIL_TIMEOUT);
  }

  @Override
  public List<Located> locateForDriftCheck(ClusterSpec spec, List<Address> addresses) {
    return locateAddresses(spec, addresses, RetryMode.PATIENT);
  }

  private List<Located> locateAddresses(
      ClusterSpec spec, List<Address> addresses, RetryMode retryMode) {
    List<List<Address>> byKind =
        List.copyOf(addresses.stream().collect(Collectors.groupingBy(Address::getClass)).values());
    Map<Address, Located> found = new HashMap<>();
    Parallel.map(
            byKind, sameType -> handlerFor(sameType.getFirst()).locate(spec, sameType, retryMode))
        .forEach(results -> results.forEach(located -> found.put(located.address(), located)));
    return addresses.stream()
        .map(a ->
            found.getOrDefault(a, Located.withoutPublicIp(a, new Place.Unreadable("no answer"))))
        .toList();
  }

  /**
   * Checks whether the addresses could move to a node, without moving them. Every address is read
   * first, because a real move needs a working read to be confirmed.
   */
  @Override
  public List<Moved> dryRun(ClusterSpec spec, List<Address> addresses, NodeSpec target) {
    String networkInterface = target.networkInterface();
    if (networkInterface == null) {
      return addresses.stream().map(address -> refuseForMissingInterface(address, target)).toList();
    }
    return Parallel.map(
        locate(spec, addresses),
        located ->
            located.place() instanceof Place.Unreadable
                ? located.asDryRun()
                : handlerFor(located.address()).dryRun(spec, located, networkInterface));
  }

  private Moved refuseForMissingInterface(Address address, NodeSpec target) {
    String reason =
        "node %s has no 'interface' (%s…) in the spec".formatted(target.name(), interfacePrefix);
    return new Moved.Refused(address, reason);
  }

  @Override
  public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier isCurrent) {
    return Parallel.map(moves, move -> moveAddress(spec, move, isCurrent));
  }

  private Moved moveAddress(ClusterSpec spec, Move move, BooleanSupplier isCurrent) {
    Address address = move.address();
    String networkInterface = move.to().networkInterface();
    if (networkInterface == null) {
      return refuseForMissingInterface(address, move.to());
    }
    Destination to = new Destination(move.to(), networkInterface, move.fromAnotherNode());
    // If the address comes from another node, skip the first isCurrent check to start the move
    // sooner. This is safe, because the handler checks isCurrent before each change in the cloud.
    // The first check only saves needless reads.
    return changeAddressIfCurrent(
        address,
        move.fromAnotherNode() ? () -> true : isCurrent,
        _ -> handlerFor(address).move(spec, address, to, isCurrent));
  }

  @Override
  public List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routesToMove, BooleanSupplier isCurrent) {
    return changeAddressesInParallel(
        routesToMove,
        isCurrent,
        route -> {
          String gateway = Objects.requireNonNull(route.fallback());
          ChangeResult result = routeCalls.moveToGateway(spec, route, gateway, isCurrent);
          return routes.determineMoveOutcome(spec, route, result, new Place.AtFallback(gateway));
        });
  }

  @Override
  public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier isCurrent) {
    return changeAddressesInParallel(
        addresses, isCurrent, address -> handlerFor(address).release(spec, address, isCurrent));
  }

  @Override
  public Duration lateBound() {
    return lateBound.get();
  }

  private static <A extends Address> List<Moved> changeAddressesInParallel(
      List<A> addresses, BooleanSupplier isCurrent, Function<A, Moved> change) {
    return Parallel.map(addresses, address -> changeAddressIfCurrent(address, isCurrent, change));
  }

  /**
   * Applies a change to an address, unless a newer evaluation has taken over. An exception, for
   * example if {@code isCurrent} cannot reach the store, becomes an unknown result for this address
   * only.
   */
  private static <A extends Address> Moved changeAddressIfCurrent(
      A address, BooleanSupplier isCurrent, Function<A, Moved> change) {
    try {
      return isCurrent.getAsBoolean() ? change.apply(address) : new Moved.NotCurrent(address);
    } catch (RuntimeException e) {
      return new Moved.Unknown(address, address.displayName() + ": " + e);
    }
  }

  /**
   * An {@link AddressKind} together with its address class, which is needed to cast addresses for
   * it.
   */
  private record AddressHandler<A extends Address>(Class<A> type, AddressKind<A> kind) {

    List<Located> locate(ClusterSpec spec, List<Address> addresses, RetryMode retryMode) {
      List<A> typed = addresses.stream().map(type::cast).toList();
      return kind.locate(spec, typed, retryMode);
    }

    Moved move(ClusterSpec spec, Address address, Destination to, BooleanSupplier isCurrent) {
      A typed = type.cast(address);
      Place expectedPlace = new Place.AtNode(to.node().name());
      return determineMoveOutcome(
          spec, typed, kind.move(spec, typed, to, isCurrent), expectedPlace);
    }

    Moved dryRun(ClusterSpec spec, Located located, String networkInterface) {
      A typed = type.cast(located.address());
      return toMoveOutcome(typed, kind.dryRun(spec, typed, located.place(), networkInterface));
    }

    Moved release(ClusterSpec spec, Address address, BooleanSupplier isCurrent) {
      A typed = type.cast(address);
      return determineMoveOutcome(
          spec, typed, kind.release(spec, typed, isCurrent), new Place.Nowhere());
    }

    private Moved determineMoveOutcome(
        ClusterSpec spec, A address, ChangeResult result, Place expectedPlace) {
      // If a call got no response, check where the address points, because the call may have
      // worked. Check even if a retry was refused: the cloud may refuse a change that is already
      // done. If this read fails too, the controller repeats the call.
      boolean mayBeDone = result.outcomeUnknown() && !(result instanceof ChangeResult.NotCurrent);
      return mayBeDone && kind.locateOnce(spec, address).equals(expectedPlace)
          ? new Moved.Accepted(address)
          : toMoveOutcome(address, result);
    }

    private static Moved toMoveOutcome(Address address, ChangeResult result) {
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
