package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.Samples;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The real crm prints a CIB, and its text gives the same spec as its XML. For more random
 * clusters: {@code -Dhandoff.real-tools=COUNT}.
 */
@Requires({Tool.ROOT, Tool.PCS, Tool.CRM})
final class RealToolsTest {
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
        : ImportableCib.of(Long.parseLong(cluster))
            // The tools do not resolve references.
            .replaceAll("<nvpair id-ref[^>]*>", "")
            .replaceAll("(?s)<rsc_location((?!<rsc_).)*?<rule id-ref.*?</rsc_location>", "");
  }

  @ParameterizedTest(name = "crm {0}")
  @MethodSource("clusters")
  void crmConfigureShowGivesTheSpecOfTheCib(String cluster) throws Exception {
    // crm does not print this type: findings/crm-show-drops-string-type.sh
    String cib = cib(cluster).replace(" type='string'", "");
    // It also does not show where one sequential set ends and the next one begins.
    cib = cib.replaceAll("</resource_set>\\s*<resource_set[^>]*>", "");
    assertEquals(comparable(cib), comparable(printed(cib, "crm", "configure", "show")));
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
  private static String comparable(String text) {
    return Stream.of(
            Samples.withoutComments(Samples.imported(text).spec()).split("\n+(?=( {2})?\\S)", -1))
        .map(block -> block.strip().replaceAll("\\s+", " "))
        .sorted()
        .collect(Collectors.joining("\n"));
  }
}
