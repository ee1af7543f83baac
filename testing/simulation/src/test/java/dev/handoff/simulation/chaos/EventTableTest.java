package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.simulation.fault.Provider;
import dev.handoff.testing.Slow;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The part of {@code handoff chaos table} that the tests play. */
final class EventTableTest {

  /** A prime, so that the sample meets every event in both places. */
  private static final int STRIDE = 41;

  @Test
  void eachSpecHasEveryOrderedPairOfEventsUnlessItsFenceFails() {
    Set<List<Object>> pairs =
        EventTable.stories("*/*/then").stream()
            .filter(story -> story.spec() != EverydaySpec.FENCE_FAILS)
            .map(story -> List.<Object>of(story.spec(), story.first(), story.second()))
            .collect(Collectors.toSet());

    assertEquals(5 * 20 * 20, pairs.size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "haproxy/other-loses-power/then/owner-reboots",
        "fence-fails/other-loses-power/then/owner-loses-power"
      })
  void aNodeThatIsKnownToBeDeadGetsNothingAfterAHold(String story) {
    assertEndWell(EventTable.stories(story), Provider.AWS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"haproxy", "fence-fails"})
  void aNodeThatDiedUnnoticedGetsNothingFromAnOwnerThatIsBack(String spec) {
    assertEndWell(
        EventTable.stories(spec + "/other-loses-power/at-once/owner-resets"), Provider.AWS);
  }

  @Test
  void nothingFailsBackBetweenTwoNodesThatDiedUnnoticed() {
    assertEndWell(
        EventTable.stories("six-groups/other-loses-power/at-once/owner-loses-power"), Provider.AWS);
  }

  @Test
  void theLastProxyIsRestartedAtOnceIfItHangsSoonAfterItsFirstStart() {
    assertEndWell(EventTable.stories("haproxy/owner-loses-power/then/owner-hangs"), Provider.AWS);
  }

  /** Each cloud gets other stories. */
  @Slow
  @ParameterizedTest
  @EnumSource
  void aSampleOfTheStoriesEndsWell(Provider provider) {
    List<Story> all = EventTable.stories();

    assertEndWell(
        IntStream.iterate(provider == Provider.AWS ? 0 : 1, i -> i < all.size(), i -> i + STRIDE)
            .mapToObj(all::get)
            .toList(),
        provider);
  }

  private static void assertEndWell(List<Story> stories, Provider provider) {
    assertFalse(stories.isEmpty());
    assertEquals(
        List.of(),
        TableRow.playAll(stories, provider, Runtime.getRuntime().availableProcessors(), false)
            .filter(played -> !played.violations().isEmpty())
            .map(played -> played.story().name() + ": " + played.violations())
            .toList());
  }
}
