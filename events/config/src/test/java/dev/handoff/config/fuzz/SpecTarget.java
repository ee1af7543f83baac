package dev.handoff.config.fuzz;

import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testing.fuzz.Fuzz;
import dev.handoff.testing.fuzz.Nasty;
import java.util.List;

/** A cluster spec must survive a round trip, or give a bounded list of plain error lines. */
public final class SpecTarget implements Fuzz.Target {

  private static final int MAX_CHARACTERS = 100_000;

  @Override
  public void read(String yaml) throws Exception {
    switch (SpecReader.read("f", yaml)) {
      case SpecResult.Valid valid -> {
        ClusterSpec spec = valid.spec();
        require(Json.read(Json.write(spec), ClusterSpec.class).equals(spec), "it travels");
        requirePlain(valid.warnings());
      }
      case SpecResult.Invalid invalid -> {
        require(!invalid.problems().isEmpty(), "a problem is named");
        requirePlain(invalid.problems().stream().map(SpecProblem::toString).toList());
      }
    }
  }

  private static void requirePlain(List<String> lines) {
    int characters = lines.stream().mapToInt(String::length).sum();
    require(characters < MAX_CHARACTERS, characters + " characters of messages");
    lines.forEach(line -> require(Nasty.isPlainLine(line), "a plain line: " + line));
  }

  /** Fails unless the condition holds. */
  static void require(boolean holds, String promise) {
    if (!holds) {
      throw new AssertionError("not so: " + promise);
    }
  }
}
