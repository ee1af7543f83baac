package dev.handoff.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A node can write anything, so the parts of a beat are bounded too. */
final class BeatBoundsTest {

  @Test
  void theNamesOfAnOutsideReportAreClipped() {
    String endless = "x".repeat(10_000);

    var report = new OutsideReport(endless, endless, 1, endless, null, null);

    for (String name : List.of(report.group(), String.valueOf(report.peer()), report.check())) {
      assertEquals(Beat.MAX_LENGTH, name.length());
    }
  }
}
