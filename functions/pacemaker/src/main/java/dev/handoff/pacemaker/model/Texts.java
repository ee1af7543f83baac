package dev.handoff.pacemaker.model;

/** Parts of a text as a message may show them. */
public final class Texts {

  private static final int LONGEST = 40;

  private Texts() {}

  public static String shortened(String text) {
    String line = text.replaceAll("\\p{Cntrl}", " ");
    return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "…";
  }
}
