package dev.handoff.lab.scenario;

import dev.handoff.config.Problems;
import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.config.YamlText;
import dev.handoff.controller.operation.Admission;
import dev.handoff.ui.Variables;
import dev.handoff.ui.operator.PlacementWarnings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a spec, substitutes its variables, and runs the controller's admission check. That check is
 * needed because a well-formed spec can still be too large to evaluate.
 */
public final class SpecFile {

  private SpecFile() {}

  /** Reads and validates a spec file. Error messages show the path as the caller gave it. */
  public static SpecResult read(Path file, Variables variables) {
    Problems problems = new Problems(file.toString());
    YamlText yaml = new YamlText("cluster spec", problems);
    return parseSpec(file, yaml.readFile(file), variables, problems);
  }

  /**
   * Reads a spec from standard input.
   *
   * @throws IOException if the stream cannot be read. An invalid spec is reported in the result
   *     instead
   */
  public static SpecResult read(InputStream in, Variables variables) throws IOException {
    Path name = Path.of("standard input");
    // Read at most 8 MiB. A truncated spec cannot be accepted, because the spec reader's own size
    // limit is much lower.
    return parseSpec(
        name,
        new String(in.readNBytes(8 << 20), StandardCharsets.UTF_8),
        variables,
        new Problems(name.toString()));
  }

  private static SpecResult parseSpec(
      Path file, @Nullable String text, Variables variables, Problems problems) {
    String substituted = text == null ? "" : variables.substitute(text, problems);
    return problems.hasNoErrors()
        ? checkAdmission(file, SpecReader.read(file.toString(), substituted))
        : new SpecResult.Invalid(problems.sortedErrors());
  }

  /**
   * Returns an invalid result if the controller would refuse to admit the spec, for example because
   * of its size. Otherwise returns the given result, with the warnings that need placement.
   */
  static SpecResult checkAdmission(Path file, SpecResult result) {
    return switch (result) {
      case SpecResult.Invalid invalid -> invalid;
      case SpecResult.Valid valid -> {
        Optional<String> objection = Admission.refusalReason(valid.spec(), Instant.now());
        yield objection.isEmpty()
            ? PlacementWarnings.addTo(valid)
            : new SpecResult.Invalid(
                List.of(new SpecProblem(file.toString(), 1, 1, objection.get(), "")));
      }
    };
  }
}
