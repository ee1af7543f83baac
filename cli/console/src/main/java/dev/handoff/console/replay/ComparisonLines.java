package dev.handoff.console.replay;

import com.google.gson.JsonObject;
import dev.handoff.cli.text.JsonLine;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.text.Kebab;
import dev.handoff.simulation.replay.Comparison;
import dev.handoff.simulation.replay.Comparison.Row;
import dev.handoff.simulation.replay.Comparison.Side;
import dev.handoff.simulation.replay.Occurrence;
import dev.handoff.simulation.replay.RecordedHistory;
import dev.handoff.simulation.replay.ReplayTotals;
import java.util.ArrayList;
import java.util.List;

/** Formats a comparison as JSON lines. The last line is {@code result}. */
public final class ComparisonLines {

  private ComparisonLines() {}

  /**
   * Returns the lines.
   *
   * @param onlyChanged whether to omit rows where both specs behave the same
   */
  public static List<JsonObject> of(
      RecordedHistory past, Comparison comparison, boolean onlyChanged) {
    List<JsonObject> lines = new ArrayList<>();
    comparison.rows().stream()
        .filter(row -> !onlyChanged || row.differs() || !row.isReproduced())
        .map(ComparisonLines::row)
        .forEach(lines::add);
    for (String gap : comparison.gaps()) {
      lines.add(JsonLine.of("gap", past.from()).with("detail", gap).build());
    }
    lines.add(result(past, comparison));
    return lines;
  }

  private static JsonObject row(Row row) {
    JsonBuilder line = JsonLine.of("occurrence", row.at());
    Occurrence occurrence = row.occurrence();
    if (occurrence == null) {
      line.with("what", "nothing");
    } else {
      line.with("what", Kebab.of(occurrence.getClass())).withMembersOf(occurrence);
      line.build().remove("gone");
    }
    line.with("recorded", side(row.recorded()));
    if (row.control() != null) {
      line.with("control", side(row.control())).with("reproduced", row.isReproduced());
    }
    return line.with("replayed", side(row.changed())).with("differs", row.differs()).build();
  }

  private static JsonBuilder side(Side side) {
    List<JsonBuilder> outcomes =
        side.outcomes().stream().map(e -> JsonLine.of(e).withMembersOf(e.details())).toList();
    return JsonBuilder.of("outcomes", outcomes).withOptional("refused", side.refusal());
  }

  private static JsonObject result(RecordedHistory past, Comparison comparison) {
    JsonBuilder line = JsonLine.of("result", past.to()).with("ok", true);
    line.with("rows", comparison.rows().size());
    line.with("differ", comparison.rows().stream().filter(Row::differs).count());
    line.with("recorded", balance(comparison.recorded()));
    ReplayTotals control = comparison.control();
    if (control != null) {
      line.with("reproduced", comparison.rows().stream().filter(Row::isReproduced).count());
      line.with("control", balance(control));
    }
    return line.with("replayed", balance(comparison.changed())).build();
  }

  private static JsonBuilder balance(ReplayTotals balance) {
    JsonBuilder groups = new JsonBuilder();
    balance.unserved().forEach((group, time) -> groups.with(group, time.toMillis()));
    return JsonBuilder.of("moves", balance.moves())
        .with("restarts", balance.restarts())
        .with("unserved-ms", balance.allUnserved().toMillis())
        .with("unserved-ms-of", groups)
        .with("down-at-the-end", balance.down());
  }
}
