package dev.handoff.controller.record;

import dev.handoff.events.Beat;
import dev.handoff.events.spec.SortedCopy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the controller knows of a node.
 *
 * @param standby the operator wants nothing to run there
 * @param lastBeat the newest beat that was seen; null before the first
 * @param failures by resource
 * @param endedBoots the boots before that of the sighting, the last one first, at most {@value
 *     #MOST_ENDED}: a boot that has been followed by another one does not come back
 * @param probes the values of probes as the journal last gave them, by name
 */
public record NodeRecord(
    Presence presence,
    boolean standby,
    @Nullable LastBeat lastBeat,
    Map<String, Failures> failures,
    List<String> endedBoots,
    Map<String, String> probes) {

  /** A beat that is two reboots late is as late as they come. */
  public static final int MOST_ENDED = 2;

  public static final NodeRecord UNSEEN = new NodeRecord(Presence.UNSEEN, false, null, Map.of());

  public NodeRecord {
    failures = SortedCopy.of(failures);
    endedBoots = List.copyOf(endedBoots);
    probes = SortedCopy.of(probes);
  }

  /** A node of which no boot is known but that of the sighting. */
  public NodeRecord(
      Presence presence,
      boolean standby,
      @Nullable LastBeat lastBeat,
      Map<String, Failures> failures) {
    this(presence, standby, lastBeat, failures, List.of(), Map.of());
  }

  public Failures failures(String resource) {
    return failures.getOrDefault(resource, Failures.NONE);
  }

  /** Whether this is the beat that the record has seen last. */
  public boolean hasSeen(Beat beat) {
    return lastBeat != null && lastBeat.isOf(beat.boot(), beat.sequence());
  }

  public NodeRecord present(Presence now) {
    return new NodeRecord(now, standby, lastBeat, failures, endedBoots, probes);
  }

  /**
   * With a newer sighting; if it is of another boot, the one before has ended. A boot that is
   * sighted after all has not.
   */
  public NodeRecord withLastBeat(@Nullable LastBeat newest) {
    return new NodeRecord(presence, standby, newest, failures, endedBy(newest), probes);
  }

  private List<String> endedBy(@Nullable LastBeat newest) {
    if (newest == null || newest.isMalformed()) {
      return endedBoots;
    }
    Stream<String> last =
        lastBeat == null || lastBeat.isMalformed() ? Stream.empty() : Stream.of(lastBeat.boot());
    return Stream.concat(last, endedBoots.stream())
        .filter(boot -> !boot.equals(newest.boot()))
        .limit(MOST_ENDED)
        .toList();
  }

  public NodeRecord withProbes(Map<String, String> values) {
    return new NodeRecord(presence, standby, lastBeat, failures, endedBoots, values);
  }

  public NodeRecord withStandby(boolean wanted) {
    return new NodeRecord(presence, wanted, lastBeat, failures, endedBoots, probes);
  }

  public NodeRecord withFailures(Map<String, Failures> newer) {
    return new NodeRecord(presence, standby, lastBeat, newer, endedBoots, probes);
  }

  /**
   * Whether it has shut down, or is silent. One that was never seen may be there all the same, and
   * run what a destroyed cluster of that name has left to it.
   */
  public boolean isKnownToBeGone() {
    return switch (presence) {
      case SILENT, LEFT -> true;
      case UNSEEN, PRESENT -> false;
    };
  }

  /** The node's state at the last evaluation. */
  public enum Presence {
    UNSEEN,
    PRESENT,
    SILENT,
    LEFT
  }
}
