package dev.handoff.pacemaker.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.yaml.SpecReader;
import dev.handoff.events.yaml.SpecResult;
import dev.handoff.pacemaker.cib.Element;
import dev.handoff.pacemaker.cib.XmlTree;
import dev.handoff.pacemaker.importer.ImportResult.Imported;
import dev.handoff.pacemaker.importer.Importer;
import dev.handoff.pacemaker.importer.TargetCloud;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.placement.PlacementProblem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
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
  private static final Set<String> NOT_PLACED = Set.of("gateway", "proxy", "cache", "fence", "x8");

  private enum Outcome {
    /** All three placements are equal. */
    AGREE,
    /** The spec breaks a tie between equal scores differently, and says that it may. */
    OTHER_TIE,
    /** The spec marks a loss, so it is not compared. Another cluster takes its place. */
    MARKED_LOSS,
    DIFFERENT
  }

  private final List<String> differences = new ArrayList<>();

  @TempDir Path folder = Path.of("");

  @Test
  void theImportedSpecIsPlacedAsPacemakerPlacesTheCib() throws IOException, Malformed {
    CrmSimulate.assumeInstalled();
    String[] range = System.getProperty("handoff.import-differential", "0:150").split(":", 2);
    int count = Integer.parseInt(range[1]);
    Map<String, Integer> features = new TreeMap<>();
    Map<Outcome, Integer> outcomes = new TreeMap<>();
    int compared = 0;
    for (long seed = Long.parseLong(range[0]); compared < count; seed++) {
      String cib = ImportableCib.of(seed);
      // Schema validation takes half of crm_simulate's time, so only the first seeds have it.
      CibVariant variant =
          CibVariant.of(seed, seed < 200 ? cib : cib.replace("pacemaker-3.7", "none"));
      Outcome outcome = compare("seed " + seed, variant, true);
      int seen = outcomes.merge(outcome, 1, Integer::sum);
      if (outcome == Outcome.MARKED_LOSS) {
        assertTrue(seen < 10 + count * 2 / 3, "too many imports are incomplete");
        continue;
      }
      compared++;
      XmlTree.read(variant.imported().getBytes(StandardCharsets.UTF_8))
          .children()
          .getFirst()
          .all()
          .flatMap(ImportDifferentialTest::features)
          .distinct()
          .forEach(feature -> features.merge(feature, 1, Integer::sum));
    }
    System.out.printf("compared clusters with each feature: %s%n%s%n", features, outcomes);
    assertEquals(List.of(), differences);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "follower-of-blocked-primitive",
        "managed-member-of-unmanaged-group",
        "colocation-within-group",
        "opt-in-location-behind-clone"
      })
  void rareClustersAgree(String name) throws IOException {
    CrmSimulate.assumeInstalled();
    String cib = Files.readString(Path.of("src/test/resources/cib/rare", name + ".xml"));
    assertEquals(Outcome.AGREE, compare(name, new CibVariant(cib), false), differences::toString);
  }

  private Outcome compare(String name, CibVariant variant, boolean skipLosses) throws IOException {
    Path file = Files.writeString(folder.resolve("cib.xml"), variant.imported());
    Imported imported =
        assertInstanceOf(
            Imported.class, new Importer("in", "spec", TargetCloud.AWS).read(file), name);
    assertEquals(List.of(), imported.problems(), name);
    if (skipLosses && !imported.complete()) {
      return Outcome.MARKED_LOSS;
    }
    byte[] simulated = variant.simulated().getBytes(StandardCharsets.UTF_8);
    PlacementProblem cib =
        assertInstanceOf(Reading.Understood.class, CibReader.read(simulated, RandomCib.NOW))
            .problem();
    Map<String, String> theirs =
        CrmSimulate.placement(Files.writeString(file, variant.reference()));
    if (!SpecPlacement.place(cib).equals(theirs)) {
      return different(name + ": CIB " + SpecPlacement.place(cib) + ", Pacemaker " + theirs);
    }
    SpecResult result = SpecReader.read("spec", imported.spec());
    PlacementProblem spec =
        SpecPlacement.of(assertInstanceOf(SpecResult.Valid.class, result).spec(), cib);
    if (placed(spec).equals(placed(cib))) {
      return Outcome.AGREE;
    }
    if (imported.spec().contains("# Between nodes with equal scores")
        && placed(SpecPlacement.withFixedTies(spec))
            .equals(placed(SpecPlacement.withFixedTies(cib)))) {
      return Outcome.OTHER_TIE;
    }
    return different(name + ": spec " + placed(spec) + ", Pacemaker " + theirs);
  }

  /** Also prints the difference, so that a long run shows it at once. */
  private Outcome different(String how) {
    System.out.println(how);
    differences.add(how);
    return Outcome.DIFFERENT;
  }

  private static Map<String, String> placed(PlacementProblem problem) {
    Map<String, String> nodes = new TreeMap<>();
    SpecPlacement.place(problem).forEach((name, node) -> nodes.put(CibVariant.plain(name), node));
    // An address is down if one of its two agents is.
    if ("-".equals(nodes.get("x8"))) {
      nodes.put("v8", "-");
    }
    nodes.keySet().removeAll(NOT_PLACED);
    return nodes;
  }

  private static Stream<String> features(Element element) {
    return element.attributes().entrySet().stream()
        .map(a ->
            switch (a.getKey()) {
              case "id" ->
                  element.name()
                      + (CibVariant.plain(a.getValue()).equals(a.getValue()) ? "" : " renamed")
                      + Stream.of("resource_set", "group", "rule", "instance_attributes")
                          .filter(child -> element.child(child) != null)
                          .map(child -> " of " + child)
                          .collect(Collectors.joining());
              case "rsc", "with-rsc", "first", "then" ->
                  element.name()
                      + " "
                      + a.getKey()
                      + (a.getValue().endsWith("-clone") ? ":" + a.getValue() : "");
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
