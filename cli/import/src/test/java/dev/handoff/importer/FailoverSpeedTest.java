package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
