package dev.handoff.importer.keepalived;

/** The result of a command or a comparison, as far as it is known without running anything. */
enum Truth {
  YES,
  NO,
  UNKNOWN;

  static Truth of(boolean holds) {
    return holds ? YES : NO;
  }

  Truth not() {
    return this == UNKNOWN ? UNKNOWN : of(this == NO);
  }

  Truth or(Truth other) {
    return this == YES || other == NO ? this : other == YES ? YES : UNKNOWN;
  }

  Truth and(Truth other) {
    return not().or(other.not()).not();
  }
}
