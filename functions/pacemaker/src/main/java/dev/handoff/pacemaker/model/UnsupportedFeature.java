package dev.handoff.pacemaker.model;

/** Legal in Pacemaker, and nothing that Handoff has. The message names it. */
public final class UnsupportedFeature extends Exception {

  private static final long serialVersionUID = 1;

  public UnsupportedFeature(String what) {
    super(what);
  }
}
