package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.spec.Limits;
import dev.handoff.importer.draft.ImportResult.Imported;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How priorities, preemption and weights are imported. {@code RealKeepalivedTest} compares the
 * result with keepalived itself.
 */
final class VrrpElectionTest {
  @TempDir Path folder = Path.of("");

  private static String findAll(String regex, Imported imported) {
    return Pattern.compile(regex)
        .matcher(imported.spec())
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.joining(" "));
  }

  private static String scores(Imported imported) {
    return findAll("node: \\w+, score: (\\d+)", imported);
  }

  private static String stickiness(Imported imported) {
    return findAll("resource-stickiness: (\\w+)", imported);
  }

  /** The last column has the group's stickiness, and then that of its address if it has one. */
  @ParameterizedTest
  @CsvSource({
    "priority 110, '', 110 100, 0",
    "priority 110, nopreempt, 110 100, 0",
    "priority 110;nopreempt, '', 100 100, 0 10",
    "priority 110;nopreempt, nopreempt, 110 100, INFINITY",
    "priority 110;nopreempt;state MASTER, nopreempt, 110 100, 0",
    "priority 110;nopreempt, priority 100;nopreempt;state MASTER, 100 100, 0 10",
    "priority 110;nopreempt;state MASTER;strict_mode, nopreempt, 110 100, INFINITY",
    "priority 110;nopreempt;preempt, nopreempt, 110 100, 0",
    "priority 255;nopreempt, nopreempt, 255 100, 0",
    "state MASTER, priority 300, 255 100, 0",
    "nopreempt, '', 100 100, 0"
  })
  void scoresAndStickinessFollowFromWhichNodePreempts(
      String a, String b, String scores, String stickiness) throws IOException {
    Imported imported = new KeepalivedPair(a, b, "0").writeAndImport(folder);

    assertEquals(scores, scores(imported));
    assertEquals(stickiness, stickiness(imported));
  }

  @Test
  void theLeadOfANodeWithNopreemptDoesNotHoldTheGroupOnOneOfTwoOthers() throws IOException {
    new KeepalivedPair("priority 120;nopreempt", "priority 110", "0").writeAndImport(folder);
    Path a = folder.resolve("a.conf");
    Path b = folder.resolve("b.conf");
    String third =
        Files.readString(b).replace("router_id b", "router_id c").replace("priority 110", "");
    Path c = Files.writeString(folder.resolve("c.conf"), third);

    var imported = (Imported) new Importer(a.toString(), "spec", null).read(a, b, c);

    assertEquals("110 110 100", scores(imported));
    assertEquals("0", stickiness(imported));
  }

  @ParameterizedTest
  @CsvSource({
    "priority 110, '', -10, x",
    "priority 110, '', -11, ''",
    "priority 110, '', 0 -10, y",
    "priority 110, '', -6 5, ''",
    "priority 110, '', -5 5, x y",
    "priority 110, '', -20 -2, y",
    "priority 110, '', -20 -2 -9, ''",
    "priority 110;nopreempt, '', 0 -20, ''",
    "priority 110;nopreempt, '', 0 -10, y",
    "priority 110;nopreempt, nopreempt, 0 -20, y",
    "priority 255, '', 0 -20, y"
  })
  void eachCheckThatCannotMoveTheGroupIsMarked(String a, String b, String weights, String marked)
      throws IOException {
    KeepalivedPair pair = new KeepalivedPair(a, b, weights);

    Imported imported = pair.writeAndImport(folder);

    assertEquals(marked, String.join(" ", pair.checksMarkedIn(imported)), imported::spec);
    assertEquals(marked.isEmpty(), imported.complete(), imported::spec);
  }

  @ParameterizedTest
  @CsvSource({"state BACKUP, 300", "state MASTER, 60", "nopreempt, 60", "strict_mode, 60"})
  void preemptDelayCountsOnlyWhereKeepalivedWaits(String setting, int seconds) throws IOException {
    var pair = new KeepalivedPair("priority 110;preempt_delay 300;" + setting, "", "0");

    Limits limits = Samples.spec(pair.writeAndImport(folder)).limits();

    assertEquals(Duration.ofSeconds(seconds), limits.failbackDelay());
  }
}
