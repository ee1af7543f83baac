package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.ImportResult.Imported;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The import never chooses the dangerous side for data. */
final class ProtectionTest {
  private static final String PAIR =
      """
      node a
      node b
      primitive ip IPaddr2 params ip=10.0.0.50 cidr_netmask=24
      primitive app systemd:app op monitor interval=10s
      group web ip app
      """;
  private static final String UNFENCED = PAIR + "property stonith-enabled=false\n";
  private static final String UNPROTECTED = "\nself-fencing: {do: ignore}\n";

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          primitive x Filesystem params device=/dev/xvdf | x is storage
          primitive x LVM-activate params vgname=data    | x is storage
          primitive x systemd:srv-data.mount             | x is storage
          primitive x ocf:linbit:drbd; ms data x         | x is storage
          primitive x Filesystem; clone data x           | x is storage
          primitive x pgsql                              | x is a database
          primitive x oracle                             | x is a database
          primitive x systemd:postgresql@15-main         | x is a database
          primitive x systemd:redis-server.service       | x is a database
          primitive x lsb:mysqld                         | x is a database
          property have-watchdog=true                    | the cluster has a watchdog
          property stonith-watchdog-timeout=10s          | the cluster has a watchdog
          property fencing-watchdog-timeout=-1           | the cluster has a watchdog
          property stonith-enabled=true                  | the cluster has stonith-enabled=true without a device
          node c                                         | the cluster's 3 nodes rely on a quorum
          node c; property no-quorum-policy=freeze       | the cluster's 3 nodes rely on a quorum
          primitive f stonith:fence_aws; primitive x ZFS | x is storage
          """)
  void leavesTheChoiceOpenWhereASecondCopyMayDoHarm(String statements, String reason) {
    assertChoiceIsOpen(Samples.imported(UNFENCED + statements.replace("; ", "\n")), reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "property have-watchdog=false",
        "node c\nproperty no-quorum-policy=ignore",
        "primitive x systemd:mariadb\nclone all x",
        "primitive x systemd:postgresql-exporter",
        "primitive x systemd:cron op stop interval=0 on-fail=block"
      })
  void otherwiseKeepsServicesRunningAndSaysWhatChanges(String statements) {
    Imported imported = Samples.imported(UNFENCED + statements);

    assertTrue(imported.complete(), imported.remarks()::toString);
    assertTrue(imported.spec().contains(UNPROTECTED), imported.spec());
    assertEquals(1, remarksWith(imported, "differently: a failed stop no longer blocks").size());
  }

  @Test
  void theSampleOfTheReadmeIsComplete() throws IOException {
    assertTrue(
        Samples.imported(Files.readString(Path.of("../../docs/samples/crm.txt"))).complete());
  }

  @Test
  void aFenceDeviceProtectsEverything() {
    Imported imported =
        Samples.imported(
            PAIR
                + """
                node c
                primitive disk Filesystem
                primitive db pgsql
                primitive power stonith:fence_aws
                property have-watchdog=true
                """);

    assertTrue(imported.complete(), imported.remarks()::toString);
    assertEquals(Fencing.STOP, Samples.spec(imported).fence());
    assertFalse(imported.spec().contains(UNPROTECTED), imported.spec());
    assertEquals(List.of(), remarksWith(imported, "a failed stop"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          op stop interval=0 on-fail=block                            | 1
          op stop interval=0; op_defaults on-fail=block               | 1
          ; op_defaults on-fail=block                                 | 1
          op stop interval=0 on-fail=fence                            | 0
          op stop interval=0 on-fail=fence; op_defaults on-fail=block | 0
          """)
  void withFencingOnlyAStopThatBlockedChanges(String statements, int remarks) {
    Imported imported =
        Samples.imported(
            PAIR
                + "primitive power stonith:fence_aws\nprimitive db pgsql "
                + statements.replace("; ", "\n"));

    assertTrue(imported.complete(), imported.remarks()::toString);
    assertEquals(
        remarks,
        remarksWith(imported, "differently: db: stop on-fail=block: the controller powers off")
            .size(),
        imported.remarks()::toString);
  }

  @Test
  void withoutFencingAStopThatFencesIsMarked() {
    Imported imported =
        Samples.imported(UNFENCED + "primitive x systemd:cron op stop interval=0 on-fail=fence");

    assertEquals(1, remarksWith(imported, "not carried over: x: stop: on-fail=fence").size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          systemctl start mariadb          | mariadb is a database
          systemctl start srv-data.mount   | srv-data.mount is storage
          mount /dev/xvdf /srv/data        | what 'mount' controls is storage
          drbdadm primary data             | what 'drbdadm' controls is storage
          """)
  void leavesTheChoiceOpenIfANotifyScriptTakesOverData(String command, String reason)
      throws IOException {
    assertChoiceIsOpen(importKeepalived(command), reason);
  }

  @Test
  void keepsTheServicesOfOtherNotifyScriptsRunning() throws IOException {
    Samples.assertSpecContains(importKeepalived("true"), "unit: app");
    assertTrue(importKeepalived("true").spec().contains(UNPROTECTED));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "primitive db systemd:db op monitor interval=10s on-fail=fence",
        "primitive db systemd:db meta migration-threshold=5 op monitor interval=10s on-fail=fence"
      })
  void aServiceWhoseFailureFencesMovesAtItsFirstFailure(String primitive) {
    Imported imported = Samples.imported(PAIR.replace("ip app", "ip app db") + primitive);

    GroupSpec web = Samples.spec(imported).groups().getFirst();
    assertEquals(Score.of(1), web.options("db").meta().migrationThreshold());
    assertEquals(Score.INFINITY, web.options("app").meta().migrationThreshold());
  }

  private Imported importKeepalived(String commandOfMaster) throws IOException {
    Files.writeString(folder.resolve("up.sh"), commandOfMaster + "\nsystemctl start app\n");
    Files.writeString(folder.resolve("down.sh"), "systemctl stop app mariadb srv-data.mount\n");
    Path file =
        Files.writeString(
            folder.resolve("k.conf"),
            """
            vrrp_instance v {
              virtual_ipaddress { 10.0.0.5/24 }
              notify_master /etc/keepalived/up.sh
              notify_backup /etc/keepalived/down.sh
            }
            """);
    return assertInstanceOf(Imported.class, new Importer(file.toString(), "spec", null).read(file));
  }

  @Test
  void aCloneThatWouldKeepAStoppedClusterServingIsMarked() {
    Imported imported =
        Samples.imported(
            """
            node n1
            node n2
            primitive ip ocf:heartbeat:awseip params elastic_ip=203.0.113.10 allocation_id=eipalloc-1
            primitive proxy systemd:haproxy
            clone proxies proxy
            colocation together inf: ip proxies
            property stonith-enabled=false stop-all-resources=true
            """);

    assertFalse(imported.complete());
    Samples.assertSpecContains(
        imported, "# fill in: 'proxy' runs everywhere, so it would keep serving");
    assertEquals(1, remarksWith(imported, "to review: 'proxy' runs everywhere").size());
  }

  private static void assertChoiceIsOpen(Imported imported, String reason) {
    String explanation = "choose a protection, because " + reason + ":";
    assertFalse(imported.complete());
    assertEquals(1, Samples.openChoices(imported).size(), imported.spec());
    assertEquals(
        1, remarksWith(imported, "to review: " + explanation).size(), imported.remarks()::toString);
    assertTrue(imported.spec().contains("\n# fill in: " + explanation), imported.spec());
  }

  private static List<String> remarksWith(Imported imported, String text) {
    return imported.remarks().stream().filter(remark -> remark.contains(text)).toList();
  }
}
