package dev.handoff.events.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class MonitorTest {

  @Test
  void theTargetOfAUrlHasNoLoginQueryOrSecret() {
    Monitor.Check check = Monitor.Check.Http.ofUrl("http://me:a1@host/health;token=a2?sig=a3");

    assertEquals("http://host/health;token=(hidden)", check.target());
  }
}
