package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ResourceReport;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Imports a Pacemaker configuration with a password, and runs its agent, {@code heartbeat:mysql},
 * with MariaDB on booted machines. The agent's monitor logs in, so it passes only with the right
 * password. Each test builds on the previous one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO})
class ImportedPasswordTest {

  private static final String GROUP = "data";
  private static final String PASSWORD = "planted-pw-1";
  private static final String ROTATED = "planted-pw-2";

  private static final String PACEMAKER =
      """
      node 1: node-a
      node 2: node-b
      primitive vip IPaddr2 params ip=10.0.1.100 cidr_netmask=24
      primitive db ocf:heartbeat:mysql params test_user=checker test_passwd=%s \\
        op monitor interval=2s timeout=20s OCF_CHECK_LEVEL=10 \\
        op start timeout=60s op stop timeout=60s
      group data vip db
      location home data 50: node-a
      rsc_defaults resource-stickiness=100 migration-threshold=1
      property cluster-name=shop stonith-enabled=false
      """
          .formatted(PASSWORD);

  /** Each node has its own data, and a busy test machine must not look like a dead node. */
  private static final String CHOICES =
      "self-fencing: {do: ignore}\nheartbeat: {interval: 1s, timeout: 15s}";

  private static final String PREPARE =
      """
      systemctl start mariadb
      mariadb -e "CREATE USER checker@localhost IDENTIFIED BY '%s'; GRANT SELECT ON mysql.* TO checker@localhost"
      systemctl mask --now --quiet mariadb.socket mariadb-extra.socket mariadb
      install -d -o mysql /var/log/mysql
      """
          .formatted(PASSWORD);

  private TestBed bed;
  private StoredCluster cluster;
  private VirtualMachine first;
  private VirtualMachine second;
  private String spec;

  /** The secret file's path, as the import has written it. */
  private String file;

  @BeforeAll
  void importsAndEnrolls() throws Exception {
    bed =
        TestBed.boot(List.of(Host.NODE_A, Host.NODE_B_BESIDE_A), "resource-agents mariadb-server");
    bed.api().setDelays(Delays.SHORT);
    first = bed.nodes().getFirst();
    second = bed.peerOf(first);
    bed.deploy(Build.OWN);
    Files.writeString(bed.folder().resolve("crm.txt"), PACEMAKER);
    String remarks = bed.shell("handoff import crm.txt --output=imported.yaml").output();
    String imported = Files.readString(bed.folder().resolve("imported.yaml"));
    assertFalse((remarks + imported).contains(PASSWORD), remarks + imported);
    file = find("test_passwd: \"?(/[^\\s\",}]+)", imported);
    spec =
        imported
            .replaceAll(" *# fill in:.*", "")
            .replace("link: {}", CHOICES)
            .replace("FILL-IN-node-a", "0aaa")
            .replace("FILL-IN-node-b", "0bbb");
    for (VirtualMachine node : bed.nodes()) {
      node.sh(PREPARE);
    }
    bed.enroll("shop", find("(allow: \\{.*\n)", remarks));
    cluster = bed.stored("shop");
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  @Order(1)
  void theFirstStartWaitsForTheFileAndNamesIt() throws Exception {
    assertEquals("700 root", first.sh("stat -c '%a %U' /etc/handoff/secrets").strip());
    first.write(file, PASSWORD + "\n");

    Program.Result applied = apply(spec);

    assertEquals(1, applied.code(), applied.output());
    assertNamesTheMissingFile(applied.output(), file);
    assertNamesTheMissingFile(second.run("handoff-beacon check").output(), file);

    second.write(file, PASSWORD + "\n");
    awaitHealthyOn(first);
  }

  @Test
  @Order(2)
  void aSpecThatNamesAMissingFileStopsNothing() throws Exception {
    String pid = serverPid();
    for (VirtualMachine node : bed.nodes()) {
      node.sh(
          "sed -i 's|parameters: \\[|&\"test_passwd=%s-new\", |' /etc/handoff/beacon.yaml"
              .formatted(file));
      node.sh("systemctl restart handoff-beacon");
    }
    awaitHealthyOn(first);

    Program.Result applied = apply(spec.replace(file, file + "-new"));

    assertEquals(1, applied.code(), applied.output());
    assertNamesTheMissingFile(applied.output(), file + "-new");
    awaitHealthyOn(first);
    assertEquals(pid, serverPid());
  }

  @Test
  @Order(3)
  void aLostFileIsReportedByBothNodesAndStopsNothing() throws Exception {
    String pid = serverPid();
    long epoch = cluster.record().group(GROUP).epoch();

    first.sh("rm " + file);
    second.sh("rm " + file);

    bed.await("the owner's report", () -> reportOf(first).contains(file + " is missing"));
    bed.await("the backup's report", () -> reportOf(second).contains(file + " is missing"));
    bed.lambda().runSchedule();
    assertNamesTheMissingFile(bed.handoff("status").output(), file);

    first.write(file, PASSWORD);
    second.write(file, PASSWORD);
    awaitHealthyOn(first);
    assertEquals(pid, serverPid());
    assertEquals(epoch, cluster.record().group(GROUP).epoch());
    assertFalse(cluster.hasFailures());
  }

  @Test
  @Order(4)
  void theAgentLogsInWithTheFileAsItIsNow() throws Exception {
    first.write(file, ROTATED);

    bed.await("the failure of the login", cluster::hasFailures);
    awaitHealthyOn(second);

    String everything = bed.diagnosis() + bed.api().mails() + cluster.items();
    assertFalse(everything.contains("planted-"), everything);
  }

  private Program.Result apply(String text) throws Exception {
    Files.writeString(bed.folder().resolve("cluster.yaml"), bed.account().withIds(text));
    return bed.handoff("apply cluster.yaml --yes");
  }

  private void awaitHealthyOn(VirtualMachine node) throws Exception {
    bed.await(
        "the database on " + node.name(),
        () -> cluster.isAtRest() && cluster.servesOn(GROUP, node) && cluster.isUp(GROUP, node));
  }

  private String reportOf(VirtualMachine node) {
    return cluster.beat(node).stream()
        .flatMap(beat -> beat.resources().stream())
        .map(ResourceReport::toString)
        .toList()
        .toString();
  }

  private String serverPid() throws Exception {
    return first.sh("cat /run/mysqld/mysqld.pid");
  }

  private static void assertNamesTheMissingFile(String output, String path) {
    assertTrue(output.replaceAll("\\s+", " ").contains(path + " is missing: create it"), output);
  }

  private static String find(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertTrue(found.find(), text);
    return found.group(1);
  }
}
