package dev.handoff.importer.model;

/** Shortens input text for messages. */
public final class Texts {

  private static final int MAX_LENGTH = 40;

  private Texts() {}

  public static String truncate(String text) {
    String line = text.replaceAll("\\p{Cntrl}", " ");
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…";
  }
}
