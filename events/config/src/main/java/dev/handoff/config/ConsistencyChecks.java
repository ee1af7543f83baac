package dev.handoff.config;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.Comparator;

/**
 * Checks that the settings of a spec are consistent with each other, for example that timeouts fit
 * their intervals and that the nodes can be fenced. Durations that were already reported as invalid
 * are not compared.
 */
final class ConsistencyChecks {

  private final Problems problems;
  private final Names names;
  private final ValueChecks values;
  private final Origin specOrigin;

  ConsistencyChecks(Problems problems, Names names, ValueChecks values, Origin specOrigin) {
    this.problems = problems;
    this.names = names;
    this.values = values;
    this.specOrigin = specOrigin;
  }

  void check(ClusterSpec spec) {
    BeatSpec beat = spec.beat();
    Duration min = beat.interval().multipliedBy(2);
    if (values.isValid(beat.interval())
        && values.isValid(beat.timeout())
        && beat.timeout().compareTo(min) < 0) {
      problems.add(
          specOrigin.child("heartbeat").place(),
          "a timeout of "
              + Durations.format(beat.timeout())
              + " is shorter than two heartbeats, which are "
              + Durations.format(beat.interval())
              + " apart",
          "to tolerate one lost heartbeat, use at least " + Durations.format(min));
    }
    if (spec.selfFencing().action() != SelfFencing.Action.IGNORE) {
      checkSelfFencingTiming(spec);
    }
    if (beat.link() != null) {
      checkPeerLink(spec, beat.link());
    }
    if (spec.fence() != Fencing.NONE) {
      spec.nodes().stream()
          .filter(node -> node.instance() == null)
          .forEach(this::reportNodeCannotBeFenced);
    }
    if (spec.preventsSplitBrain() && problems.hasNoErrors()) {
      spec.groups().forEach(group -> warnIfUnlistedServerIsUnprotected(spec, group));
    }
    spec.groups().forEach(this::warnIfServicePrecedesAddress);
    for (Probe probe : spec.probes()) {
      spec.nodes().forEach(node -> checkAttributeClash(probe, node));
    }
  }

  /**
   * Warns if a group has a private IP, but neither a service nor a tie to a protected group. Its
   * server is then outside the spec, where Handoff cannot see that it may need the protection.
   */
  private void warnIfUnlistedServerIsUnprotected(ClusterSpec spec, GroupSpec group) {
    if (group.resources().stream().noneMatch(Service.class::isInstance)
        && !group.exclusiveServices().isEmpty()
        && spec.groupsTiedTo(group).stream().noneMatch(spec::needsFencing)) {
      problems.warn(
          specOrigin.child("groups").originOfKey(group.name()).place(),
          "group %s lists no service, so neither fencing nor self-fencing applies to it: if its server must be active on only one node, list it with 'type: external'"
              .formatted(Problems.quote(group.name())));
    }
  }

  /**
   * Warns if a group lists an exclusive service before an address that will not wait for the
   * service. The controller moves all addresses, regardless of their position, before the exclusive
   * services start, or at the same time if the group has {@code overlap: true}. The listed order
   * applies only to an address that the beacon adds to a network interface.
   */
  private void warnIfServicePrecedesAddress(GroupSpec group) {
    Service firstExclusive = null;
    for (Resource resource : group.resources()) {
      if (resource instanceof Service service) {
        firstExclusive =
            firstExclusive == null && service.runs() == Service.Runs.ACTIVE
                ? service
                : firstExclusive;
      } else if (firstExclusive != null
          && resource instanceof Address address
          && !isLeasedOnInterface(address)) {
        problems.warn(
            names.placeOfResource(firstExclusive.name()),
            "service %s stands before the address %s, but the address does not wait for it: list the address first"
                .formatted(Problems.quote(firstExclusive.name()), Problems.quote(address.name())));
        return;
      }
    }
  }

  private void checkSelfFencingTiming(ClusterSpec spec) {
    BeatSpec beat = spec.beat();
    SelfFencing selfFencing = spec.selfFencing();
    if (!values.isValid(selfFencing.after()) || !values.isValid(beat.timeout())) {
      return;
    }
    Duration min = beat.interval().multipliedBy(2);
    if (values.isValid(beat.interval()) && selfFencing.after().compareTo(min) < 0) {
      problems.add(
          specOrigin.child("self-fencing").place(),
          "self-fencing after "
              + Durations.format(selfFencing.after())
              + " is shorter than two heartbeats, which are "
              + Durations.format(beat.interval())
              + " apart",
          "to tolerate one lost heartbeat, use at least " + Durations.format(min));
    }
    spec.groups().stream()
        .filter(values::isValid)
        .max(Comparator.comparing(GroupSpec::stopTime))
        .ifPresent(slowest -> checkGroupStopsWithinTimeout(selfFencing, slowest, beat.timeout()));
    if (selfFencing.addressLeaseTime(beat.timeout()).isEmpty()) {
      spec.groups().stream()
          .filter(spec::needsFencing)
          .flatMap(group -> group.addresses().stream())
          .filter(ConsistencyChecks::isLeasedOnInterface)
          .findFirst()
          .ifPresent(address -> warnTimeoutTooShortForLease(address, selfFencing, beat.timeout()));
    }
    warnIfExemptGroupWaitsForTimeout(spec);
  }

  /**
   * Warns that a group which needs no fencing still fails over slowly, because another group's
   * self-fencing needs a long timeout and no peer link detects a dead node sooner.
   */
  private void warnIfExemptGroupWaitsForTimeout(ClusterSpec spec) {
    Duration timeout = spec.beat().timeout();
    if (spec.beat().link() != null
        || timeout.compareTo(BeatSpec.DEFAULT.timeout()) <= 0
        || spec.groups().stream().noneMatch(spec::needsFencing)) {
      return;
    }
    spec.groups().stream()
        .filter(group -> values.isValid(group) && !spec.needsFencing(group))
        .findFirst()
        .ifPresent(group ->
            problems.warn(
                specOrigin.child("self-fencing").place(),
                "group %s does not wait for self-fencing, but a dead owner is detected only after the heartbeat.timeout of %s: add 'link: {}' to detect it in seconds"
                    .formatted(Problems.quote(group.name()), Durations.format(timeout))));
  }

  private static boolean isLeasedOnInterface(Address address) {
    return !(address instanceof Address.Route) && address.interfaceService().isPresent();
  }

  private void warnTimeoutTooShortForLease(
      Address address, SelfFencing selfFencing, Duration timeout) {
    problems.warn(
        specOrigin.child("self-fencing").place(),
        "a node whose beacon is dead or paused keeps the address "
            + Problems.quote(address.name())
            + " on its interface while another has it: a timeout of "
            + Durations.format(timeout)
            + " is too short to lease it, "
            + Durations.format(selfFencing.minTimeoutForLease())
            + " is enough");
  }

  /**
   * Checks that a self-fencing node stops its slowest group within the heartbeat timeout. Otherwise
   * another node could start the group while the group still runs on the isolated node.
   */
  private void checkGroupStopsWithinTimeout(
      SelfFencing selfFencing, GroupSpec slowestGroup, Duration timeout) {
    Duration stoppedAfter = selfFencing.maxTimeUntilStopped(slowestGroup.stopTime());
    if (stoppedAfter.compareTo(timeout) > 0) {
      Duration withoutDrift = selfFencing.after().plus(slowestGroup.stopTime());
      problems.add(
          specOrigin.child("self-fencing").place(),
          "a self-fenced node may still run group "
              + Problems.quote(slowestGroup.name())
              + " when another takes it: after "
              + Durations.format(selfFencing.after())
              + " + "
              + Durations.format(slowestGroup.stopTime())
              + " to stop it + "
              + Durations.format(stoppedAfter.minus(withoutDrift))
              + " (10 %) for drift = "
              + Durations.format(stoppedAfter)
              + ", more than the heartbeat.timeout of "
              + Durations.format(timeout),
          "a timeout of at least "
              + Durations.format(stoppedAfter)
              + ", a shorter 'after', or shorter stop-timeouts");
    }
  }

  private void reportNodeCannotBeFenced(NodeSpec node) {
    problems.add(
        names.placeOfNode(node.name()),
        "node " + Problems.quote(node.name()) + " has no 'instance', which 'fence: stop' needs",
        Formats.INSTANCE.describeAllowedValues());
  }

  private void checkAttributeClash(Probe probe, NodeSpec node) {
    if (node.attributes().containsKey(probe.name())) {
      problems.add(
          names.placeOfNode(node.name()),
          "node "
              + Problems.quote(node.name())
              + " has a fixed attribute "
              + Problems.quote(probe.name())
              + ", which a probe publishes",
          "rename one of them");
    }
  }

  private void checkPeerLink(ClusterSpec spec, LinkSpec link) {
    Place place = specOrigin.child("link").place();
    if (spec.nodes().size() > LinkSpec.MAX_NODES) {
      problems.add(
          place,
          "the link cannot connect " + spec.nodes().size() + " nodes",
          "at most " + LinkSpec.MAX_NODES + " nodes, or no 'link'");
    }
    boolean selfFences = spec.selfFencing().action() != SelfFencing.Action.IGNORE;
    // Require a timeout of four intervals, so that the link survives a lost datagram. Even without
    // loss, a peer's latest acknowledgement (its echo) can be two intervals old.
    Duration min = link.interval().multipliedBy(4);
    Duration fallback = selfFences ? spec.selfFencing().after() : spec.beat().timeout();
    Duration max = fallback.dividedBy(2);
    if (!values.isValid(link.timeout()) || !values.isValid(fallback)) {
      return;
    }
    String timeout = "a link timeout of " + Durations.format(link.timeout());
    if (values.isValid(link.interval()) && link.timeout().compareTo(min) < 0) {
      problems.add(
          place,
          timeout + " is shorter than four link intervals",
          "to tolerate a lost datagram, use at least " + Durations.format(min));
    } else if (link.timeout().compareTo(max) > 0) {
      problems.add(
          place,
          timeout + " leaves a node too little time to fall back to the store",
          "at most %s, which is half of %s"
              .formatted(
                  Durations.format(max), selfFences ? "self-fencing.after" : "heartbeat.timeout"));
    }
  }
}
