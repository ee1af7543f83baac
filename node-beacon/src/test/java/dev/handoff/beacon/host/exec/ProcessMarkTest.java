package dev.handoff.beacon.host.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessMarkTest {
  @Test
  void onlyALineFeedEndsTheNameOfAControlGroup() {
    assertEquals(
        List.of("1:cpu:/a", "0::/b\rc"),
        ProcessMark.splitAtLineFeeds("1:cpu:/a\n0::/b\rc\n").toList());
  }
}
