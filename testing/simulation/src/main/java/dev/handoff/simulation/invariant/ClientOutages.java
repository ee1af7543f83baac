package dev.handoff.simulation.invariant;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the times in which a client got no answer for a reason that a check could see. */
public final class ClientOutages {

  /** An unbroken series of such requests to one address. */
  public record Outage(String group, String address, long fromNanos, long toNanos) {}

  private final List<Outage> ended = new ArrayList<>();
  private final Map<String, Outage> openByAddress = new HashMap<>();
  private final Map<String, Long> outsideCheckFailedNanos = new HashMap<>();

  /** The outside checks whose last result on a working node was a pass. */
  private final Set<String> trustedChecks = new HashSet<>();

  public void observe(Fact fact, GroundTruth truth, long nowNanos) {
    switch (fact) {
      case Fact.RequestUnanswered request when isVisible(request, truth, nowNanos) ->
          openByAddress.merge(
              request.address(),
              new Outage(request.group(), request.address(), nowNanos, nowNanos),
              (open, _) -> new Outage(open.group(), open.address(), open.fromNanos(), nowNanos));
      case Fact.RequestUnanswered request -> end(request.address());
      case Fact.OutageEnded outage -> end(outage.address());
      case Fact.OutsideCheckRan check -> observeCheck(check, nowNanos);
      default -> {}
    }
  }

  /** Returns the outages so far, including those that go on. */
  public List<Outage> all() {
    List<Outage> all = new ArrayList<>(ended);
    all.addAll(openByAddress.values());
    return all;
  }

  private void observeCheck(Fact.OutsideCheckRan check, long nowNanos) {
    String target = check.group() + " on " + check.node();
    outsideCheckFailedNanos.remove(check.group());
    if (check.passed()) {
      trustedChecks.add(target);
    } else if (check.wouldServeClients()) {
      trustedChecks.remove(target);
    } else if (trustedChecks.contains(target)) {
      outsideCheckFailedNanos.put(check.group(), nowNanos);
    }
  }

  private void end(String address) {
    Optional.ofNullable(openByAddress.remove(address)).ifPresent(ended::add);
  }

  /**
   * Only an outside check sees dropped traffic, and only while another node runs it. A check that
   * fails anyway sees nothing.
   */
  private boolean isVisible(Fact.RequestUnanswered request, GroundTruth truth, long nowNanos) {
    if (hasDroppedAService(request.group(), truth)) {
      return false;
    }
    if (request.undetectable() || !request.trafficDropped()) {
      return !request.undetectable();
    }
    Long failedNanos = outsideCheckFailedNanos.get(request.group());
    OutsideCheck check =
        truth.initialSpec().group(request.group()).map(GroupSpec::outside).orElse(null);
    return check != null
        && failedNanos != null
        && nowNanos - failedNanos <= check.interval().plus(check.timeout()).toNanos();
  }

  /** A client still needs a service that the spec has dropped, but nothing checks it any more. */
  private static boolean hasDroppedAService(String group, GroundTruth truth) {
    OperatorIntent intent = truth.intent();
    return intent != null
        && countServices(intent.spec(), group) < countServices(truth.initialSpec(), group);
  }

  private static int countServices(ClusterSpec spec, String group) {
    return spec.group(group).map(it -> it.services().size()).orElse(0);
  }
}
