package dev.handoff.simulation.replay;

import dev.handoff.simulation.replay.Occurrence.Absence;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How to interpret a silence: no journal shows whether the node was off or only unreachable. */
public enum Silence {
  /** Unreachable if it returned faster than a machine boots; otherwise off. */
  AUTO,
  /** It ran, and its beats did not arrive. */
  CUT,
  /** It had no power. */
  OFF;

  /** Instances of either cloud take this long to boot, or longer. */
  public static final Duration BOOT = Duration.ofMinutes(1);

  /**
   * Classifies a silence.
   *
   * @param lasted null: the node never returned
   */
  Absence of(@Nullable Duration lasted) {
    return switch (this) {
      case CUT -> Absence.CUT;
      case OFF -> Absence.OFF;
      case AUTO -> lasted != null && lasted.compareTo(BOOT) < 0 ? Absence.CUT : Absence.OFF;
    };
  }
}
