package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.simulation.fault.Provider;
import dev.handoff.testing.Slow;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The cells of {@code handoff chaos table past} that the tests play. */
final class PastTableTest {

  /** A prime, so that the sample meets different pasts and faults. */
  private static final int STRIDE = 7;

  @ParameterizedTest
  @CsvSource({"proxy/refusal/service, AWS", "exclusive/outside-finding/outside, OCI"})
  void aBackupWithAPastFailureReplacesASickOwner(String cell, Provider provider) {
    assertEndWell(TableRow.matching(PastStory.all(), "past/" + cell), provider);
  }

  @Test
  void aManualMoveOutweighsAWeightedProbe() {
    assertEndWell(
        TableRow.matching(PastStory.all(), "past/proxy/manual-move/probe-weight"), Provider.AWS);
  }

  /** Each cloud gets other cells. */
  @Slow
  @ParameterizedTest
  @EnumSource
  void aSampleOfTheCellsEndsWell(Provider provider) {
    List<PastStory> all = PastStory.all();

    assertEndWell(
        IntStream.iterate(provider == Provider.AWS ? 0 : 3, i -> i < all.size(), i -> i + STRIDE)
            .mapToObj(all::get)
            .toList(),
        provider);
  }

  private static void assertEndWell(List<PastStory> stories, Provider provider) {
    assertFalse(stories.isEmpty());
    assertEquals(
        List.of(),
        TableRow.playAll(stories, provider, Runtime.getRuntime().availableProcessors(), false)
            .filter(played -> !played.violations().isEmpty())
            .map(played -> played.story().name() + ": " + played.violations())
            .toList());
  }
}
