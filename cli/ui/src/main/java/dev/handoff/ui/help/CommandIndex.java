package dev.handoff.ui.help;

import java.util.List;

/** A top-level command that can list its subcommands without building them. */
public interface CommandIndex {

  /** Returns the names and summaries of the subcommands, grouped by purpose. */
  List<HelpPage.Section> commandGroups();
}
