package dev.handoff.beacon.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrapeTest {

  private final Scrape out = new Scrape();

  @Test
  void aCounterEndsWithTotalAndHasItsTypeAndHelpBeforeIt() {
    out.counter("beats_sent", "Beats.").addSample(3);

    String text = out.toPrometheusText();

    assertEquals(
        """
        # HELP beats_sent_total Beats.
        # TYPE beats_sent_total counter
        beats_sent_total 3.0
        """,
        text);
    assertEquals(3, Exposed.read(text).value("beats_sent_total"));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 999, 1_000_000_000L, 100_000_000_000L, Long.MAX_VALUE})
  void secondsKeepTheirValue(long nanos) {
    out.gauge("a_seconds", "A.").addDurationSample(nanos);

    assertEquals(nanos / 1e9, Exposed.read(out.toPrometheusText()).value("a_seconds"));
  }

  /** The library also has a type "info", which node_exporter's textfile collector rejects. */
  @Test
  void aGaugeWhoseNameEndsWithInfoStaysAGauge() {
    out.gauge("beacon_info", "Identity.").addSample(1);

    assertTrue(
        out.toPrometheusText().contains("# TYPE beacon_info gauge\n"), out.toPrometheusText());
  }

  @Test
  void labelsAreEscaped() {
    out.gauge("a", "A.").addSample(1, "name", "a\\b\"c\nd{,}=é");

    String text = out.toPrometheusText();

    assertEquals(1, Exposed.read(text).value("a{name=\"a\\\\b\\\"c\\nd{,}=é\"}"));
  }

  /** The test parser is useful only if it rejects invalid text. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "a 1\n",
        "# TYPE a gauge\na 1",
        "# TYPE a gauge\na 1\n\n",
        "# TYPE a gauge\na  1\n",
        "# TYPE a gauge\na one\n",
        "# TYPE a counter\na 1\n",
        "# TYPE a counter\na_total 1\n",
        "# TYPE a gauge\na_total 1\n",
        "# TYPE a gauge\n# UNIT a seconds\na 1\n",
        "# TYPE a gauge\na 1\na 2\n",
        "# TYPE a gauge\na 1\n# HELP a A.\n",
        "# TYPE a gauge\na 1\n# TYPE b gauge\nb 1\n# TYPE a gauge\na 2\n",
        "# TYPE a gauge\na{b=\"c\",} 1\n",
        "# TYPE a gauge\na{b=\"c\"d\"} 1\n",
        "# TYPE a gauge\na{b=\"c\\d\"} 1\n",
        "# TYPE a gauge\na{b=\"c\",b=\"d\"} 1\n",
        "# TYPE a gauge\na{2=\"c\"} 1\n",
        "# comment\n# TYPE a gauge\na 1\n",
        "# TYPE a_total counter\na_total -1\n"
      })
  void whatTheFormatForbidsIsRefused(String text) {
    assertThrows(AssertionError.class, () -> Exposed.read(text));
  }
}
