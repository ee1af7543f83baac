package dev.handoff.events.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeTextTest {

  @ParameterizedTest
  @CsvSource({
    "PT-3S, 0 s",
    "PT0.084S, 84 ms",
    "PT2S, 2 s",
    "PT2.49S, 2.4 s",
    "PT99.9S, 99 s",
    "PT3M20S, 3 min 20 s",
    "PT59M59S, 59 min",
    "PT2H5M, 2 h 5 min",
    "PT47H59M, 47 h",
    "P3DT4H, 3 d 4 h"
  })
  void aSpanIsRoundedDownAndHasASmallerUnitOnlyBelowTen(Duration time, String text) {
    assertEquals(text, TimeText.formatDuration(time));
  }
}
