package dev.handoff.importer.draft;

import java.util.List;

/** The result of an import. */
public sealed interface ImportResult {

  /**
   * The import produced a spec.
   *
   * @param spec the YAML text of the spec
   * @param remarks one message for each placeholder, and for each part of the configuration that
   *     was not copied unchanged
   * @param warnings the warnings of {@code validate} about the spec
   * @param problems the spec's validation errors, or an empty list if the spec is valid
   * @param complete false if a part of the configuration was left out or needs review. The spec
   *     marks each such part with a comment.
   */
  public record Imported(
      String spec,
      List<String> remarks,
      List<String> warnings,
      List<String> problems,
      boolean complete)
      implements ImportResult {
    public Imported {
      remarks = List.copyOf(remarks);
      warnings = List.copyOf(warnings);
      problems = List.copyOf(problems);
    }
  }

  /**
   * The import failed.
   *
   * @param reason the error message, in the form {@code file:line:column: what is wrong}
   */
  public record Refused(String reason) implements ImportResult {}
}
