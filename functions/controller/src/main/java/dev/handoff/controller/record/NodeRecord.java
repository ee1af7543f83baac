package dev.handoff.controller.record;

import dev.handoff.events.Beat;
import dev.handoff.events.KillReport;
import dev.handoff.events.OnFailAction;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.spec.SortedCopy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a node.
 *
 * @param standby the operator wants nothing to run there
 * @param lastBeat the newest beat that was seen; null before the first
 * @param failures by resource
 * @param endedBoots the boots before that of the last beat, newest first, at most {@value
 *     #MAX_ENDED_BOOTS}. An ended boot never returns
 * @param probes the last journaled values of probes, by name
 * @param passedProbes the names of the spec's probes that have ever passed on the node
 * @param formerPlans null: the node has confirmed the current spec
 * @param selfFenced null: its last beat reports no self-fencing
 * @param readinessByGroup what this boot has shown for each group, by the name of the group
 * @param doubtedBeat its last beat, if that is from before a hold of the cluster, or was old when a
 *     peer came back from a reboot; {@link #UNREAD}: not known yet; otherwise null
 * @param kills the journaled kills that the node still reports, or that an alert may still name
 */
@RecordBuilder
public record NodeRecord(
    Presence presence,
    boolean standby,
    @Nullable LastBeat lastBeat,
    Map<String, Failures> failures,
    List<String> endedBoots,
    Map<String, String> probes,
    List<String> passedProbes,
    @Nullable FormerPlans formerPlans,
    @Nullable SelfFenced selfFenced,
    Map<String, TakeoverReadiness> readinessByGroup,
    @Nullable BeatId doubtedBeat,
    List<Kill> kills)
    implements NodeRecordBuilder.With {

  /** A beat is assumed to be at most two reboots late. */
  public static final int MAX_ENDED_BOOTS = 2;

  /** The doubted beat of a node that could not be read when a hold ended, until it is read. */
  public static final BeatId UNREAD = new BeatId("", 0);

  public static final NodeRecord NEVER_SEEN =
      new NodeRecord(
              Presence.NEVER_SEEN,
              false,
              null,
              Map.of(),
              List.of(),
              Map.of(),
              List.of(),
              null,
              null,
              Map.of(),
              null,
              List.of())
          .withFormerPlans(FormerPlans.UNKNOWN);

  public NodeRecord {
    failures = SortedCopy.of(failures);
    endedBoots = List.copyOf(endedBoots);
    kills = List.copyOf(kills);
    probes = SortedCopy.of(probes);
    passedProbes = List.copyOf(passedProbes);
    if (readinessByGroup.containsValue(TakeoverReadiness.NONE)) {
      readinessByGroup = new TreeMap<>(readinessByGroup);
      readinessByGroup.values().removeIf(TakeoverReadiness.NONE::equals);
    }
    readinessByGroup = SortedCopy.of(readinessByGroup);
  }

  public Failures failures(String resource) {
    return failures.getOrDefault(resource, Failures.NONE);
  }

  /** Returns the forgiven part of each failure counter, by resource. */
  public Map<String, Long> forgivenFailureCounts(GroupSpec group) {
    Map<String, Long> forgiven = new TreeMap<>();
    for (Service service : group.services()) {
      long forgivenCount = failures(service.name()).forgiven();
      if (forgivenCount > 0) {
        forgiven.put(service.name(), forgivenCount);
      }
    }
    return forgiven;
  }

  /**
   * Returns whether a beat counts as a sign of life only because nobody has been watching, as after
   * a hold. The node keeps what it has. But it may have been off for days, so it gets nothing new.
   */
  public boolean isInDoubt(Beat beat) {
    return new BeatId(beat.boot(), beat.sequence()).equals(doubtedBeat);
  }

  /** Whether this is the beat that the record has seen last. */
  public boolean hasSeen(Beat beat) {
    return lastBeat != null && lastBeat.matches(beat.boot(), beat.sequence());
  }

  /**
   * Returns a copy with a newer beat. If its boot differs, the previous boot has ended. Its own
   * boot no longer counts as ended.
   */
  @Override
  public NodeRecord withLastBeat(@Nullable LastBeat newestBeat) {
    return with().lastBeat(newestBeat).endedBoots(endedBootsAfterBeat(newestBeat)).build();
  }

  private List<String> endedBootsAfterBeat(@Nullable LastBeat newestBeat) {
    if (newestBeat == null
        || newestBeat.isMalformed()
        || (lastBeat != null && lastBeat.boot().equals(newestBeat.boot()))) {
      return endedBoots;
    }
    Stream<String> previousBoot =
        lastBeat == null || lastBeat.isMalformed() ? Stream.empty() : Stream.of(lastBeat.boot());
    return Stream.concat(previousBoot, endedBoots.stream())
        .filter(boot -> !boot.equals(newestBeat.boot()))
        .limit(MAX_ENDED_BOOTS)
        .toList();
  }

  /** Returns a copy that knows of one more ended boot, which may never have been seen. */
  public NodeRecord withEndedBoot(String boot) {
    List<String> ended =
        Stream.concat(Stream.of(boot), endedBoots.stream())
            .distinct()
            .limit(MAX_ENDED_BOOTS)
            .toList();
    return withEndedBoots(ended);
  }

  /**
   * Returns whether the node's beats arrive, but self-fencing keeps it from running an exclusive
   * service.
   */
  public boolean staysSelfFenced() {
    return selfFenced != null && selfFenced.lasts();
  }

  public TakeoverReadiness readiness(String group) {
    return readinessByGroup.getOrDefault(group, TakeoverReadiness.NONE);
  }

  /** Returns a copy with only what outlasts a reboot. */
  public NodeRecord withReadinessOfNewBoot() {
    Map<String, TakeoverReadiness> all = new TreeMap<>(readinessByGroup);
    all.replaceAll((_, readiness) -> readiness.withNewBoot());
    return withReadinessByGroup(all);
  }

  public NodeRecord withReadiness(String group, TakeoverReadiness readiness) {
    Map<String, TakeoverReadiness> all = new TreeMap<>(readinessByGroup);
    all.put(group, readiness);
    return withReadinessByGroup(all);
  }

  /**
   * Whether the node has shut down or is unreachable. A node that was never seen may still run
   * services of a destroyed cluster with the same name.
   */
  public boolean isKnownToBeGone() {
    return switch (presence) {
      case UNREACHABLE, SHUT_DOWN -> true;
      case NEVER_SEEN, ONLINE -> false;
    };
  }

  /**
   * A kill that is in the journal.
   *
   * @param at when an evaluation first saw it, by the controller's clock
   */
  public record Kill(KillReport report, Instant at) {
    public boolean isForService(String service) {
      return report.resource().equals(service);
    }
  }

  /** The node's state at the last evaluation. */
  public enum Presence {
    NEVER_SEEN,
    ONLINE,
    UNREACHABLE,
    SHUT_DOWN
  }

  /**
   * The failures of one resource on one node. The node's counter only grows; forgiving raises the
   * mark up to which it does not count, so that repeated and late beats can never count twice.
   *
   * @param reported the node's own counter, see {@link ResourceReport#failures()}
   * @param forgiven part of it that a cleanup or the failure-timeout has taken away
   * @param last when an evaluation first saw the newest failure, by the controller's clock; null
   *     when there was none
   * @param detail the node's description of the newest failure; null: none
   * @param onFailAction the on-fail action, other than a restart, in the node's last beat; null:
   *     none
   * @param passingSince when an evaluation first saw the service pass its monitors after the newest
   *     failure, without a break since; null: it does not pass, or no failure counts
   */
  public record Failures(
      long reported,
      long forgiven,
      @Nullable Instant last,
      @Nullable String detail,
      @Nullable OnFailAction onFailAction,
      @Nullable Instant passingSince) {

    public static final Failures NONE = new Failures(0, 0, null, null, null, null);

    /** A service that has run for this long without a failure counts as stable. */
    public static final Duration STABLE_AFTER = Duration.ofMinutes(1);

    /** Details are only for display, and the record must stay small. */
    private static final int MAX_DETAIL_LENGTH = 160;

    /**
     * Returns the on-fail action, other than a restart, of a failure that still counts; or null.
     */
    public @Nullable OnFail onFail() {
      return onFailAction != null && onFailAction.isInEffect(forgiven)
          ? onFailAction.onFail()
          : null;
    }

    /** Returns the fail-count that users see, from 0 to 1,000,000 (INFINITY). */
    public int count() {
      return Math.clamp(reported - forgiven, 0, (int) ResourceReport.FATAL);
    }

    /** Returns how many failures count. Unlike in {@link #count}, a failed start is only one. */
    public long occurrences() {
      long counter = Math.max(0, reported - forgiven);
      return counter / ResourceReport.FATAL + counter % ResourceReport.FATAL;
    }

    /** Applies the counter of a beat, with the node's description of the failure. */
    public Failures withCounter(long counter, @Nullable String description, Instant now) {
      if (counter == reported) {
        return this;
      }
      String truncatedDetail =
          description == null
              ? null
              : description.substring(0, Math.min(description.length(), MAX_DETAIL_LENGTH));
      return counter > reported
          ? new Failures(counter, forgiven, now, truncatedDetail, onFailAction, null)
          : new Failures(
              counter,
              0,
              counter > 0 ? now : null,
              counter > 0 ? truncatedDetail : null,
              null,
              null);
    }

    /** Applies the counter of a beat, but forgives the new failures because they were expected. */
    public Failures withForgivenCounter(long counter) {
      return counter >= reported
          ? new Failures(
              counter,
              forgiven + counter - reported,
              last,
              detail,
              onFailAction,
              counter == reported ? passingSince : null)
          : new Failures(counter, counter, null, null, null, null);
    }

    /** Returns when the failures expire; null: only by a cleanup, as is always so if they block. */
    public @Nullable Instant expiry(Duration failureTimeout) {
      return last == null || !failureTimeout.isPositive() || onFail() == OnFail.BLOCK
          ? null
          : last.plus(failureTimeout);
    }

    /**
     * Whether the newest failure is at most a minute old, so that the service is not stable yet.
     */
    public boolean isRecent(Instant now) {
      return last != null && !now.isAfter(last.plus(STABLE_AFTER));
    }

    /** Applies whether a beat shows that the service runs and passes its monitors. */
    public Failures withPassing(boolean passes, Instant now) {
      Instant since = passes && count() > 0 ? Objects.requireNonNullElse(passingSince, now) : null;
      return new Failures(reported, forgiven, last, detail, onFailAction, since);
    }

    /**
     * Returns whether a service passes now, although its failures still count. One that Handoff
     * restarts must have passed for a minute, because it may fail again soon after each start.
     */
    public boolean hasRecovered(Service service, Instant now) {
      return passingSince != null
          && (service.kind() instanceof ServiceType.External
              || !now.isBefore(passingSince.plus(STABLE_AFTER)));
    }

    /** Applies the on-fail action that a beat reports. */
    public Failures withOnFailAction(@Nullable OnFailAction action) {
      return new Failures(reported, forgiven, last, detail, action, passingSince);
    }

    /** Resets the fail-count. The detail stays, because the node repeats it for a moment. */
    public Failures withAllForgiven() {
      return new Failures(reported, reported, null, detail, null, null);
    }
  }
}
