package dev.handoff.simulation.chaos;

import dev.handoff.simulation.world.SeededRandom;
import java.util.Locale;

/**
 * The kinds of clusters that are simulated. Most simulations have the settings that most people
 * run, because a bug there hurts most people.
 */
public enum SettingsKind {
  DEFAULTS(260, "two nodes with the defaults"),
  FOLLOWS(50, "two or three nodes whose address follows a primary"),
  GROUPS(30, "two or three nodes with six groups that share a proxy"),
  INIT(220, "two nodes as init writes them, with a link"),
  SELF_FENCING(200, "two nodes with default beats, and self-fencing, fencing or both"),
  VARIED(200, "one to five nodes, any settings, beats of 0.5 to 5 s"),
  SLOW(39, "the same with beats of 10 to 60 s"),
  CALM(1, "days with beats of 60 s and hours between faults");

  private static final int SEEDS = 1_000;

  /** How many of {@value #SEEDS} seeds have these settings. */
  private final int share;

  private final String description;

  SettingsKind(int share, String description) {
    this.share = share;
    this.description = description;
  }

  /**
   * Returns the settings of a seed's scenario, on any cloud.
   *
   * @throws IllegalStateException if the shares of the constants add up to less than the whole
   */
  public static SettingsKind of(long seed) {
    int lot = new SeededRandom(seed).fork("settings").below(SEEDS);
    for (SettingsKind settings : values()) {
      lot -= settings.share;
      if (lot < 0) {
        return settings;
      }
    }
    throw new IllegalStateException("the shares do not add up to " + SEEDS);
  }

  /** Whether the cluster has two nodes and one group, with the default beats and monitors. */
  boolean isAUsualPair() {
    return this == DEFAULTS || this == INIT || this == SELF_FENCING;
  }

  /** Whether beats are at most 5 s apart. */
  public boolean hasUsualBeats() {
    return this != SLOW && this != CALM;
  }

  /** Whether the nodes may come from a pool. For a pool, init writes the defaults. */
  public boolean mayHaveAPool() {
    return this != INIT && this != FOLLOWS && this != GROUPS && this != CALM;
  }

  /** Returns the name on the command line and in the summary of a run. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the {@link #key}, which lets the command line accept it. */
  @Override
  public String toString() {
    return key();
  }

  public String describe() {
    return description;
  }
}
