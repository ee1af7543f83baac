package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.importer.ImportCommand;
import dev.handoff.importer.cib.Element;
import dev.handoff.importer.cib.XmlTree;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.TieBreaks;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.tools.simulate.CloneComparison.Instance;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Places random clusters three times: by crm_simulate, as a CIB {@link WithoutClones}, and as the
 * imported spec. For more of them: {@code -Dhandoff.import-differential=FIRST:COUNT}.
 */
@Requires(Tool.CRM_SIMULATE)
class ImportDifferentialTest {
  /** Resources that become a probe, a service on every node, fencing, or part of an address. */
  private static final Set<String> NOT_PLACED = Set.of("gateway", "proxy", "cache", "fence", "x8");

  private static final String LOSS = ": not carried over: ";

  private enum Outcome {
    /** The import is complete, and all three placements are equal. */
    AGREE,

    /** The import is complete, and the spec only breaks a tie between equal scores differently. */
    OTHER_TIE_BREAK,

    /** The import exits with 1 and marks a loss. The placements are equal except for ties. */
    LOSS_AND_AGREE,
    /** The import exits with 1 and marks a loss. Only the spec is placed differently. */
    LOSS_AND_OTHER_PLACEMENT,
    /** A failure: a loss in the spec does not excuse another placement of the CIB. */
    LOSS_AND_CIB_DIFFERENT,
    DIFFERENT
  }

  private final List<String> differences = new ArrayList<>();
  private final Map<String, Integer> features = new TreeMap<>();
  private final Map<String, Integer> losses = new TreeMap<>();
  private final Map<String, Integer> clones = new TreeMap<>();

  @TempDir Path folder = Path.of("");

  @Test
  void theImportedSpecIsPlacedAsPacemakerPlacesTheCib()
      throws IOException, MalformedConfigurationException {
    CrmSimulate.checkVersion();
    String[] range = System.getProperty("handoff.import-differential", "0:150").split(":", 2);
    int count = Integer.parseInt(range[1]);
    Map<Outcome, Integer> outcomes = new TreeMap<>();
    int complete = 0;
    int incomplete = 0;
    for (long seed = Long.parseLong(range[0]); complete < count; seed++) {
      CibVariant variant = CibVariant.of(seed);
      Outcome outcome = compare("seed " + seed, variant);
      outcomes.merge(outcome, 1, Integer::sum);
      if (outcome == Outcome.AGREE
          || outcome == Outcome.OTHER_TIE_BREAK
          || outcome == Outcome.DIFFERENT) {
        complete++;
        Element cib = XmlTree.read(variant.imported());
        count(
            cib.children()
                .getFirst()
                .selfAndDescendants()
                .flatMap(ImportDifferentialTest::features),
            features);
      } else {
        assertTrue(++incomplete < 10 + count * 2 / 3, "too many imports are incomplete");
      }
    }
    System.out.println("complete imports with each feature: " + features);
    losses.forEach((why, clusters) -> System.out.printf("%6d exit with 1: %s%n", clusters, why));
    System.out.printf("complete imports by clone instances: %s%n%s%n", clones, outcomes);
    assertEquals(List.of(), differences);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "follower-of-blocked-primitive",
        "managed-member-of-unmanaged-group",
        "colocation-within-group",
        "opt-in-location-behind-clone",
        "node-name-in-another-case"
      })
  void rareClustersAgree(String name) throws IOException, MalformedConfigurationException {
    CrmSimulate.checkVersion();
    String cib = Files.readString(Path.of("src/test/resources/cib/rare", name + ".xml"));
    Outcome outcome = compare(name, new CibVariant(cib));
    assertTrue(
        outcome == Outcome.AGREE || outcome == Outcome.LOSS_AND_AGREE, outcome + " " + differences);
  }

  /** These seeds once differed. */
  @ParameterizedTest
  @ValueSource(
      longs = {
        613, 1949, 2526, 3152, 4041, 4499, 5165, 5202, 5550, 5719, 5834, 5950, 7484, 8377, 13184,
        14022, 1003250, 1004059, 1009390, 1010386
      })
  void rareSeedsHaveNoUnmarkedDifference(long seed)
      throws IOException, MalformedConfigurationException {
    CrmSimulate.checkVersion();
    compare("seed " + seed, CibVariant.of(seed));
    assertEquals(List.of(), differences);
  }

  private Outcome compare(String name, CibVariant variant)
      throws IOException, MalformedConfigurationException {
    Map<String, String> theirs = pacemakerPlaces(variant.reference());
    Set<String> refusals = new TreeSet<>();
    PlacementProblem cib =
        CibReader.parse(
                XmlTree.read(WithoutClones.of(variant.simulated(), theirs)),
                RandomCib.NOW,
                refusals)
            .problem();
    // A spec can have an unmanaged group, so the import of one is compared, but not the CIB.
    assertTrue(
        refusals.stream().allMatch(why -> why.startsWith("unmanaged group ")),
        name + ": " + refusals);
    StringWriter text = new StringWriter();
    Path file = Files.writeString(folder.resolve("cib.xml"), variant.imported());
    boolean complete = runImport(name, file, text);
    Map<String, String> expected = pacemakerPlaces(WithoutClones.of(variant.reference(), theirs));
    if (refusals.isEmpty() && !SpecPlacement.place(cib).equals(expected)) {
      Outcome outcome =
          different(name + ": CIB " + SpecPlacement.place(cib) + ", Pacemaker " + expected);
      return complete ? outcome : Outcome.LOSS_AND_CIB_DIFFERENT;
    }
    ClusterSpec spec =
        assertInstanceOf(SpecResult.Valid.class, SpecReader.read("spec", text.toString()), name)
            .spec();
    PlacementProblem problem = SpecPlacement.of(spec, cib);
    boolean same = placed(problem).equals(comparable(theirs));
    boolean equal = same || differOnlyInTies(problem, cib, comparable(theirs));
    if (!complete) {
      return equal ? Outcome.LOSS_AND_AGREE : Outcome.LOSS_AND_OTHER_PLACEMENT;
    }
    String unordered =
        variant.reference().replaceAll("<rsc_order [^>]*then='proxy-clone'[^>]*/>", "");
    Set<Instance> instances =
        new CloneComparison(spec, problem, cib, theirs, () -> pacemakerPlaces(unordered)).results();
    instances.remove(Instance.EQUAL);
    count(
        instances.isEmpty() ? Stream.of("ALL_EQUAL") : instances.stream().map(Instance::name),
        clones);
    if (!equal || instances.contains(Instance.DIFFERENT)) {
      return different(
          name + ": spec " + placed(problem) + ", clones " + instances + ", Pacemaker " + theirs);
    }
    return same ? Outcome.AGREE : Outcome.OTHER_TIE_BREAK;
  }

  private Map<String, String> pacemakerPlaces(String cib) {
    try {
      return CrmSimulate.placement(Files.writeString(folder.resolve("reference.xml"), cib));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns whether each side reaches the other's placement by breaking its own ties differently.
   * One direction is not enough: a spec that lost a location has a tie where Pacemaker has none.
   * The CIB must also reach Pacemaker's placement, which shows that its clones were replaced well.
   */
  private static boolean differOnlyInTies(
      PlacementProblem spec, PlacementProblem cib, Map<String, String> theirs) {
    return reaches(spec, theirs) && reaches(cib, placed(spec)) && reaches(cib, theirs);
  }

  private static boolean reaches(PlacementProblem problem, Map<String, String> wanted) {
    return placed(problem).equals(wanted)
        || TieBreaks.anyMatch(
            problem, result -> comparable(Differential.nodes(result)).equals(wanted));
  }

  /**
   * Returns whether the import is complete. The exit code, the remarks and the spec must agree on
   * that.
   */
  private boolean runImport(String name, Path file, StringWriter spec) {
    StringWriter remarks = new StringWriter();
    int exit =
        new CommandLine(new ImportCommand())
            .setOut(new PrintWriter(spec))
            .setErr(new PrintWriter(remarks))
            .execute("--cloud=AWS", file.toString());
    List<String> lost = remarks.toString().lines().filter(line -> line.contains(LOSS)).toList();
    // A mark for review is not about placement, so it excuses no difference.
    boolean unmarked = lost.isEmpty() && !remarks.toString().contains(": to review: ");
    assertEquals(unmarked ? 0 : 1, exit, name);
    assertEquals(
        unmarked,
        spec.toString().lines().noneMatch(line -> line.strip().startsWith("# fill in:")),
        name);
    if (unmarked) {
      var valid =
          assertInstanceOf(SpecResult.Valid.class, SpecReader.read("spec", spec.toString()));
      assertEquals(List.of(), valid.openChoices(), name);
    }
    count(lost.stream().map(ImportDifferentialTest::reason), losses);
    return lost.isEmpty();
  }

  /** Returns the reason of a remark, with X in place of ids. */
  private static String reason(String remark) {
    return remark
        .replaceFirst(".*?" + LOSS + ".*?: (\\w+=\\S+: )?", "")
        .replaceAll("[\\w.-]*[a-z]\\d[\\w.-]*", "X");
  }

  private static void count(Stream<String> ofCluster, Map<String, Integer> clusters) {
    ofCluster.distinct().forEach(key -> clusters.merge(key, 1, Integer::sum));
  }

  /** Also prints the difference, so that a long run shows it at once. */
  private Outcome different(String how) {
    System.out.println(how);
    differences.add(how);
    return Outcome.DIFFERENT;
  }

  static Map<String, String> placed(PlacementProblem problem) {
    return comparable(SpecPlacement.place(problem));
  }

  /** Returns the nodes of the resources that both sides place, by their plain names. */
  private static Map<String, String> comparable(Map<String, String> placement) {
    Map<String, String> nodes = new TreeMap<>();
    placement.forEach((name, node) -> nodes.put(CibVariant.plain(name), node));
    // An address is down if one of its two agents is.
    if ("-".equals(nodes.get("x8"))) {
      nodes.put("v8", "-");
    }
    nodes.keySet().removeAll(NOT_PLACED);
    return nodes;
  }

  private static Stream<String> features(Element element) {
    return element.settings().values().entrySet().stream()
        .map(a ->
            switch (a.getKey()) {
              case "id" ->
                  element.name()
                      + (CibVariant.plain(a.getValue()).equals(a.getValue()) ? "" : " renamed")
                      + Stream.of("resource_set", "group", "rule", "instance_attributes")
                          .filter(child -> element.findChild(child) != null)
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
