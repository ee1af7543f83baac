package dev.handoff.simulation.chaos;

import dev.handoff.simulation.fault.Provider;
import java.util.Locale;

/** One cell of the {@link EventTable}: two events that meet a cluster which serves. */
public record Story(EverydaySpec spec, EverydayEvent first, Gap gap, EverydayEvent second)
    implements TableRow {

  /** What lies between the two events. */
  public enum Gap {
    /** Half a second, in which nobody has noticed a lost node. */
    AT_ONCE,
    /** The cluster settles, and the first event is left as it is. */
    THEN,
    /** The cluster settles, the first event is repaired, and the cluster settles again. */
    REPAIRED;

    String key() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Returns its name, for example {@code haproxy/owner-loses-power/then/owner-reboots}. */
  @Override
  public String name() {
    return String.join("/", spec.key(), first.key(), gap.key(), second.key());
  }

  @Override
  public String section() {
    return spec.key();
  }

  @Override
  public Played play(Provider provider, boolean recording) {
    return new StoryRun(this, provider, recording).play();
  }
}
