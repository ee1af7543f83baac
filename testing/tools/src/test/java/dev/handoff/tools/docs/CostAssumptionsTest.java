package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the tables in docs/reference/cost-and-limits.md assume is still true. */
final class CostAssumptionsTest {

  @ParameterizedTest
  @CsvSource({
    "CloudWatch::Alarm, 4, 10",
    "Logs::MetricFilter, 1, 3",
    "CloudWatch::Dashboard, 0, 1"
  })
  void theTemplateInstallsWhatTheTablesCount(String type, int byDefault, int atMost)
      throws IOException {
    String template = Files.readString(Repository.ROOT.resolve("infra/sam/template.yaml"));
    String resource = "Type: AWS::" + type + "\n";

    assertEquals(byDefault, template.split(resource + "(?! +Condition:)", -1).length - 1);
    assertEquals(atMost, template.split(resource, -1).length - 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"quickstart", "eip-apache", "vip-haproxy", "route-vip"})
  void recordsFitTheAssumedSize(String example) {
    Path file = Repository.ROOT.resolve("infra/examples/" + example + "/cluster.yaml");
    var spec = assertInstanceOf(SpecResult.Valid.class, SpecReader.read(file)).spec();
    ClusterRecord busy = Samples.record(spec.cluster(), 7).withSpec(spec);

    int bytes = Json.write(busy).getBytes(StandardCharsets.UTF_8).length;

    int assumed = (2 + (spec.nodes().size() + 1) / 2) * 1024;
    assertTrue(bytes <= assumed, () -> example + ": " + bytes + " bytes, assumed " + assumed);
  }
}
