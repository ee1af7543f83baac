package dev.handoff.lab.cloud;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Wraps the cloud's address API, so that a scenario or the interactive prompt can make its calls
 * slow, unanswered or refused.
 */
public final class CloudApi implements Addresses {

  /** How the cloud treats the controller's calls. Traffic to the addresses is not affected. */
  public enum Condition {
    NORMAL("it answers at once"),
    SLOW("each move takes 2 s"),
    SILENT("it answers no call"),
    REFUSING("it refuses each move");

    private final String effect;

    Condition(String effect) {
      this.effect = effect;
    }

    /** Returns a description of how the cloud responds to the controller in this condition. */
    public String effect() {
      return effect;
    }
  }

  /**
   * How long a move takes if the cloud is {@code SLOW}, and how long it hangs if the cloud is
   * {@code SILENT}.
   */
  private static final Duration DELAY = Duration.ofSeconds(2);

  /**
   * The longest time after which an abandoned call may still take effect. The value is close to the
   * default for EC2.
   */
  private static final Duration LATE_BOUND = Duration.ofSeconds(12);

  private static final String NO_ANSWER = "the lab's cloud does not answer";

  private final Addresses cloud;
  private final Time time;
  private volatile Condition condition = Condition.NORMAL;

  public CloudApi(Addresses cloud, Time time) {
    this.cloud = cloud;
    this.time = time;
  }

  /** Sets how the cloud responds to all later calls. */
  public void setCondition(Condition next) {
    condition = next;
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    return condition == Condition.SILENT
        ? addresses.stream()
            .map(a -> Located.withoutPublicIp(a, new Place.Unreadable(NO_ANSWER)))
            .toList()
        : cloud.locate(spec, addresses);
  }

  @Override
  public List<Located> locateForDriftCheck(ClusterSpec spec, List<Address> addresses) {
    return condition == Condition.SILENT
        ? locate(spec, addresses)
        : cloud.locateForDriftCheck(spec, addresses);
  }

  @Override
  public List<Moved> dryRun(ClusterSpec spec, List<Address> addresses, NodeSpec target) {
    return condition == Condition.SLOW
        ? cloud.dryRun(spec, addresses, target)
        : callWithInjectedFault(addresses, () -> cloud.dryRun(spec, addresses, target));
  }

  @Override
  public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
    return callWithInjectedFault(
        moves.stream().map(Move::address).toList(), () -> cloud.move(spec, moves, current));
  }

  @Override
  public List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
    return callWithInjectedFault(routes, () -> cloud.fallBack(spec, routes, current));
  }

  @Override
  public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
    return callWithInjectedFault(addresses, () -> cloud.release(spec, addresses, current));
  }

  @Override
  public Duration lateBound() {
    // Use EC2's longer bound while calls are delayed. With the embedded cloud's short bound, other
    // evaluations would assume that an evaluation in a slow call had crashed.
    return isDelayed(condition) ? LATE_BOUND : cloud.lateBound();
  }

  private static boolean isDelayed(Condition condition) {
    return condition == Condition.SLOW || condition == Condition.SILENT;
  }

  private List<Moved> callWithInjectedFault(
      List<? extends Address> addresses, Supplier<List<Moved>> call) {
    Condition conditionAtStart = condition;
    if (isDelayed(conditionAtStart)) {
      time.pause(DELAY);
    }
    return switch (conditionAtStart) {
      case NORMAL, SLOW -> call.get();
      case SILENT -> addresses.stream().<Moved>map(a -> new Moved.Unknown(a, NO_ANSWER)).toList();
      case REFUSING ->
          addresses.stream()
              .<Moved>map(a -> new Moved.Refused(a, "the lab's cloud refuses it"))
              .toList();
    };
  }
}
