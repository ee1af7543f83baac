package dev.handoff.commands.doctor;

import org.jspecify.annotations.Nullable;

/**
 * The result of one check of {@code handoff doctor}.
 *
 * @param area a one-word category, such as {@code network}
 * @param found a description of the finding for the user
 * @param fix the suggested action, or null if none is needed
 */
public record Check(String area, Outcome outcome, String found, @Nullable String fix) {

  /** The severity of a check's result. */
  public enum Outcome {
    OK,
    /** The finding may be harmless, or may cause a failure later. */
    WARN,
    /** The finding would prevent a failover or the delivery of alerts. */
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
