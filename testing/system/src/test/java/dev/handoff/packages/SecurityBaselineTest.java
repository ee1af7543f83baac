package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecurityBaselineTest {

  private static final LocalDate NEXT = LocalDate.of(2027, 1, 19);
  private static final SecurityBaseline BASELINE =
      new SecurityBaseline(Runtime.Version.parse("25.0.5"), NEXT);

  private static Optional<String> warning(String packaged, LocalDate today) {
    return BASELINE.check("1.0.0-SNAPSHOT", Runtime.Version.parse(packaged), today);
  }

  @Test
  void olderRuntimeIsReportedWithTheVersionThatFixesIt() {
    String warning = warning("25.0.3+9-LTS", NEXT.minusDays(1)).orElseThrow();

    assertTrue(warning.contains("Java 25.0.3") && warning.contains("25.0.5"), warning);
  }

  @Test
  void releaseWithAnOlderRuntimeFails() {
    Runtime.Version old = Runtime.Version.parse("25.0.3+9-LTS");

    assertThrows(IllegalStateException.class, () -> BASELINE.check("1.0.0", old, NEXT));
  }

  @Test
  void releaseCanBeReproducedAfterTheNextUpdate() {
    assertTrue(BASELINE.check("1.0.0", BASELINE.version(), NEXT.plusYears(1)).isPresent());
  }

  @Test
  void runtimeOfTheBaselineIsFineUntilTheNextUpdate() {
    assertEquals(Optional.empty(), warning("25.0.5+7-LTS", NEXT.minusDays(1)));
  }

  @Test
  void baselineItselfIsOutOfDateFromTheNextUpdateOn() {
    assertTrue(warning("25.0.5+7-LTS", NEXT).orElseThrow().contains("planned a newer"));
  }

  @Test
  void newerRuntimeThanTheBaselineIsFine() {
    assertEquals(Optional.empty(), warning("25.0.6+7-LTS", NEXT.plusDays(1)));
  }
}
