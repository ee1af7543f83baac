package dev.handoff.controller.alert;

import dev.handoff.events.WarningDefinition;
import dev.handoff.events.WarningDefinition.MildCase;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.testing.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the manual's table of warnings, with {@code -Dhandoff.golden=write}. */
class AlertsPageTest {

  private static final Path PAGE = Path.of("../../docs/reference/alerts.md");

  @Test
  void theTableOfWarningsShowsTheirDefinitions() throws IOException {
    List<String> page = new ArrayList<>(Files.readAllLines(PAGE));
    int first = page.indexOf("| `warning.kind` | Raised after | Severity |") + 2;
    while (page.get(first).startsWith("|")) {
      page.remove(first);
    }
    page.addAll(first, Stream.of(WarningKind.values()).map(AlertsPageTest::row).toList());

    Golden.ofProperty("handoff.golden", AlertsPageTest.class).check(PAGE, page);
  }

  private static String row(WarningKind kind) {
    WarningDefinition definition = kind.definition();
    String delay =
        definition.occurrences() > 0
            ? definition.occurrences() + " times"
            : (kind.hasTrait(Trait.ALLOWS_A_RESTART) ? "restart time + " : "")
                + span(definition.delay());
    String severity = Kebab.of(definition.severity());
    MildCase mild = definition.mild();
    if (mild != null && !mild.delay().equals(definition.delay())) {
      delay += "; " + span(mild.delay()) + " " + mild.when();
    }
    if (mild != null && mild.severity() != definition.severity()) {
      severity += "; " + Kebab.of(mild.severity()) + " " + mild.when();
    }
    return "| [`%1$s`](../guides/paged.md#%1$s) | %2$s | %3$s |"
        .formatted(Kebab.of(kind), delay, severity);
  }

  private static String span(Duration delay) {
    return delay.isZero() ? "at once" : TimeText.formatDuration(delay);
  }
}
