package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.draft.ImportResult.Imported;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The import adds the settings for a fast failover, and keeps what the user has chosen. */
final class FailoverSpeedTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0.5 | link: {} nodes:
          1 | link: {} nodes:
          2 | link: {timeout: 3s} nodes:
          4 | link: {timeout: 6s} heartbeat: {timeout: 12s} nodes:
          """)
  void aRaisedAdvertIntervalLengthensTheTimeouts(String interval, String keys) {
    Samples.assertSpecContains(importInstance("advert_int " + interval), keys);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          vrrp_down_timer_adverts 6 | '' | link: {timeout: 3s} nodes:
          '' | down_timer_adverts 15 | link: {timeout: 7500ms} heartbeat: {timeout: 15s} nodes:
          vrrp_down_timer_adverts 15 | down_timer_adverts 4;advert_int 2 | link: {timeout: 4s}
          '' | down_timer_adverts 6;advert_int 0.5 | link: {timeout: 1500ms} nodes:
          vrrp_down_timer_adverts 6;vrrp_strict | '' | link: {} nodes:
          vrrp_strict | down_timer_adverts 6;strict_mode off | link: {timeout: 3s} nodes:
          vrrp_down_timer_adverts 6 | down_timer_adverts 101 | link: {timeout: 3s} nodes:
          """)
  void theToleratedPauseFollowsTheNumberOfMissedAdverts(String global, String own, String keys) {
    Imported imported =
        Samples.imported(
            "global_defs {;%s;};vrrp_instance v {;virtual_ipaddress { 10.0.0.5/24 };%s;}"
                .formatted(global, own)
                .replace(';', '\n'));

    Samples.assertSpecContains(imported, keys);
    assertFalse(imported.spec().contains("down_timer_adverts"), imported::spec);
  }

  @ParameterizedTest
  @CsvSource({"down_timer_adverts 1, 1s", "advert_int 0.1, 300ms"})
  void saysThatAShorterTimeThanItsDefaultIsNotKept(String line, String time) {
    assertRemarked(importInstance(line), "carried over differently: v: a failover after " + time);
  }

  @ParameterizedTest
  @CsvSource({"1, 2s", "4, 12s"})
  void saysWhichPauseCausesAFailover(int interval, String pause) {
    assertRemarked(importInstance("advert_int " + interval), "pauses for " + pause);
  }

  @Test
  void namesThePortOfTheLink() {
    assertRemarked(Samples.imported("primitive app systemd:app"), "open UDP port 7447");
  }

  @ParameterizedTest
  @CsvSource({"16, true", "17, false"})
  void theLinkIsWrittenOnlyIfItCanConnectAllNodes(int count, boolean isLinked) {
    String nodes =
        IntStream.range(0, count).mapToObj(i -> "node n" + i + "\n").collect(Collectors.joining());

    Imported imported = Samples.imported(nodes + "primitive app systemd:app");

    assertEquals(isLinked, Samples.spec(imported).beat().link() != null);
  }

  @Test
  void aProxyThatRanOnlyOnTheMasterStaysThereWithMoreTimeToStop() {
    Imported imported =
        importInstance(
            "notify_master \"systemctl start haproxy\"\nnotify_backup \"systemctl stop haproxy\"");

    Samples.assertSpecContains(
        imported, "unit: haproxy start-timeout: 20s stop-timeout: 2s constraints:");
  }

  @Test
  void namesABetterCheckForAKnownUnit() {
    assertRemarked(
        Samples.imported("primitive lb systemd:haproxy op monitor interval=5s"),
        "'monitor: {haproxy: {}, interval: 1s}' and 'stop-timeout: 2s'");
  }

  @Test
  void namesABetterCheckForAKnownProcess() {
    assertRemarked(
        KeepalivedSamples.imported("haproxy-eip"), "'monitor: {haproxy: {}, interval: 1s}'");
  }

  private static Imported importInstance(String lines) {
    return Samples.imported(
        "vrrp_instance v {\nvirtual_ipaddress { 10.0.0.5/24 }\n" + lines + "\n}\n");
  }

  private static void assertRemarked(Imported imported, String part) {
    assertTrue(imported.remarks().toString().contains(part), imported.remarks()::toString);
  }
}
