package dev.handoff.ui.help;

/** A mixin whose options the help lists last, under their own heading. */
public interface OptionSection {

  /** Returns the heading, such as {@code Connection options}. */
  String heading();
}
