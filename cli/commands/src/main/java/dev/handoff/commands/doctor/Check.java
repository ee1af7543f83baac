package dev.handoff.commands.doctor;

import org.jspecify.annotations.Nullable;

/**
 * The result of one check.
 *
 * @param area a one-word category
 * @param found describes the finding
 * @param fix the suggested action, or null if none is needed
 */
public record Check(String area, Outcome outcome, String found, @Nullable String fix) {

  /** The severity. */
  public enum Outcome {
    OK,
    /** May be harmless, or may become a fault. */
    WARN,
    /** Failover or alerting would not work. */
    FAIL
  }

  static Check ok(String area, String found) {
    return new Check(area, Outcome.OK, found, null);
  }

  static Check warn(String area, String found, String fix) {
    return new Check(area, Outcome.WARN, found, fix);
  }

  static Check fail(String area, String found, String fix) {
    return new Check(area, Outcome.FAIL, found, fix);
  }
}
