package dev.handoff.ui.text;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats machine-readable timestamps. */
public final class Timestamps {

  private static final DateTimeFormatter ISO =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private Timestamps() {}

  /** Formats a time as ISO-8601 in UTC, always with milliseconds. */
  public static String iso(Instant at) {
    return ISO.format(at);
  }
}
