package dev.handoff.ci;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.Policies;
import dev.handoff.testbed.OfRecipe;
import dev.handoff.testing.ShardFilter;
import dev.handoff.testing.Shards;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;

/** Gives this module's real tests to the filter of each shard. */
final class ShardsTest {

  private static final Shards SHARDS = Shards.ofThisModule();

  @Test
  void everyTestIsInExactlyOneShard() {
    Map<String, List<String>> wrong = new TreeMap<>();
    SystemTests.ALL.stream()
        .filter(test -> !has(test, Shards.EVERY_RUN) && shardsOf(test).size() != 1)
        .forEach(test -> wrong.put(test.getUniqueId().toString(), shardsOf(test)));

    assertEquals(Map.of(), wrong);
  }

  @Test
  void theFixedShardHasAllTestsOfTheDefaultLevel() {
    assertEquals(
        Set.of(List.of(Shards.FIXED)),
        Set.copyOf(
            SystemTests.ALL.stream()
                .filter(test -> !has(test, "full"))
                .map(ShardsTest::shardsOf)
                .toList()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"OwnerFaultsTest", "WithoutATraceTest", "FirstUseIT", "HaproxyRecipeTest"})
  void everyCommitRunsTheTestsOfTheMainPromises(String name) {
    assertEquals(Set.of(List.of(Shards.FIXED)), shardsOfClass(name));
  }

  @Test
  void everyShardChecksItsRecordedRequests() {
    assertEquals(Set.of(SHARDS.names()), shardsOfClass("RecordedRequestsTest"));
  }

  @Test
  void unusedGrantsAreCheckedApartFromTheShardsThatRecord() {
    assertEquals(Set.of(List.of(Shards.GRANTS)), shardsOfClass("UnusedGrantsTest"));
  }

  @Test
  void theTableNamesOnlySlowClassesThatExist() {
    Set<String> stale = new TreeSet<>(SHARDS.table().keySet());
    stale.removeAll(SystemTests.classes(ShardBalance.SLOW));

    assertEquals(Set.of(), stale, "correct or remove their lines in shards.txt");
  }

  @Test
  void aNewClassGetsANumberedShard() {
    assertTrue(SHARDS.numbered().contains(SHARDS.of("dev.handoff.NewTest")));
  }

  @Test
  void aModuleWithoutATableIsInTheFixedShard() {
    assertEquals(Shards.FIXED, Shards.parse("").of("dev.handoff.simulation.SeedsTest"));
  }

  @Test
  void anUnknownShardIsAnError() {
    assertThrows(IllegalArgumentException.class, () -> new ShardFilter(SHARDS, "fixed,99"));
  }

  @Test
  void balancingSpreadsTheLongClassesAndLeavesTheFixedOnes() {
    Shards before = Shards.parse("fixed 1 Kept\n1 1 Long\n1 1 Medium\n2 1 Short");
    Map<String, Long> seconds =
        Map.of("Kept", 99L, "Long", 60L, "Medium", 40L, "New", 30L, "Short", 5L);

    assertEquals(
        "{fixed=[Kept], 1=[Long, Short], 2=[Medium, New], grants=[]}",
        ShardBalance.balanced(before, seconds, 2).toString());
  }

  @Test
  void everyRecipeOfTheManualHasAClassThatRunsIt() throws Exception {
    Set<String> run = new TreeSet<>(Set.of("README.md"));
    for (String name : SystemTests.classes("recipe & !on-demand")) {
      Class<?> type = Class.forName(name, false, ShardsTest.class.getClassLoader());
      run.add(type.getAnnotation(OfRecipe.class).value() + ".md");
    }

    try (Stream<Path> pages = Files.list(Policies.root().resolve("docs/recipes"))) {
      assertEquals(
          pages.map(page -> page.getFileName().toString()).collect(toCollection(TreeSet::new)),
          run);
    }
  }

  /** Returns the different answers of {@link #shardsOf} for the tests of a class. */
  private static Set<List<String>> shardsOfClass(String simpleName) {
    return Set.copyOf(
        SystemTests.ALL.stream()
            .filter(test -> test.getUniqueId().toString().contains("." + simpleName + "]"))
            .map(ShardsTest::shardsOf)
            .toList());
  }

  private static List<String> shardsOf(TestDescriptor test) {
    return SHARDS.names().stream()
        .filter(shard -> new ShardFilter(SHARDS, shard).apply(test).included())
        .toList();
  }

  private static boolean has(TestDescriptor test, String tag) {
    return test.getTags().contains(TestTag.create(tag));
  }
}
