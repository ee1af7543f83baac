package dev.handoff.importer.model;

import dev.handoff.events.text.Secrets;

/** Shortens input text for messages, and masks its secrets. */
public final class Texts {

  private static final int MAX_LENGTH = 40;

  private Texts() {}

  public static String truncate(String text) {
    String line = Secrets.mask(text).replaceAll("\\p{Cntrl}", " ");
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…";
  }
}
