package dev.handoff.importer.draft;

import java.util.List;

/** The result of an import. */
public sealed interface ImportResult {

  /**
   * The import produced a spec.
   *
   * @param spec its text
   * @param remarks one line for each placeholder and each part that was not copied unchanged
   * @param problems validation errors; empty if the spec is valid
   * @param complete false if something was not carried over; the spec marks each such place
   */
  public record Imported(String spec, List<String> remarks, List<String> problems, boolean complete)
      implements ImportResult {
    public Imported {
      remarks = List.copyOf(remarks);
      problems = List.copyOf(problems);
    }
  }

  /**
   * The import failed.
   *
   * @param reason one line: {@code file:line:column: what is wrong}
   */
  public record Refused(String reason) implements ImportResult {}
}
