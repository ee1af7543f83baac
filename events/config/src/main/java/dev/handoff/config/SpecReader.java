package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Reads the YAML of a cluster spec into a {@link ClusterSpec}, or reports all its errors with their
 * lines and columns.
 */
public final class SpecReader {

  private static final String DOCUMENT_KIND = "cluster spec";

  private SpecReader() {}

  /** Reads and validates a spec file. Error messages show the path exactly as it is passed here. */
  public static SpecResult read(Path path) {
    Problems problems = new Problems(path.toString());
    return readSpecFromText(new YamlText(DOCUMENT_KIND, problems).readFile(path), problems);
  }

  /**
   * Reads and validates a spec from a YAML string.
   *
   * @param fileName the file name for messages
   */
  public static SpecResult read(String fileName, String yaml) {
    return readSpecFromText(yaml, new Problems(fileName));
  }

  private static SpecResult readSpecFromText(@Nullable String text, Problems problems) {
    return readSpecFromTree(
        text == null ? null : new YamlText(DOCUMENT_KIND, problems).parseTree(text),
        text,
        problems);
  }

  /**
   * Reads a spec that is embedded in another YAML document.
   *
   * @param root the spec's root node, or null if it could not be read and the error is already
   *     recorded
   * @param problems the problems of the enclosing document, which an invalid result includes
   */
  public static SpecResult read(@Nullable Node root, Problems problems) {
    return readSpecFromTree(root, null, problems);
  }

  private static SpecResult readSpecFromTree(
      @Nullable Node root, @Nullable String text, Problems problems) {
    if (root != null) {
      ClusterSpec spec =
          problems.readWithoutCascadingErrors(collector -> new ClusterReader(collector).read(root));
      if (problems.hasNoErrors()) {
        return new SpecResult.Valid(
            spec,
            text,
            problems.sortedRefusals(),
            problems.warnings(),
            problems.openChoices(),
            problems.groupPlaces());
      }
    }
    return new SpecResult.Invalid(problems.sortedErrors());
  }
}
