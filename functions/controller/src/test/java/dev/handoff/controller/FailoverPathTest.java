package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.decision.Controller;
import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.liveness.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares docs/engineering/failover-path.md with the methods that one failover really enters. */
class FailoverPathTest {

  private static List<String> entered = List.of();
  private static String page = "";

  /** The decision after the second failure of httpd. It returns the methods that it entered. */
  public static final class Failover implements Supplier<List<String>> {
    @Override
    public List<String> get() {
      TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
      cluster.node("node-a").fail("web", "httpd", false);
      cluster.advance(2);
      cluster.node("node-a").fail("web", "httpd", true);
      cluster.node("node-a").beat();
      Evidence evidence =
          new Evidence(
              cluster.record(),
              cluster.channel.read(cluster.spec),
              Map.of(),
              Duration.ZERO,
              cluster.time.now());
      Snapshot snapshot =
          new Snapshot(
              evidence,
              Map.of(),
              Map.of(),
              Set.of(),
              Map.of(),
              null,
              Map.of(),
              Duration.ofSeconds(10));
      CallTrace.Log.ENTERED.clear();
      Decision decision = Controller.decide(snapshot);
      List<String> methods = List.copyOf(new LinkedHashSet<>(CallTrace.Log.ENTERED));
      assertEquals(List.of("web"), decision.moves());
      return methods;
    }
  }

  @BeforeAll
  static void trace() throws ReflectiveOperationException, IOException {
    entered = CallTrace.run(Failover.class);
    page = Files.readString(Path.of("../../docs/engineering/failover-path.md"));
  }

  @Test
  void thePageListsEveryStop() {
    List<String> listed =
        Pattern.compile("(?m)^\\| \\d+[^|]*\\| `(\\w+)` \\| `(\\w+)`")
            .matcher(page)
            .results()
            .map(row -> row.group(1) + "." + row.group(2))
            .toList();

    assertEquals(stops("Values", "State", "Lookups"), listed);
  }

  @Test
  void theLogicHasAtMost18FilesAnd12Returns() {
    List<String> stops = stops("Values", "State", "Lookups");

    assertTrue(files(stops("Values")) <= 18, stops("Values")::toString);
    assertTrue(stops.size() - files(stops) <= 12, stops::toString);
  }

  @Test
  void thePageStatesTheFilesOfEachCount() {
    for (List<String> stops :
        List.of(stops("Values", "State", "Lookups"), stops("Values"), stops())) {
      String cell = "| **%d files".formatted(files(stops));
      assertTrue(page.contains(cell), cell);
    }
  }

  /** Returns the first method of each stop, without what these lists of the page name. */
  private static List<String> stops(String... lists) {
    Set<String> omitted = new HashSet<>();
    for (String list : lists) {
      String item = page.split("- \\*\\*" + list, 2)[1].split("\n(?! )", 2)[0];
      Pattern.compile("`(.+?)`")
          .matcher(item)
          .results()
          .forEach(name -> omitted.add(name.group(1)));
    }
    List<String> stops = new ArrayList<>();
    for (String method : entered) {
      boolean counts = !omitted.contains(method) && !omitted.contains(file(method));
      if (counts && (stops.isEmpty() || !file(stops.getLast()).equals(file(method)))) {
        stops.add(method);
      }
    }
    return stops;
  }

  private static long files(List<String> stops) {
    return stops.stream().map(FailoverPathTest::file).distinct().count();
  }

  private static String file(String method) {
    return method.substring(0, method.indexOf('.'));
  }
}
