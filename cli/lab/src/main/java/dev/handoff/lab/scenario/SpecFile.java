package dev.handoff.lab.scenario;

import dev.handoff.config.Problems;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.config.YamlText;
import dev.handoff.ui.Variables;
import dev.handoff.ui.operator.SpecAcceptance;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a spec file, substitutes its variables, and asks {@link SpecAcceptance} about it. */
public final class SpecFile {

  private SpecFile() {}

  /** Reads and validates a spec file. Error messages show the path as the caller gave it. */
  public static SpecResult read(Path file, Variables variables) {
    return read(file.toString(), yaml -> yaml.readFile(file), variables);
  }

  /** Reads and validates a spec from standard input. */
  public static SpecResult read(InputStream in, Variables variables) {
    return read("standard input", yaml -> yaml.readStream(in), variables);
  }

  private static SpecResult read(
      String name, Function<YamlText, @Nullable String> source, Variables variables) {
    Problems problems = new Problems(name);
    String text = source.apply(new YamlText("cluster spec", problems));
    String substituted = text == null ? "" : variables.substitute(text, problems);
    return problems.hasNoErrors()
        ? SpecAcceptance.check(name, SpecReader.read(name, substituted))
        : new SpecResult.Invalid(problems.sortedErrors());
  }
}
