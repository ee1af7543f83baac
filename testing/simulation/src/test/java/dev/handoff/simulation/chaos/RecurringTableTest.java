package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.simulation.fault.Provider;
import dev.handoff.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rows of {@code handoff chaos table recurring} that the tests play. */
final class RecurringTableTest {

  private static final int STRIDE = 4;

  @Test
  void aSlowServerIsNotPassedBetweenNodesThatKeepPausing() {
    assertEndWell(findRows("churn/server-both-pause", Provider.AWS), Provider.AWS);
  }

  @Test
  void anOwnerThatKeepsFencingItselfDoesNotKeepClientsWaiting() {
    assertEndWell(findRows("churn/self-fencing-owner-loses-the-store", Provider.OCI), Provider.OCI);
  }

  /** The primary keeps its role through a short pause, so Handoff makes no difference here. */
  @Test
  void pausesThatMoveNothingCostAsMuchAsWithoutHandoff() {
    Played played =
        findRows("follows/both-pause", Provider.AWS).getFirst().play(Provider.AWS, false);

    HourlyTotals totals = Objects.requireNonNull(played.totals());
    assertEquals(0, totals.moves());
    assertEquals(170.0, (double) totals.lostWithoutHandoff().toSeconds(), 5);
    assertEquals(170.0, (double) totals.lostWithoutPage().toSeconds(), 5);
  }

  @ParameterizedTest
  @CsvSource({"400, true", "401, false"})
  void theCheckAllowsFiveMinutesMoreThanWithoutHandoffWhileNoPageIsOpen(
      int secondsWithoutPage, boolean passes) {
    HourlyTotals totals =
        new HourlyTotals(
            Duration.ofHours(1),
            Duration.ofSeconds(100),
            Duration.ofSeconds(secondsWithoutPage),
            0,
            1);

    assertEquals(passes, totals.isHarmlessOrPaged());
  }

  /** Each cloud gets other rows. */
  @Slow
  @ParameterizedTest
  @EnumSource
  void aSampleOfTheRowsEndsWell(Provider provider) {
    List<RecurringStory> all = RecurringStory.all(provider);

    assertEndWell(
        IntStream.iterate(provider == Provider.AWS ? 2 : 1, i -> i < all.size(), i -> i + STRIDE)
            .mapToObj(all::get)
            .toList(),
        provider);
  }

  private static List<RecurringStory> findRows(String title, Provider provider) {
    return TableRow.matching(RecurringStory.all(provider), "recurring/" + title);
  }

  private static void assertEndWell(List<RecurringStory> stories, Provider provider) {
    assertFalse(stories.isEmpty());
    assertEquals(
        List.of(),
        TableRow.playAll(stories, provider, Runtime.getRuntime().availableProcessors(), false)
            .filter(played -> !played.violations().isEmpty())
            .map(played -> played.story().name() + ": " + played.violations())
            .toList());
  }
}
