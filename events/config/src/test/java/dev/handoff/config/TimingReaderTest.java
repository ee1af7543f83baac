package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.events.spec.ClusterSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The times that are computed for self-fencing. */
class TimingReaderTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {do: stop}              |                           | 20s | 4  | 27
          {do: reboot}            |                           | 90s | 4  | 104
          {do: stop}              |                           | 3s  | 4  | 8
          {do: stop}              |                           | 6s  | 4  | 11
          {do: stop, after: 6s}   |                           | 1s  | 6  | 8
          {do: stop, after: 7s}   |                           | 1s  | 7  | 10
          {do: stop}              | heartbeat: {interval: 5s} | 20s | 10 | 33
          {do: stop}              | link: {timeout: 3s}       | 20s | 6  | 29
          {do: stop}              | heartbeat: {timeout: 10m} | 5m  | 4  | 600
          {do: ignore}            | heartbeat: {interval: 3s} | 90s | 4  | 8
          """)
  void computesWhatIsOmitted(String rule, String more, String stop, int after, int timeout) {
    SpecResult result = read(rule, more == null ? "" : more, stop);

    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, result, result::toString).spec();
    assertEquals(after * 1000L, spec.selfFencing().after().toMillis());
    assertEquals(timeout * 1000L, spec.beat().timeout().toMillis());
  }

  @Test
  void refusesToComputeATimeoutAboveTwoMinutes() {
    assertEquals(
        "f:3:15: with self-fencing, a failover from a dead owner would wait 137s, because a node"
            + " waits 4s and then needs the stop-timeouts of group 'g' ('db' 2m); a timeout above 2m"
            + " is not computed: shorten these times, use fencing instead, or accept the wait with"
            + " 'timeout: 137s' under 'heartbeat'",
        read("{do: stop}", "", "2m").toString());
  }

  private static SpecResult read(String selfFencing, String more, String stopTimeout) {
    return SpecReader.read(
        "f",
        """
        cluster: c
        nodes: {a: , b: }
        self-fencing: %s
        groups: {g: {resources: {db: {type: systemd, unit: db, stop-timeout: %s}}}}
        %s
        """
            .formatted(selfFencing, stopTimeout, more));
  }
}
