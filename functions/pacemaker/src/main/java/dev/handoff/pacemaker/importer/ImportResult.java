package dev.handoff.pacemaker.importer;

import java.util.List;

/** What came of an import. */
public sealed interface ImportResult {

  /**
   * There is a spec.
   *
   * @param spec its text
   * @param remarks a line each: what has to be filled in, and what became of everything that the
   *     spec does not simply repeat
   * @param problems what the reader of specs still finds wrong with it; empty: it is valid
   * @param complete false if something was not carried over; the spec marks each such place
   */
  record Imported(String spec, List<String> remarks, List<String> problems, boolean complete)
      implements ImportResult {
    public Imported {
      remarks = List.copyOf(remarks);
      problems = List.copyOf(problems);
    }
  }

  /**
   * There is none.
   *
   * @param why one line: {@code file:line:column: what is wrong}
   */
  record Refused(String why) implements ImportResult {}
}
