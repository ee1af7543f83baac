package dev.handoff.beacon.loop.beat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.Beat;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The controller reads a beacon's start from the sequence numbers that the beacon chooses. */
class BeaconUptimeTest {

  @Test
  void aHeartbeatShowsHowLongItsBeaconHasRun() {
    Duration start = Duration.ofDays(30);
    Duration now = start.plusSeconds(5);
    long sequence =
        new BeatScheduler(start.toNanos()).recordBeatSent(UrgentContent.EMPTY, now.toNanos());

    Beat beat = Beat.builder("shop", "node-a", "boot").sequence(sequence).uptime(now).build();

    assertEquals(Duration.ofMillis(4_999), beat.beaconUptime());
  }
}
