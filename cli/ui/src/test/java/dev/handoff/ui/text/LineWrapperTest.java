package dev.handoff.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests line wrapping. */
final class LineWrapperTest {

  @Test
  void linesHangBehindTheFirst() {
    assertEquals(
        List.of("- the web is", "  on node-a"),
        LineWrapper.wrap("- ", "  ", "the web is on node-a", 12));
  }

  @Test
  void aWordIsNeverBroken() {
    assertEquals(
        List.of("see", "eipalloc-0123456789", "there"),
        LineWrapper.wrap("", "", "see eipalloc-0123456789 there", 10));
  }

  @Test
  void keepsColumnAlignment() {
    assertEquals(
        List.of("node-a   100  (owner)"), LineWrapper.wrap("", "", "node-a   100  (owner)", 40));
  }
}
