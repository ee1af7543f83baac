package dev.handoff.simulation.invariant;

import java.util.List;

/** Collects the violations that a checker reports, at virtual time zero. */
record Noted(List<String> broken) implements Invariant.Violations {

  @Override
  public long nowNanos() {
    return 0;
  }

  @Override
  public void report(String text) {
    broken.add(text);
  }

  @Override
  public void excuse(Excuse excuse) {}
}
