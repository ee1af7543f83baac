package dev.handoff.ci;

import static java.util.Comparator.comparingLong;

import dev.handoff.testing.Shards;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;

/**
 * Writes the table of the shards again, from the times in Surefire's reports. {@code
 * .ci/balance-shards} starts it.
 */
final class ShardBalance {

  /** The classes that belong to a shard of the table. */
  static final String SLOW = "full & !on-demand & !" + Shards.EVERY_RUN;

  private static final Path TABLE = Path.of("src/test/resources/shards.txt");

  private ShardBalance() {}

  /** The optional argument is the number of shards, without the fixed one and that of grants. */
  @SuppressWarnings("SystemOut")
  public static void main(String[] args) throws Exception {
    String text = Files.readString(TABLE);
    Shards shards = Shards.parse(text);
    int count = args.length > 0 ? Integer.parseInt(args[0]) : shards.numbered().size();
    Set<String> slow = SystemTests.classes(SLOW);
    Map<String, Long> seconds = measured();
    seconds.keySet().retainAll(slow);
    Set<String> missing = new TreeSet<>(slow);
    missing.removeAll(seconds.keySet());
    if (!missing.isEmpty()) {
      System.err.println("These classes have no report. Run '.ci/run all' first: " + missing);
      System.exit(2);
    }

    List<String> lines = new ArrayList<>(text.lines().takeWhile(l -> l.startsWith("#")).toList());
    balanced(shards, seconds, count)
        .forEach((shard, classes) -> {
          lines.add("");
          classes.forEach(
              name -> lines.add("%-6s %4d %s".formatted(shard, seconds.get(name), name)));
          System.out.printf("%-6s %5d s%n", shard, total(classes, seconds));
        });
    Files.write(TABLE, lines);
  }

  /**
   * Returns the classes of each shard. Those of the fixed shard and of the grants stay. The others
   * go, the longest first, to the numbered shard that has the least to do so far.
   */
  static Map<String, List<String>> balanced(Shards before, Map<String, Long> seconds, int count) {
    Map<String, List<String>> after = new LinkedHashMap<>();
    after.put(Shards.FIXED, new ArrayList<>());
    List<List<String>> numbered = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      numbered.add(new ArrayList<>());
      after.put(Integer.toString(number), numbered.getLast());
    }
    after.put(Shards.GRANTS, new ArrayList<>());

    seconds.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .forEach(name -> {
          List<String> lightest = Collections.min(numbered, comparingLong(c -> total(c, seconds)));
          String shard = before.of(name);
          (before.numbered().contains(shard) ? lightest : after.getOrDefault(shard, lightest))
              .add(name);
        });
    return after;
  }

  private static long total(List<String> classes, Map<String, Long> seconds) {
    return classes.stream().mapToLong(name -> seconds.getOrDefault(name, 0L)).sum();
  }

  /** Returns the seconds of each class. Those of a nested class are part of the outer one's. */
  private static Map<String, Long> measured() throws Exception {
    Map<String, Long> seconds = new TreeMap<>();
    Path folder = Files.createDirectories(Path.of("target/surefire-reports"));
    try (DirectoryStream<Path> reports = Files.newDirectoryStream(folder, "TEST-*.xml")) {
      for (Path report : reports) {
        Element suite =
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getDocumentElement();
        seconds.put(
            suite.getAttribute("name"), Math.round(Double.parseDouble(suite.getAttribute("time"))));
      }
    }
    return seconds;
  }
}
