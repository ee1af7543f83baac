package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The keys {@code fall}, {@code retry-interval} and {@code backup-check}. */
class FailureSettingsTest {

  @Test
  void aRequestIsRepeatedTwiceByDefault() {
    assertEquals(
        new Monitor.Retry(3, Duration.ofSeconds(1)),
        service("monitor: {tcp: 80, interval: 1s}").monitors().getFirst().retry());
  }

  @Test
  void retryIntervalDefaultsToTwoSeconds() {
    assertEquals(
        new Monitor.Retry(3, Duration.ofSeconds(2)),
        service("monitor: {interval: 5s, fall: 3}").monitors().getFirst().retry());
  }

  @Test
  void retryIntervalIsRead() {
    assertEquals(
        new Monitor.Retry(2, Duration.ofSeconds(1)),
        service("monitor: {fall: 2, retry-interval: 1s}").monitors().getFirst().retry());
  }

  @Test
  void fallOfZeroIsRefused() {
    assertInstanceOf(SpecResult.Invalid.class, read("monitor: {fall: 0}"));
  }

  @Test
  void backupCheckIsRead() {
    assertEquals(List.of("nginx", "-t"), service("backup-check: [nginx, -t]").backupCheck());
  }

  @Test
  void anEmptyEndpointIsRefusedWithOneMessage() {
    for (String value : List.of("''", "null")) {
      var result =
          assertInstanceOf(SpecResult.Invalid.class, read("monitor: {tcp: " + value + "}"));
      assertEquals(1, result.problems().size(), result::toString);
    }
  }

  private static Service service(String keys) {
    return assertInstanceOf(SpecResult.Valid.class, read(keys))
        .spec()
        .groups()
        .getFirst()
        .services()
        .getFirst();
  }

  private static SpecResult read(String keys) {
    return SpecReader.read(
        "spec",
        """
        cluster: c
        nodes: {a: {}, b: {}}
        groups: {web: {resources: {nginx: {type: systemd, unit: nginx, %s}}}}
        """
            .formatted(keys));
  }

  @Test
  void aListOfTargetsIsOneCheck() {
    for (String keys :
        List.of(
            "monitor: {tcp: ['example.com:443', 80]}",
            "monitor: {http: ['http://a/', 'https://b/']}")) {
      assertInstanceOf(Monitor.Check.AnyOf.class, service(keys).monitors().getFirst().check());
    }
  }

  @Test
  void wrongListsOfTargetsAreRefused() {
    for (String check :
        List.of(
            "tcp: []", "tcp: [1, 2, 3, 4, 5, 6]", "tcp: [80, host]", "http: ['http://a/', b]")) {
      assertEquals(
          1,
          assertInstanceOf(SpecResult.Invalid.class, read("monitor: {" + check + "}"), check)
              .problems()
              .size(),
          check);
    }
  }

  @Test
  void anOutsideCheckIsRead() {
    for (String check :
        List.of(
            "{tcp: 443}",
            "{http: {url: 'https://shop/', body: ok}, on-fail: move, interval: 3s}")) {
      ClusterSpec spec =
          assertInstanceOf(SpecResult.Valid.class, outside("link: {}", check)).spec();

      assertNotNull(spec.groups().getFirst().outside());
    }
  }

  @Test
  void anOutsideCheckNeedsAnAddressToAsk() {
    String problem = outside("", "{tcp: 443}").toString();

    assertTrue(problem.contains("the outside-check of group 'web' has no address to ask"), problem);
  }

  @Test
  void wrongOutsideChecksAreRefused() {
    for (String check :
        List.of(
            "{}",
            "{tcp: 0}",
            "{tcp: 80, http: 'http://a/'}",
            "{http: ['http://a/', 'http://b/']}",
            "{http: a}")) {
      assertInstanceOf(SpecResult.Invalid.class, outside("link: {}", check), check);
    }
  }

  private static SpecResult outside(String link, String check) {
    return SpecReader.read(
        "spec",
        """
        cluster: c
        %s
        nodes: {a: {}, b: {}}
        groups: {web: {outside-check: %s, resources: {nginx: {type: systemd, unit: nginx}}}}
        """
            .formatted(link, check));
  }
}
