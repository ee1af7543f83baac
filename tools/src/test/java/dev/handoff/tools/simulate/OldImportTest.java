package dev.handoff.tools.simulate;

import static dev.handoff.tools.simulate.ImportDifferentialTest.equalExceptForTies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.importer.Importer;
import dev.handoff.importer.draft.ImportResult.Imported;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows that the random clusters find the faults of the import of commit a45e64c3. It compiles that
 * import from a checkout, {@code -Dhandoff.old-import=FOLDER}, and places its specs with today's
 * code.
 */
@Requires(Tool.CRM_SIMULATE)
@OnDemand
class OldImportTest {
  private static final String IMPORTER = "dev.handoff.console.conversion.Importer";

  /** An earlier generator found 46 differences in this many clusters. */
  private static final int CLUSTERS = 5491;

  /** Losses that cannot change placement. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "the status:|its description|operation reload|: monitor|recheck-interval|property: stonith-|it has no effect");

  private final Map<String, List<Long>> seedsByKind = new TreeMap<>();

  @TempDir Path folder = Path.of("");

  @Test
  void theRandomClustersFindItsSilentDifferences() throws Exception {
    String checkout = System.getProperty("handoff.old-import", "");
    assertTrue(!checkout.isEmpty(), "handoff.old-import is not set");
    CrmSimulate.checkVersion();
    int compared = 0;
    long seed = 0;
    try (URLClassLoader old = compile(checkout)) {
      Object importer =
          old.loadClass(IMPORTER).getConstructors()[0].newInstance("in", "spec", null);
      for (; compared < CLUSTERS && seed < 20L * CLUSTERS; seed++) {
        compared += compare(importer, seed) ? 1 : 0;
      }
    }
    seedsByKind.forEach((kind, seeds) ->
        System.out.printf("%5d %s, first at seed %d%n", seeds.size(), kind, seeds.getFirst()));
    int different = seedsByKind.values().stream().mapToInt(List::size).sum();
    System.out.printf("%d generated, %d compared, %d differ%n", seed, compared, different);
    assertTrue(different >= 46, "only " + different + " differ");
    assertTrue(seedsByKind.keySet().containsAll(List.of("Colocation", "Order")), "cases b2 and b3");
  }

  /** Returns false if the old import refused the cluster or reported a loss that can matter. */
  private boolean compare(Object importer, long seed) throws Exception {
    CibVariant variant = CibVariant.of(seed);
    Path file = Files.writeString(folder.resolve("cib.xml"), variant.reference());
    Object result = importer.getClass().getMethod("read", Path.class).invoke(importer, file);
    if (!result.getClass().getSimpleName().equals("Imported")
        || ((List<?>) get(result, "remarks")).stream().anyMatch(r -> isLoss(r.toString()))
        || !(SpecReader.read("spec", (String) get(result, "spec"))
            instanceof SpecResult.Valid old)) {
      return false;
    }
    PlacementProblem cib = ((Reading.Understood) CibReader.read(file, RandomCib.NOW)).problem();
    PlacementProblem before = SpecPlacement.of(old.spec(), cib);
    if (!equalExceptForTies(before, cib)) {
      assertEquals(CrmSimulate.placement(file), SpecPlacement.place(cib), "seed " + seed);
      Imported today = (Imported) new Importer("in", "spec", null).read(file);
      PlacementProblem now =
          SpecPlacement.of(((SpecResult.Valid) SpecReader.read("spec", today.spec())).spec(), cib);
      seedsByKind.computeIfAbsent(kind(before, now, cib), _ -> new ArrayList<>()).add(seed);
    }
    return true;
  }

  private static boolean isLoss(String remark) {
    return remark.contains(": not carried over: ") && !HARMLESS.matcher(remark).find();
  }

  /**
   * Names the type of constraint that removes the difference when it is taken from today's spec.
   */
  private static String kind(PlacementProblem old, PlacementProblem now, PlacementProblem cib) {
    for (Class<?> type : PlacementConstraint.class.getPermittedSubclasses()) {
      List<PlacementConstraint> mixed =
          Stream.concat(
                  old.constraints().stream().filter(c -> !type.isInstance(c)),
                  now.constraints().stream().filter(type::isInstance))
              .toList();
      if (equalExceptForTies(
          new PlacementProblem(old.now(), old.policy(), old.nodes(), old.units(), mixed), cib)) {
        return type.getSimpleName();
      }
    }
    return "resources, options, or several types";
  }

  private static Object get(Object record, String component) throws ReflectiveOperationException {
    return record.getClass().getMethod(component).invoke(record);
  }

  private URLClassLoader compile(String checkout) throws IOException {
    String libraries = System.getProperty("java.class.path");
    String sources =
        Stream.of("events", "functions/controller", "functions/console")
            .map(module -> checkout + "/" + module + "/src/main/java")
            .collect(Collectors.joining(File.pathSeparator));
    String main =
        checkout + "/functions/console/src/main/java/" + IMPORTER.replace('.', '/') + ".java";
    String[] arguments = {
      "-proc:none",
      "-Xprefer:source",
      "-d",
      folder.toString(),
      "-cp",
      libraries,
      "-sourcepath",
      sources,
      main
    };
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    List<URL> path = new ArrayList<>(List.of(folder.toUri().toURL()));
    for (String library : libraries.split(File.pathSeparator, -1)) {
      path.add(Path.of(library).toUri().toURL());
    }
    return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
