package dev.handoff.tools.acceptance.terraform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Uses plans in the format of {@code terraform show -json}. */
final class OwnResourcesTest {

  private static final OwnResources OWN =
      new OwnResources("handoff-acceptance", "acceptance-duty22");

  private static JsonObject plan(String values) {
    String text =
        """
        {"prior_state": {"values": {"root_module": {
          "resources": [{"address": "data.aws_region.this", "mode": "data", "values": {"tags_all": {}}}],
          "child_modules": [{"resources": [
            {"address": "module.network.aws_vpc.this", "mode": "managed", "values": %s}
          ]}]
        }}}}
        """
            .formatted(values);
    return JsonParser.parseString(text).getAsJsonObject();
  }

  @Test
  void resourceWithRunTagIsOwned() {
    assertEquals(
        List.of(),
        OWN.foreign(plan("{\"tags_all\": {\"handoff-acceptance\": \"acceptance-duty22\"}}")));
  }

  @Test
  void anotherRunsTagMakesItForeign() {
    assertEquals(
        List.of("module.network.aws_vpc.this"),
        OWN.foreign(plan("{\"tags_all\": {\"handoff-acceptance\": \"acceptance-other9\"}}")));
  }

  @Test
  void withoutTheTagItIsForeign() {
    assertEquals(List.of("module.network.aws_vpc.this"), OWN.foreign(plan("{\"tags_all\": {}}")));
    assertEquals(List.of("module.network.aws_vpc.this"), OWN.foreign(plan("{\"tags_all\": null}")));
  }

  @Test
  void untaggableResourceIsOwned() {
    assertEquals(List.of(), OWN.foreign(plan("{\"route_table_id\": \"rtb-1\"}")));
  }

  @Test
  void onOracleCloudTheInstallationsTagIsEnough() {
    assertEquals(
        List.of(), OWN.foreign(plan("{\"freeform_tags\": {\"handoff\": \"acceptance-duty22\"}}")));
    assertEquals(
        List.of("module.network.aws_vpc.this"),
        OWN.foreign(plan("{\"freeform_tags\": {\"handoff\": \"production\"}}")));
  }

  @Test
  void emptyPlanHasNoForeignResources() {
    assertEquals(List.of(), OWN.foreign(new JsonObject()));
  }
}
