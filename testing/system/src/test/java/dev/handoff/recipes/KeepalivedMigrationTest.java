package dev.handoff.recipes;

import org.junit.jupiter.api.Test;

/** keepalived tracks an HAProxy that systemd runs on both nodes. */
final class KeepalivedMigrationTest extends KeepalivedMigrationCase {

  @Test
  void theGuideLosesNoRequestAndItsWayBackWorks() throws Exception {
    boot("haproxy " + KeepalivedTool.PACKAGES, HAPROXY_ANSWERS);
    startKeepalived("pidof -q haproxy");

    migrateFailOverAndRollBack();
  }
}
