package dev.handoff.beacon.host.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReasonTest {

  @Test
  void prefersTheExitReasonHoweverFarUpItIs() {
    assertEquals(
        "no daemon", Reason.fromCommandOutput("ocf-exit-reason:no daemon\nERROR: a\nb\nc\nd"));
  }

  @Test
  void takesTheLastErrorOfAnAgent() {
    assertEquals(
        "port taken", Reason.fromCommandOutput("ERROR: a\nMay 1 ERROR: port taken\nINFO: done"));
  }

  @Test
  void takesTheFirstErrorOfAServer() {
    assertEquals("disk full", Reason.fromServerLog("0 [ERROR] disk full\n0 [ERROR] Aborting"));
  }

  @Test
  void dropsOlderLinesThatWouldPushOutTheNewest() {
    assertEquals("b | c", Reason.fromCommandOutput("a".repeat(200) + "\nb\nc"));
  }
}
