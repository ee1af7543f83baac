package dev.handoff.pacemaker.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.events.yaml.SpecReader;
import dev.handoff.events.yaml.SpecResult;
import dev.handoff.pacemaker.cib.Element;
import dev.handoff.pacemaker.cib.XmlTree;
import dev.handoff.pacemaker.importer.ImportResult.Imported;
import dev.handoff.pacemaker.importer.Importer;
import dev.handoff.pacemaker.importer.TargetCloud;
import dev.handoff.pacemaker.model.Malformed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Places random clusters three times: by crm_simulate, as a CIB, and as the imported spec. For more
 * of them: {@code -Dhandoff.import-differential=FIRST:COUNT}.
 */
class ImportDifferentialTest {
  /** Resources that become a probe, a service on every node, fencing, or part of an address. */
  private static final Set<String> NOT_PLACED = Set.of("gateway", "proxy", "fence", "assign");

  @Test
  void theImportedSpecIsPlacedAsPacemakerPlacesTheCib(@TempDir Path folder)
      throws IOException, Malformed {
    CrmSimulate.assumeInstalled();
    String[] range = System.getProperty("handoff.import-differential", "0:150").split(":", 2);
    long first = Long.parseLong(range[0]);
    long count = Long.parseLong(range[1]);
    Map<String, Integer> features = new TreeMap<>();
    List<String> differences = new ArrayList<>();
    for (long seed = first; seed < first + count; seed++) {
      Path file = Files.writeString(folder.resolve("cib.xml"), ImportableCib.of(seed));
      XmlTree.read(file)
          .children()
          .getFirst()
          .all()
          .flatMap(ImportDifferentialTest::features)
          .distinct()
          .forEach(feature -> features.merge(feature, 1, Integer::sum));
      String difference = difference(file);
      if (!difference.isEmpty()) {
        differences.add("seed " + seed + ": " + difference + "\n");
      }
    }
    System.out.printf(
        "clusters with each feature: %s%n%d of %d agree%n",
        features, count - differences.size(), count);
    assertEquals(List.of(), differences);
  }

  /** A follower of a blocked primitive, and a managed member of an unmanaged group. */
  @ParameterizedTest
  @ValueSource(longs = {1288, 4749})
  void rareClustersAgree(long seed, @TempDir Path folder) throws IOException {
    CrmSimulate.assumeInstalled();

    assertEquals(
        "", difference(Files.writeString(folder.resolve("cib.xml"), ImportableCib.of(seed))));
  }

  private static String difference(Path file) throws IOException {
    Map<String, String> theirs = CrmSimulate.placement(file);
    Reading.Understood cib =
        assertInstanceOf(Reading.Understood.class, CibReader.read(file, RandomCib.NOW));
    Map<String, String> ofCib = CrmSimulate.summary(cib.place());
    if (!ofCib.equals(theirs)) {
      return "CIB " + ofCib + ", Pacemaker " + theirs;
    }
    Imported imported =
        assertInstanceOf(Imported.class, new Importer("in", "spec", TargetCloud.AWS).read(file));
    if (!imported.complete()
        || !(SpecReader.read("spec", imported.spec()) instanceof SpecResult.Valid valid)) {
      return imported.problems() + " " + imported.remarks().getFirst();
    }
    Map<String, String> ofSpec = SpecPlacement.of(valid.spec(), cib.problem());
    theirs.keySet().removeAll(NOT_PLACED);
    return ofSpec.equals(theirs) ? "" : "spec " + ofSpec + ", Pacemaker " + theirs;
  }

  private static Stream<String> features(Element element) {
    return element.attributes().entrySet().stream()
        .map(a ->
            switch (a.getKey()) {
              case "id" ->
                  element.name() + (element.child("resource_set") == null ? "" : " of sets");
              case "name",
                  "class",
                  "type",
                  "kind",
                  "operation",
                  "on-fail",
                  "sequential",
                  "boolean-op" ->
                  element.name() + " " + a.getKey() + ":" + a.getValue();
              default -> element.name() + " " + a.getKey();
            });
  }
}
