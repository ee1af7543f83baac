package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Role;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a unit of a real systemd is really stopped when the beacon says so. */
class UnitStopTest extends SingleNodeCase {

  @BeforeAll
  void boots() throws Exception {
    install("");
    // Like Debian's redis-server, the unit has an alias only while it is enabled.
    defineUnit(
        "server.service",
        """
        [Service]
        ExecStartPre=sh -c 'echo >>/run/starts; while [ -e /run/recovering ]; do sleep 0.1; done'
        ExecStart=sleep infinity
        [Install]
        Alias=cache.service
        WantedBy=multi-user.target
        """);
    defineUnit("server.socket", "[Socket]\nListenDatagram=/run/server.socket\n");
    // Like Debian's postgresql, the unit has its processes in a member.
    defineUnit(
        "db.service",
        """
        [Unit]
        Wants=member.service
        [Service]
        Type=oneshot
        ExecStart=true
        RemainAfterExit=yes
        """);
    defineUnit(
        "member.service", "[Unit]\nPartOf=db.service\n[Service]\nExecStart=sleep infinity\n");
    // Like wg-quick@, this member leaves no process behind.
    defineUnit("vpn.target", "[Unit]\nWants=tunnel.service\n");
    defineUnit(
        "tunnel.service",
        "[Unit]\nPartOf=vpn.target\n[Service]\nType=oneshot\nExecStart=true\nRemainAfterExit=yes\n");
    defineUnit("left.target", "[Unit]\nWants=shared.service\n");
    defineUnit("right.target", "[Unit]\nWants=shared.service\n");
    defineUnit(
        "shared.service",
        "[Unit]\nPartOf=left.target right.target\n[Service]\nExecStart=sleep infinity\n");
  }

  @BeforeEach
  void enablesTheServer() throws Exception {
    node.sh(": >/run/starts; systemctl -q enable server");
  }

  @AfterEach
  void repairsTheMachine() throws Exception {
    node.sh("chown root /; mount -o remount,size=1G /run; systemctl stop server.socket");
    node.sh("systemctl stop member.socket || :; rm -f /etc/systemd/system/member.socket");
    node.sh(
        "systemctl stop handoff-beacon; systemctl stop server member shared; rm -f /run/handoff/no-start/*");
  }

  private void defineUnit(String name, String text) throws Exception {
    node.write("/etc/systemd/system/" + name, text);
    node.sh("systemctl daemon-reload");
  }

  @Test
  void aBackupSkipsTheStartOfAMember() throws Exception {
    becomeBackup(unit("db"));
    awaitDropIn("member");

    node.sh("systemctl restart db; systemctl start member");

    assertEquals("0", node.show("member", "ExecMainPID"));
  }

  @Test
  void aMemberOfTwoExclusiveUnitsStartsWithEitherOfThem() throws Exception {
    becomeBackup(unit("right.target"), unit("left.target"));
    awaitDropIn("shared");
    node.sh("systemctl start shared");
    assertFalse(node.isPopulated("shared.service"));

    node.sh("rm /run/handoff/no-start/right.target; systemctl start shared");

    assertTrue(Integer.parseInt(node.show("shared", "ExecMainPID")) > 0);
  }

  @Test
  void theSocketOfAMemberListensAgainOnTheNewOwner() throws Exception {
    defineUnit("member.socket", "[Socket]\nListenDatagram=/run/member.socket\n");
    node.sh("systemctl start member.socket");
    becomeBackup(unit("db"));
    awaitDropIn("member");
    node.sh("logger --socket /run/member.socket request");
    node.await("its failure", () -> node.show("member.socket", "ActiveState").equals("failed"));

    order(Role.ACTIVE);
    await(Progress.ACTIVE);

    assertEquals("active", node.show("member.socket", "ActiveState"));
  }

  @Test
  void aMemberThatStartsOnABackupAllTheSameIsStopped() throws Exception {
    becomeBackup(unit("db"));
    overrideTheBlock("member.service");

    node.sh("systemctl restart db");

    awaitDetail("was started outside the cluster");
    await(Progress.BACKUP);
    assertFalse(node.isPopulated("member.service"));
  }

  @Test
  void aMemberThatTheSpecRunsEverywhereIsLeftRunningOnABackup() throws Exception {
    becomeBackup(Plans.everywhere(unit("member")), unit("db"));
    node.await("the member", () -> node.isPopulated("member.service"));
    String pid = node.show("member", "MainPID");

    node.sh("systemctl restart handoff-beacon");
    await(Progress.BACKUP);

    assertEquals(pid, node.show("member", "MainPID"));
  }

  @Test
  void aMemberWithoutProcessesIsStoppedOnABackup() throws Exception {
    becomeBackup(unit("vpn.target"));
    overrideTheBlock("tunnel.service");

    node.sh("systemctl restart vpn.target");

    awaitDetail("was started outside the cluster");
    await(Progress.BACKUP);
    assertEquals("inactive", node.show("tunnel", "ActiveState"));
  }

  @Test
  void aMemberThatIsAlsoPartOfARunningServiceIsLeftRunning() throws Exception {
    becomeBackup(Plans.everywhere(unit("left.target")), unit("right.target"));
    node.await("the member", () -> node.isPopulated("shared.service"));

    node.sh("systemctl restart handoff-beacon");
    await(Progress.BACKUP);

    assertTrue(node.isPopulated("shared.service"));
  }

  @Test
  void aStartFollowsAnAliasThatNowNamesAnotherUnit() throws Exception {
    defineUnit("blue.service", "[Service]\nExecStart=sleep infinity\n");
    defineUnit("green.service", "[Service]\nExecStart=sleep infinity\n");
    node.sh("ln -s blue.service /etc/systemd/system/site.service; systemctl daemon-reload");
    serve(unit("site"));

    node.sh(
        """
        cd /etc/systemd/system; rm blue.service; ln -sf green.service site.service
        systemctl daemon-reload; systemctl kill blue
        """);

    node.await("the new unit", () -> node.isPopulated("green.service"));
  }

  @Test
  void aUnitIsStoppedAlthoughItsAliasIsGoneAndTheBeaconHasRestarted() throws Exception {
    serve(unit("cache"));
    node.sh("systemctl -q disable server; systemctl restart handoff-beacon");
    await(Progress.ACTIVE);

    order(Role.BACKUP);
    await(Progress.BACKUP);

    assertFalse(node.isPopulated("server.service"));
  }

  @Test
  void aUnitWhoseAliasIsGoneStaysBlockedOnABackup() throws Exception {
    becomeBackup(unit("cache"));

    node.sh("systemctl -q disable server; systemctl start server");

    assertEquals(0, starts());
  }

  @Test
  void aBackupTakesOverAlthoughTheAliasIsGone() throws Exception {
    becomeBackup(unit("cache"));
    node.sh("systemctl -q disable server");

    order(Role.ACTIVE);
    await(Progress.ACTIVE);

    assertTrue(node.isPopulated("server.service"));
  }

  @Test
  void theKillTimerFindsAUnitWhoseAliasIsGone() throws Exception {
    var fencing = new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP);
    var beat = BeatSpec.withoutLink(Duration.ofSeconds(1), Duration.ofSeconds(20));
    cloud.plan(Plans.of("1", beat, fencing, List.of(Plans.group("front", 100, unit("cache")))));
    join(Role.ACTIVE);
    await(Progress.ACTIVE);

    node.sh("systemctl -q disable server; chmod -x /usr/bin/handoff-beacon");
    try {
      node.sh("kill -9 " + node.show(BEACON, "MainPID"));
      node.await("the kill", () -> !node.isPopulated("server.service"));
    } finally {
      node.sh("chmod +x /usr/bin/handoff-beacon");
    }
  }

  @Test
  void theCheckNamesTheUnitBehindAnAliasAndDoesNotAdviseDisablingIt() throws Exception {
    serve(unit("cache"));

    assertCheckPrints("name server.service in the spec");
    assertFalse(node.sh("handoff-beacon check || :").contains("systemctl disable"));
  }

  /** The server never reads its socket, so systemd starts it again whenever it may. */
  @Test
  void aSocketDoesNotStartTheUnitAgainWhileTheBeaconShutsDown() throws Exception {
    node.sh("systemctl start server.socket");
    serve(unit("server"));
    node.sh("logger --socket /run/server.socket request");

    node.sh("systemctl stop handoff-beacon");

    assertEquals(1, starts());
  }

  /** systemd 252 and 257 refuse to reload while less than 16 MB of /run are free. */
  @Test
  void aUnitIsStoppedAlthoughRunIsNearlyFull() throws Exception {
    serve(unit("server"));
    node.sh("mount -o remount,size=$(($(df --output=used -k /run | tail -n 1) + 12000))k /run");

    node.sh("systemctl stop handoff-beacon");

    assertFalse(node.isPopulated("server.service"));
    assertTrue(
        node.sh("journalctl -u handoff-beacon -n 20")
            .contains("systemctl daemon-reload exited with 1"));
  }

  /** tar does this if root unpacks another user's archive there. */
  @Test
  void aUnitIsRestartedAlthoughTheRootDirectoryBelongsToAnotherUser() throws Exception {
    serve(unit("server"));
    node.sh("chown nobody /");

    crash("server");

    assertEquals(2, starts());
  }

  /** A re-execution ends a waiting {@code systemctl start} with exit code 1. */
  @Test
  void aStartOutlastsAnUpgradeOfSystemd() throws Exception {
    node.sh("touch /run/recovering");
    begin(Role.ACTIVE, unit("server"));
    node.await("the start", () -> starts() == 1);

    node.sh("systemctl daemon-reexec");
    await(Progress.STARTING);
    node.sh("rm /run/recovering");

    await(Progress.ACTIVE);
    assertEquals(0, failures());
  }

  private void awaitDropIn(String unit) throws Exception {
    node.await("the drop-in", () -> !node.show(unit, "DropInPaths").isEmpty());
  }

  private int starts() throws Exception {
    return Integer.parseInt(node.sh("wc -l </run/starts"));
  }
}
