package dev.handoff.installation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the rules of the layout decision on the main sources of all modules. */
final class LayoutTest {

  private static final Path ROOT = Path.of("../..");
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package (.*);");
  private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public (?:[a-z@-]+ )+(\\w+)");
  private static final Pattern JUSTIFIED = Pattern.compile("(?m)^\\| `([A-Z]\\w+)` \\|");

  /** An import or a qualified name. A name at the start of a string or link is no dependency. */
  private static final Pattern USED =
      Pattern.compile("(?<!\"|@link |@throws )(dev\\.handoff[a-z0-9.]*)\\.[A-Z]");

  @Test
  void packagesHaveNoCycles() throws IOException {
    assertEquals(Set.of(), edgesOnCycles(sources()));
  }

  @Test
  void aCycleOverThreePackagesIsFound() {
    List<String> sources =
        List.of(
            "package dev.handoff.a;\nimport dev.handoff.b.B;",
            "package dev.handoff.b;\nimport static dev.handoff.c.C.run;",
            "package dev.handoff.c;\nclass C extends dev.handoff.a.A {}",
            "package dev.handoff.d;\nimport dev.handoff.a.A;");

    assertEquals(3, edgesOnCycles(sources).size());
  }

  @Test
  void publicClassesShareOnlyTheNamesThatTheDecisionJustifies() throws IOException {
    Set<String> seen = new TreeSet<>();
    Set<String> shared = new TreeSet<>();
    for (String source : sources()) {
      for (String name : find(PUBLIC_TYPE, source)) {
        if (!seen.add(name)) {
          shared.add(name);
        }
      }
    }

    String page = Files.readString(ROOT.resolve("docs/decisions/0018-module-layout.md"));
    assertEquals(new TreeSet<>(find(JUSTIFIED, page)), shared);
  }

  private static Set<String> edgesOnCycles(List<String> sources) {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (String source : sources) {
      String from = find(PACKAGE, source).getFirst();
      Set<String> used = uses.computeIfAbsent(from, _ -> new TreeSet<>());
      used.addAll(find(USED, source));
      used.remove(from);
    }
    Set<String> edges = new TreeSet<>();
    uses.forEach((from, used) ->
        used.stream()
            .filter(to -> reachable(uses, to).contains(from))
            .forEach(to -> edges.add(from + " -> " + to)));
    return edges;
  }

  private static Set<String> reachable(Map<String, Set<String>> uses, String start) {
    Set<String> seen = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      String next = open.pop();
      if (seen.add(next)) {
        open.addAll(uses.getOrDefault(next, Set.of()));
      }
    }
    return seen;
  }

  private static List<String> sources() throws IOException {
    List<String> sources = new ArrayList<>();
    for (String module : find(MODULE, Files.readString(ROOT.resolve("pom.xml")))) {
      Path folder = ROOT.resolve(module).resolve("src/main/java");
      if (Files.isDirectory(folder)) {
        try (Stream<Path> files = Files.walk(folder)) {
          for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
            sources.add(Files.readString(file));
          }
        }
      }
    }
    assertFalse(sources.isEmpty(), "no sources below " + ROOT.toAbsolutePath());
    return sources;
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
