package dev.handoff.recipes;

import dev.handoff.testing.OnDemand;
import org.junit.jupiter.api.Test;

/** keepalived's check has started nginx, which therefore runs in keepalived's control group. */
@OnDemand
final class ScriptStartedServerMigrationTest extends KeepalivedMigrationCase {

  @Test
  void theGuideLosesNoRequestAndItsWayBackWorks() throws Exception {
    boot("nginx keepalived", "systemctl disable nginx; cp /etc/hostname /var/www/html/index.html");
    startKeepalived("pidof -q nginx || /usr/sbin/nginx\npidof -q nginx");
    owner().sh("grep keepalived.service /proc/$(cat /run/nginx.pid)/cgroup");

    migrateFailOverAndRollBack();
  }
}
