package dev.handoff.ui;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the output width. */
final class TerminalOptionsTest {

  @Test
  void whatColumnsSaysGoes() {
    assertEquals(132, new TerminalOptions(Map.of("COLUMNS", "132")).columns());
    assertEquals(40, new TerminalOptions(Map.of("COLUMNS", "3")).columns());
  }

  @Test
  void pipedOutputIsNotWrapped() {
    assertEquals(
        TerminalOptions.UNLIMITED_WIDTH, new TerminalOptions(Map.of("COLUMNS", "wide")).columns());
  }

  @ParameterizedTest
  @CsvSource({"24 80, 80", "50 211, 211", "24 12, 40"})
  void parsesSttySize(String size, int columns) {
    assertEquals(columns, TerminalOptions.parseColumns(size));
  }

  @ParameterizedTest
  @CsvSource({"0 0", "''", "stty: standard input: Inappropriate ioctl for device"})
  void unknownWidthDisablesWrapping(String size) {
    assertEquals(TerminalOptions.UNLIMITED_WIDTH, TerminalOptions.parseColumns(size));
  }
}
