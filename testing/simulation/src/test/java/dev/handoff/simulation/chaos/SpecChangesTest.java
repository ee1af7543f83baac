package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.change.SpecChanges;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the preview and the journal describe the differences between two specs. */
final class SpecChangesTest {
  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {}, b: {}}
      groups: {web: {%s resources: {app: {type: process, %s}}}}
      """;

  /** Matches a stored number, flag, duration or text, with its key. */
  private static final Pattern STORED_VALUE =
      Pattern.compile("\"(\\w+)\":\\[?(\\d+|true|false|\"[^\"\\\\]*\")");

  /** The samples set every key, so this fails for a new key that the preview does not know. */
  @ParameterizedTest
  @ValueSource(strings = {"keys-set.yaml", "keys-set-oracle.yaml"})
  void namesAChangeOfAnyStoredValue(String sample) throws Exception {
    ClusterSpec spec = read(Files.readString(Path.of("src/test/resources/spec-samples", sample)));
    String json = Json.write(spec);
    List<String> unnamed = new ArrayList<>();
    int compared = 0;

    for (MatchResult value : STORED_VALUE.matcher(json).results().toList()) {
      String changed =
          json.substring(0, value.start(2)) + other(value.group(2)) + json.substring(value.end(2));
      try {
        String line =
            SpecChanges.between(spec, Json.read(changed, ClusterSpec.class)).details().getFirst();
        compared++;
        if (!line.matches(".*( -> .*| added| removed)")) {
          unnamed.add(value.group(1));
        }
      } catch (MalformedMessageException _) {
        // The value is the name of a type or of a choice, and the edit has made it unknown.
      }
    }

    // The name identifies the cluster, and a resource has the priority of its group.
    assertEquals(
        List.of(), unnamed.stream().filter(key -> !key.matches("cluster|priority")).toList());
    assertTrue(compared > 20, "only " + compared + " values were compared");
  }

  private static String other(String value) {
    if (value.matches("true|false")) {
      return String.valueOf(!Boolean.parseBoolean(value));
    }
    if (value.matches("\\d+")) {
      return String.valueOf(Math.abs(Long.parseLong(value) - 1));
    }
    return value.startsWith("\"PT") ? "\"PT77S\"" : "\"x" + value.substring(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LOG_LEVEL   | debug                          | debug
          DEVICE      | /dev/xvdf                      | /dev/xvdf
          BACKEND     | http://db:8080/health          | http://db:8080/health
          LISTEN      | 2001:db8::1                    | 2001:db8::1
          DB_PASSWORD | hunter2                        | (hidden)
          apiKey      | /Zx9                           | (hidden)
          DB          | postgres://app:hunter2@db/shop | (hidden)
          HOOK        | https://example.com/?t=hunter2 | (hidden)
          LOGIN       | app:hunter2                    | (hidden)
          OPTIONS     | -phunter2                      | (hidden)
          DSN         | host=db password=hunter2       | (hidden)
          SIGNER      | 4f9c2b7e1d8a6c3f5e0b9d7a       | (hidden)
          """)
  void showsAValueOnlyIfItIsNoSecret(String name, String value, String shown) {
    SpecChanges changes =
        between(
            "command: [/bin/app]",
            "command: [/bin/app], environment: {%s: '%s'}".formatted(name, value));

    String key = "groups.web.resources.app.environment." + name;
    assertEquals(List.of(key + ": none -> " + shown), changes.details());
    assertEquals(List.of(key + " changed"), changes.summary());
  }

  @Test
  void showsNoArgumentOfACommandAndNoPayloadOrQueryOfACheck() {
    String service =
        """
        command: [/bin/app, %1$s], backup-check: [/bin/test, %1$s], monitor: [
          {command: [/bin/check, %1$s]},
          {http: "http://127.0.0.1/?t=%1$s"},
          {udp: {server: "127.0.0.1:161", send: %1$s}}]
        """;

    assertEquals(
        List.of(
            "command: [/bin/app, (hidden)] -> [/bin/app, (hidden)]",
            "monitor.command: [/bin/check, (hidden)] -> [/bin/check, (hidden)]",
            "monitor#2.http.url: (hidden) -> (hidden)",
            "monitor#3.udp.send: (hidden) -> (hidden)",
            "backup-check: [/bin/test, (hidden)] -> [/bin/test, (hidden)]"),
        between(service.formatted("abcd"), service.formatted("ef01")).details().stream()
            .map(line -> line.replace("groups.web.resources.app.", ""))
            .toList());
  }

  @Test
  void masksARecognisedSecretInAnyOtherValue() {
    String service = "command: [/bin/app], monitor: {http: {url: 'http://db/', body: 'token=%s'}}";

    assertEquals(
        List.of("groups.web.resources.app.monitor.http.body: token=(hidden) -> token=(hidden)"),
        between(service.formatted("abcd"), service.formatted("ef01")).details());
  }

  @Test
  void namesAnOptionOfAGroupOnlyOnce() {
    String service = "command: [/bin/app]";

    SpecChanges changes =
        SpecChanges.between(
            read(SPEC.formatted("", service)), read(SPEC.formatted("managed: false,", service)));

    assertEquals(List.of("groups.web.managed: true -> false"), changes.details());
  }

  @Test
  void showsANewOrder() {
    String spec = SPEC.formatted("", "command: [/bin/app]");

    SpecChanges changes =
        SpecChanges.between(read(spec), read(spec.replace("a: {}, b: {}", "b: {}, a: {}")));

    assertEquals(List.of("order of nodes: [a, b] -> [b, a]"), changes.details());
  }

  @Test
  void shortensOnlyTheSummaryOfALargeEdit() {
    String variables =
        IntStream.range(0, 32).mapToObj(i -> "V" + i + ": x").collect(Collectors.joining(", "));

    SpecChanges changes =
        between("command: [/bin/app]", "command: [/bin/app], environment: {" + variables + "}");

    assertEquals(32, changes.details().size());
    assertEquals("2 more", changes.summary().getLast());
  }

  private static SpecChanges between(String oldService, String newService) {
    return SpecChanges.between(
        read(SPEC.formatted("", oldService)), read(SPEC.formatted("", newService)));
  }

  private static ClusterSpec read(String yaml) {
    SpecResult read = SpecReader.read("spec", yaml);
    return assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
  }
}
