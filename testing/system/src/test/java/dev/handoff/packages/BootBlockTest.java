package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.Stamp;
import dev.handoff.testbed.Built;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Boots a backup that has a separate {@code /var}, and whose boot wants a disk, its file system
 * check, and a database's member.
 */
class BootBlockTest extends SingleNodeCase {

  private static final String COPY = "/etc/handoff/exclusive-units";
  private static final String EVERYTHING = "check early member mounted";

  @BeforeAll
  void boots() throws Exception {
    install("");
    // The machine has no block devices, so the check only leaves a trace, and the disk is a tmpfs.
    defineTrace("systemd-fsck@.service", "check", "[Unit]\nDefaultDependencies=no\n");
    node.write(
        "/etc/systemd/system/srv.mount.d/check.conf",
        "[Unit]\nRequires=systemd-fsck@dev-a\\x2db.service\nAfter=systemd-fsck@dev-a\\x2db.service\n");
    defineTrace(
        "early.service",
        "early",
        "[Unit]\nDefaultDependencies=no\nBefore=local-fs-pre.target\n[Install]\nWantedBy=sysinit.target\n");
    defineTrace("member.service", "member", "[Unit]\nPartOf=db.target\nRequiresMountsFor=/srv\n");
    node.write(
        "/etc/systemd/system/db.target",
        "[Unit]\nWants=member.service\n[Install]\nWantedBy=multi-user.target\n");
    node.sh(
        """
        cp -a /var /var-disk
        mount --bind /var-disk /var
        printf '/var-disk /var none bind\\ntmpfs /srv tmpfs defaults\\n' >/etc/fstab
        systemctl -q enable early db.target
        """);
  }

  private void defineTrace(String unit, String trace, String lines) throws Exception {
    node.write(
        "/etc/systemd/system/" + unit,
        "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=touch /run/trace-%s\n%s"
            .formatted(trace, lines));
  }

  @AfterEach
  void stopsTheUnits() throws Exception {
    node.sh(
        """
        systemctl stop handoff-beacon
        systemctl stop db.target member early srv.mount 'systemd-fsck@*'
        rm -f /run/trace-* %s
        """
            .formatted(COPY));
  }

  @Test
  void aBootStartsNothingUntilTheNodeBecomesTheOwner() throws Exception {
    becomeProtectedBackup();

    reboot();
    await(Progress.BACKUP);
    assertEquals("", traces());

    order(Role.ACTIVE);
    await(Progress.ACTIVE);
    assertEquals(EVERYTHING, traces());
  }

  @Test
  void theBlockOutlastsAReloadWhileTheBeaconCannotRun() throws Exception {
    becomeProtectedBackup();
    node.sh("echo mistake >>" + LiveBeacon.CONFIG);

    reboot();
    node.sh("systemctl daemon-reload; systemctl restart db.target early srv.mount");

    assertEquals("", traces());
  }

  /** 0.1.0 has listed only the units of the spec, and only in the state directory. */
  @Test
  void theListOfTheFirstReleaseBlocksABootRightAfterTheUpgrade() throws Exception {
    node.sh(
        """
        rm -f %s
        for unit in member.service srv.mount; do
          echo $unit /run/handoff/no-start/$unit
        done >/var/lib/handoff/exclusive-units
        """
            .formatted(LiveBeacon.CONFIG));

    node.install(Built.only("deb"));
    rebootWithoutABeacon();

    assertEquals("check early", traces());
  }

  @Test
  void aDestroyedClusterBlocksNothing() throws Exception {
    becomeProtectedBackup();
    cloud.order(Orders.forDestroyedCluster("web", new Stamp("", 100)));
    node.await("the empty list", () -> node.sh("cat " + COPY).isEmpty());
    node.sh("systemctl restart db.target early");
    assertEquals(EVERYTHING, traces());
    node.sh("echo mistake >>" + LiveBeacon.CONFIG);

    reboot();

    assertEquals(EVERYTHING, traces());
  }

  @Test
  void aDisabledBeaconBlocksNothing() throws Exception {
    becomeProtectedBackup();
    node.sh("systemctl -q disable " + BEACON);
    try {
      reboot();

      assertEquals(EVERYTHING, traces());
    } finally {
      node.sh("systemctl -q enable " + BEACON);
    }
  }

  @Test
  void theRemovalOfThePackageEndsTheBlock() throws Exception {
    becomeProtectedBackup();
    node.sh("echo mistake >>" + LiveBeacon.CONFIG);
    reboot();
    try {
      node.sh("dpkg -r handoff-beacon; systemctl restart db.target early");

      assertEquals(EVERYTHING, traces());
      assertFalse(node.sh("ls /etc/handoff").contains("exclusive-units"));
    } finally {
      node.sh("rm " + LiveBeacon.CONFIG);
      node.install(Built.only("deb"));
    }
  }

  @Test
  void aBackupReportsALineOfFstabThatMountsTheDiskAtBoot() throws Exception {
    becomeProtectedBackup();

    awaitDetail("give the line for /srv the option noauto");
    assertCheckPrints("give the line for /srv the option noauto");
    assertNull(cloud.beats().getLast().resources().getFirst().obstacle());
  }

  private void becomeProtectedBackup() throws Exception {
    node.sh("systemctl daemon-reload");
    becomeBackup(unit("srv.mount"), unit("early"), unit("db.target"));
    node.await("the list", () -> node.run("grep member " + COPY).code() == 0);
  }

  private void rebootWithoutABeacon() throws Exception {
    node.goDownForReboot();
    node.boot();
  }

  /** Returns the units that have run in this boot, and whether the disk is mounted now. */
  private String traces() throws Exception {
    return node.sh(
        "echo $(ls /run | sed -n 's/^trace-//p') $(! mountpoint -q /srv || echo mounted)");
  }
}
