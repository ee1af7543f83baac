package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.text.Durations;
import dev.handoff.events.text.Kebab;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SpecSchemaTest {

  private static final JsonObject SCHEMA =
      JsonParser.parseString(SpecSchema.TEXT).getAsJsonObject();

  @Test
  void isItselfAValidSchemaOfDraft202012() {
    var registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    var meta =
        registry.getSchema(SchemaLocation.of("https://json-schema.org/draft/2020-12/schema"));
    assertEquals(List.of(), meta.validate(SpecSchema.TEXT, InputFormat.JSON));
  }

  @Test
  void describesEveryKey() {
    List<String> silent = new ArrayList<>();
    collectWithoutDescription(SCHEMA, "", silent);
    assertEquals(List.of(), silent);
  }

  @Test
  void allowsNoUnknownKeyAnywhere() {
    List<String> open = new ArrayList<>();
    collectOpenObjects(SCHEMA, "", open);
    assertEquals(List.of(), open);
  }

  @ParameterizedTest
  @EnumSource(
      value = Formats.class,
      mode = EnumSource.Mode.EXCLUDE,
      names = {"ANY", "NIC", "PROGRAM"}) // The latter are of beacon.yaml.
  void hasThePatternsOfTheReader(Formats form) throws ReflectiveOperationException {
    Field regex = Formats.class.getDeclaredField("pattern");
    regex.setAccessible(true);
    String pattern = "^(?:" + regex.get(form) + ")$";
    assertTrue(strings(SCHEMA).contains(pattern), () -> form + " is not in the schema: " + pattern);
  }

  @Test
  void showsTheDefaultsOfTheReader() {
    assertEquals(
        Map.of(
            "heartbeat.interval", Durations.format(BeatSpec.DEFAULT.interval()),
            "heartbeat.timeout", Durations.format(BeatSpec.DEFAULT.timeout()),
            "self-fencing.after", Durations.format(SelfFencing.IGNORE.after()),
            "self-fencing.do", Kebab.of(SelfFencing.IGNORE.action()),
            "limits.max-moves", String.valueOf(Limits.DEFAULT.maxMoves()),
            "limits.window", Durations.format(Limits.DEFAULT.window()),
            "defaults.resource-stickiness", Meta.DEFAULT.resourceStickiness().toString(),
            "defaults.migration-threshold", Meta.DEFAULT.migrationThreshold().toString(),
            "defaults.failure-timeout", Durations.format(Meta.DEFAULT.failureTimeout())),
        Map.of(
            "heartbeat.interval", defaultOf("heartbeat", "interval"),
            "heartbeat.timeout", defaultOf("heartbeat", "timeout"),
            "self-fencing.after", defaultOf("self-fencing", "after"),
            "self-fencing.do", defaultOf("self-fencing", "do"),
            "limits.max-moves", defaultOf("limits", "max-moves"),
            "limits.window", defaultOf("limits", "window"),
            "defaults.resource-stickiness", defaultOf("defaults", "resource-stickiness"),
            "defaults.migration-threshold", defaultOf("defaults", "migration-threshold"),
            "defaults.failure-timeout", defaultOf("defaults", "failure-timeout")));
  }

  @Test
  void showsTheDefaultsOfServicesAndMonitors() {
    JsonObject defs = SCHEMA.getAsJsonObject("$defs");
    assertEquals(
        List.of(
            Durations.format(ServiceReader.START_TIMEOUT),
            Durations.format(ServiceReader.ACTION_TIMEOUT),
            Durations.format(MonitorReader.DEFAULT_INTERVAL)),
        List.of(
            defaultOf(defs.getAsJsonObject("process"), "start-timeout"),
            defaultOf(defs.getAsJsonObject("process"), "stop-timeout"),
            defaultOf(defs.getAsJsonObject("monitor"), "interval")));
  }

  private static String defaultOf(String section, String key) {
    return defaultOf(SCHEMA.getAsJsonObject("properties").getAsJsonObject(section), key);
  }

  private static String defaultOf(JsonObject object, String key) {
    return object
        .getAsJsonObject("properties")
        .getAsJsonObject(key)
        .getAsJsonPrimitive("default")
        .getAsString();
  }

  private static void collectWithoutDescription(
      JsonElement element, String path, List<String> found) {
    for (Map.Entry<String, JsonElement> member : members(element)) {
      String here = path + "/" + member.getKey();
      if (member.getKey().equals("properties") && !path.endsWith("/if")) {
        for (Map.Entry<String, JsonElement> key : members(member.getValue())) {
          if (!key.getValue().getAsJsonObject().has("description")) {
            found.add(here + "/" + key.getKey());
          }
        }
      }
      collectWithoutDescription(member.getValue(), here, found);
    }
  }

  private static void collectOpenObjects(JsonElement element, String path, List<String> found) {
    if (element.isJsonObject()
        && element.getAsJsonObject().has("properties")
        && !element.getAsJsonObject().has("additionalProperties")
        && !path.endsWith("/if")) {
      found.add(path);
    }
    members(element).forEach(m -> collectOpenObjects(m.getValue(), path + "/" + m.getKey(), found));
  }

  private static List<String> strings(JsonElement element) {
    if (element.isJsonPrimitive()) {
      return List.of(element.getAsString());
    }
    return members(element).stream().flatMap(m -> strings(m.getValue()).stream()).toList();
  }

  private static List<Map.Entry<String, JsonElement>> members(JsonElement element) {
    if (element.isJsonArray()) {
      return element.getAsJsonArray().asList().stream().map(e -> Map.entry("[]", e)).toList();
    }
    return Optional.of(element)
        .filter(JsonElement::isJsonObject)
        .map(object -> List.copyOf(object.getAsJsonObject().entrySet()))
        .orElse(List.of());
  }
}
