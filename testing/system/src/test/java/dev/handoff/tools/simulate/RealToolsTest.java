package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.Samples;
import dev.handoff.importer.draft.ImportResult.Imported;
import dev.handoff.importer.draft.ImportResult.Refused;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/**
 * The real crm prints a CIB, and its text gives the same spec as its XML. For more random clusters:
 * {@code -Dhandoff.real-tools=COUNT}.
 */
@Requires({Tool.ROOT, Tool.PCS, Tool.CRM})
final class RealToolsTest {
  private static final String EMPTY_CIB =
      """
      <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
        <configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/>
      </cib>
      """;

  private static final String SCRIPT_START =
      """
      node 1: n1
      node 2: n2
      property stonith-enabled=false
      primitive a Dummy
      primitive b Dummy
      primitive c Dummy
      """;

  private static final Pattern ORDER_WITH_SETS =
      Pattern.compile("(?s)<rsc_order[^>]*[^/]>.*?</rsc_order>");

  @TempDir Path folder = Path.of("");

  static Stream<String> clusters() {
    return Stream.concat(
        Stream.of(
            "vip-apache-ping/cib.xml",
            "cases/b2-negative-set.xml",
            "cases/c1-drbd.xml",
            "cases/c3-awsvip-apart.xml",
            "cases/c4-deep-monitors.xml"),
        IntStream.range(0, Integer.getInteger("handoff.real-tools", 4))
            .mapToObj(Integer::toString));
  }

  private static String cib(String cluster) {
    return cluster.endsWith(".xml")
        ? Samples.text(cluster)
        : ImportableCib.of(Long.parseLong(cluster));
  }

  @ParameterizedTest(name = "crm {0}")
  @MethodSource("clusters")
  void crmConfigureShowGivesTheSpecOfTheCibOrIsMarked(String cluster) throws Exception {
    String cib = withoutWhatCrmDoesNotPrint(cib(cluster));

    String text = printed(cib, "crm", "configure", "show");
    if (isRefusedForReference(text) || isMarked(text, "it refers to another")) {
      // Compare the rest of the cluster too, because the mark would excuse any difference.
      cib = withoutReferences(cib);
      text = printed(cib, "crm", "configure", "show");
    }

    if (!isMarked(text, "only some members of a set")) {
      assertSameSpec(cib, text);
    }
  }

  @ParameterizedTest(name = "script {0}")
  @ValueSource(
      strings = {
        "colocation x Mandatory: a b",
        "colocation x Advisory: a b",
        "location x a mandatory: n2",
        "location x a rule mandatory: #uname eq n2",
        "colocation x inf: _rsc_set_ a b",
        "order x 0: a b",
        "order x 50: a b",
        "order x Optional: ( a b sequential=true ) c",
        "property symmetric-cluster=false\nproperty symmetric-cluster=true",
        "property cluster-name=main\nproperty other: cluster-name=other",
        "rsc_defaults resource-stickiness=1 resource-stickiness=2",
        "rsc_defaults resource-stickiness=1\nrsc_defaults resource-stickiness=2",
        "primitive d Dummy meta priority=1 priority=2 op monitor interval=9 timeout=30 timeout=40"
      })
  void aScriptAndItsPrintedFormGiveTheSpecOfTheCib(String statements) throws Exception {
    String cib = runScript(SCRIPT_START + statements);

    assertFalse(isMarked(SCRIPT_START + statements, ""));
    assertSameSpec(cib, SCRIPT_START + statements);
    assertSameSpec(cib, printed(cib, "crm", "configure", "show"));
  }

  @ParameterizedTest(name = "marked {0}")
  @ValueSource(
      strings = {
        "colocation x inf: a b:Started c",
        "order x Mandatory: a b:start c",
        "rsc_defaults z: resource-stickiness=1\nrsc_defaults y: resource-stickiness=2",
        "primitive d Dummy params passwd=secret"
      })
  void aPrintedFormThatDoesNotDetermineTheClusterIsMarked(String statements) throws Exception {
    String text = printed(runScript(SCRIPT_START + statements), "crm", "configure", "show");

    assertTrue(isMarked(text, ""), text);
  }

  /** Returns the CIB that crm makes of a script. */
  private String runScript(String script) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("script"), script.replaceAll("(?m)^", "configure "));
    printed(EMPTY_CIB, "crm", "--force", "--file", "script");
    return Files.readString(folder.resolve("cib.xml"));
  }

  /**
   * Returns the CIB without the information that docs/reference/import.md lists as missing from
   * crm's text: the type string, an explicit sequential=true in an order, and the order in which
   * the resources were defined.
   */
  private static String withoutWhatCrmDoesNotPrint(String cib) throws Exception {
    String text =
        ORDER_WITH_SETS
            .matcher(cib.replace(" type='string'", ""))
            .replaceAll(order -> order.group().replace(" sequential='true'", ""));
    Document document =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(text)));
    Node resources = document.getElementsByTagName("resources").item(0);
    NodeList children = resources.getChildNodes();
    List<String> kinds = List.of("template", "primitive", "group", "clone", "master");
    IntStream.range(0, children.getLength())
        .mapToObj(children::item)
        .flatMap(child -> child instanceof Element element ? Stream.of(element) : Stream.empty())
        .sorted(
            Comparator.comparingInt((Element element) -> kinds.indexOf(element.getTagName()))
                .thenComparing(element -> element.getAttribute("id")))
        .toList()
        .forEach(resources::appendChild);
    StringWriter sorted = new StringWriter();
    TransformerFactory.newInstance()
        .newTransformer()
        .transform(new DOMSource(document), new StreamResult(sorted));
    return sorted.toString();
  }

  private static String withoutReferences(String cib) {
    return cib.replaceAll("<nvpair id-ref[^>]*>", "")
        .replaceAll("(?s)<template .*?</template>", "")
        .replaceAll("template=\"\\w+\"", "class='systemd' type='postfix'")
        .replaceAll("(?s)<rsc_location((?!<rsc_).)*?<rule id-ref.*?</rsc_location>", "");
  }

  /** Returns whether the import of a text exits with 1, and recommends the CIB for this reason. */
  private static boolean isMarked(String text, String reason) {
    Imported imported = Samples.imported(text);
    return !imported.complete()
        && imported.remarks().stream()
            .anyMatch(remark -> remark.contains(reason) && remark.contains("import the CIB"));
  }

  private static boolean isRefusedForReference(String text) {
    return Samples.read(text) instanceof Refused refused
        && refused.reason().contains("import the CIB");
  }

  private static void assertSameSpec(String cib, String text) {
    assertEquals(comparable(Samples.imported(cib)), comparable(Samples.imported(text)), text);
  }

  @ParameterizedTest(name = "pcs {0}")
  @ValueSource(strings = {"config", "resource config", "constraint config"})
  void theTextOfPcsIsRefusedWithTheCommandThatExportsTheCib(String command) throws Exception {
    String text =
        printed(Samples.text("two-groups/cib.xml"), ("pcs -f cib.xml " + command).split(" ", -1));

    assertTrue(Samples.refusal(text).contains("pcs cluster cib > cib.xml"), text);
  }

  private String printed(String cib, String... command) throws IOException, InterruptedException {
    command[0] = "/usr/sbin/" + command[0];
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder
        .environment()
        .put("CIB_file", Files.writeString(folder.resolve("cib.xml"), cib).toString());
    builder.environment().put("HOME", folder.toString());
    Process process = builder.start();
    process.getOutputStream().close();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), text);
    return text;
  }

  /** Returns the spec without comments. Sorts nodes, groups and constraints, as the tools do. */
  private static String comparable(Imported imported) {
    return Stream.of(Samples.withoutComments(imported.spec()).split("\n+(?=( {2})?\\S)", -1))
        .map(block -> block.strip().replaceAll("\\s+", " "))
        .sorted()
        .collect(Collectors.joining("\n"));
  }
}
