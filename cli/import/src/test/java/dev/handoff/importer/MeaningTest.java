package dev.handoff.importer;

import static dev.handoff.importer.Samples.assertSpecContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.draft.ImportResult.Imported;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import keeps what a configuration means, or says that it does not. */
final class MeaningTest {
  private static final String TRACK = "track_script { c }";
  private static final String ROUTE =
      "aws ec2 replace-route --route-table-id rtb-1 --destination-cidr-block 10.9.0.0/16 ";
  private static final String VIP = "node a\nnode b\nprimitive vip IPaddr2 params ip=10.0.0.5 ";

  @TempDir Path folder = Path.of("");

  /** Imports nodes lb1 and lb2. In each text, NODE stands for the node's number. */
  private Imported read(String top, String instance, String script, Path... more)
      throws IOException {
    String conf =
        """
        global_defs { router_id lbNODE }
        %s
        vrrp_instance v {
          priority 10NODE
          virtual_ipaddress { 10.0.0.5/24 }
          notify /etc/n.sh
          %s
        }
        """
            .formatted(top, instance);
    for (String node : new String[] {"1", "2"}) {
      write("lb" + node + "/k.conf", conf.replace("NODE", node));
      write("lb" + node + "/n.sh", script.replace("NODE", node));
    }
    Path[] others =
        Stream.concat(Stream.of(folder.resolve("lb2/k.conf")), Stream.of(more))
            .toArray(Path[]::new);
    Path first = folder.resolve("lb1/k.conf");
    return assertInstanceOf(
        Imported.class, new Importer(first.toString(), "spec", null).read(first, others));
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    return Files.writeString(folder.resolve(name), text, StandardCharsets.ISO_8859_1);
  }

  private Imported onMaster(String commands) throws IOException {
    return read("", "", "if [ $3 = MASTER ]; then\n" + commands + "\nfi");
  }

  private static String check(String command, int weight) {
    return "vrrp_script c {\nscript \"%s\"\nweight %d\n}\n".formatted(command, weight);
  }

  private static void assertCarried(Imported imported, String part) {
    assertSpecContains(imported, part);
    Samples.assertNothingLost(imported);
  }

  private static void assertMarked(Imported imported, String loss) {
    assertSpecContains(imported, "# fill in: " + loss);
    assertFalse(imported.complete());
  }

  private static void assertRemark(Imported imported, String part) {
    assertTrue(imported.remarks().toString().contains(part), imported.remarks().toString());
  }

  private static void assertLacks(Imported imported, String part) {
    assertFalse(imported.spec().contains(part), imported.spec());
  }

  @Test
  void aWeightedCheckBesideAUnitOfTheOwnerBansNoNode() throws IOException {
    String script = "case $3 in MASTER) systemctl start vpn;; *) systemctl stop vpn;; esac";
    Imported imported = read(check("pgrep charon", 2), TRACK, script);

    assertCarried(imported, "rule: \"ok-c = 1\", score: 2}");
    assertLacks(imported, "external");
  }

  @Test
  void aWeightedCheckNeedsNoShell() throws IOException {
    Imported imported = read(check("curl 'http://10.0.0.5/?a&b'", 2), TRACK, "");
    assertCarried(imported, "command: [curl, \"http://10.0.0.5/?a&b\"] result: exit-code");
    assertLacks(imported, "/bin/sh");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ss -l | grep -q :80", "/bin/bash /etc/check.sh", "LANG=C check"})
  void aCheckThatNeedsAShellSaysWhatThatAllows(String command) throws IOException {
    Imported imported = read(check(command, 0), TRACK, "");
    assertMarked(imported, "c: allowing /bin/");
    assertRemark(imported, "lets a spec run everything as root");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mysqladmin -uha -phunter22 ping",
        "mysql --password='hunter22 again' -e quit",
        "PGPASSWORD=hunter22 psql -c select",
        "redis-cli -a hunter22 ping",
        "curl -fsu ha:hunter22 localhost",
        "curl http://ha:hunter22@localhost/",
        "curl -H 'Authorization: Bearer hunter22' localhost",
        "/opt/check --token hunter22"
      })
  void thePasswordOfACheckStaysOutOfTheSpec(String command) throws IOException {
    Imported imported = read(check(command, 0), TRACK, "");
    assertMarked(imported, "the password of c");
    assertLacks(imported, "holds a password");
    assertFalse(imported.toString().contains("hunter22"), imported.spec());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"pg_isready -p 5432", "mysqladmin -P 3306 ping", "check --secret=/etc/secret"})
  void aPortOrAFileIsNoPassword(String command) throws IOException {
    assertLacks(read(check(command, 0), TRACK, ""), "password");
  }

  @Test
  void aWeightedCheckOfTheSharedAddressBansNoNode() throws IOException {
    assertCarried(read(check("curl http://10.0.0.5:80/", 2), TRACK, ""), "ok-c = 1");
  }

  @Test
  void aWeightedScriptOfASyncedInstanceIsIgnored() throws IOException {
    String top = check("pidof db", -20) + "vrrp_sync_group g {\ngroup { v }\n%s\n}";
    Imported ignored = read(top.formatted(""), TRACK, "");

    assertLacks(ignored, "external");
    assertRemark(ignored, "c: keepalived ignores a weighted script");
    assertCarried(read(top.formatted("sync_group_tracking_weight"), TRACK, ""), "name: db");
    assertCarried(read(top.formatted(TRACK), "", ""), "name: db");
  }

  @Test
  void onlyAnExactPgrepIsAProcessCheck() throws IOException {
    assertCarried(read(check("pgrep db", 0), TRACK, ""), "command: [pgrep, db]");
    assertCarried(read(check("pkill -0 db", 0), TRACK, ""), "command: [pkill,");
    assertCarried(read(check("pgrep -x db", 0), TRACK, ""), "process: {name: db}");
  }

  @Test
  void anEscapedQuoteDoesNotEndAScript() throws IOException {
    assertCarried(
        read(check("/bin/sh -c \\\"test -e up\\\"", 0), TRACK, ""),
        "[/bin/sh, -c, \"test -e up\"]");
  }

  @Test
  void aRouteToAGatewayIsLeftOut() throws IOException {
    Imported imported = onMaster(ROUTE + "--nat-gateway-id nat-1");

    assertMarked(imported, "the route to 10.9.0.0/16: its target is not a node");
    assertLacks(imported, "type: route");
  }

  @Test
  void aRouteWithTheSameTargetOnAllNodesIsLeftOut() throws IOException {
    Imported imported = onMaster(ROUTE + "--instance-id i-9");

    assertMarked(imported, "the route to 10.9.0.0/16 in rtb-1: several nodes point it to i-9");
    assertLacks(imported, "type: route");
    assertCarried(onMaster(ROUTE + "--instance-id i-NODE"), "type: route");
  }

  @Test
  void onlyTheOciRulesThatFollowTheOwnerBecomeRoutes() throws IOException {
    Imported imported =
        onMaster(
            """
            oci network route-table update --rt-id ocid1.routetable.a --route-rules '[
            {"destination": "10.1.0.0/16", "networkEntityId": "ocid1.privateip.lbNODE"},
            {"destination": "10.2.0.0/16", "networkEntityId": "ocid1.privateip.other"},
            {"network-entity-id": "ocid1.drg.a", "destination": "10.3.0.0/16"}]'
            """);

    assertSpecContains(imported, "destination: \"10.1.0.0/16\"");
    assertLacks(imported, "destination: \"10.2");
    assertMarked(imported, "the route to 10.2.0.0/16 in");
    assertMarked(imported, "the route to 10.3.0.0/16: its target");
  }

  @Test
  void scriptsOfTheSameNameGoToTheNodesInOrder() throws IOException {
    Path one = write("bin1/up.sh", ROUTE + "--instance-id i-1");
    Path two = write("bin2/up.sh", ROUTE + "--instance-id i-2");
    Path three = write("bin3/up.sh", "");
    String notify = "notify_master /opt/up.sh";

    assertCarried(read("", notify, "", one, two), "tables: [rtb-1]");
    assertMarked(read("", notify, "", one, two, three), "up.sh: not found");
  }

  @Test
  void aVrrpSettingWithAnEffectIsMarked() throws IOException {
    String top = "global_defs {\nvrrp_notify_fifo_script /f.sh\nvrrp_startup_delay 9\n}";

    assertMarked(read(top, "", ""), "vrrp_notify_fifo_script");
    assertMarked(read(top, "", ""), "vrrp_startup_delay");
    assertCarried(read("global_defs { vrrp_garp_interval 0 }", "", ""), "10.0.0.5");
  }

  @Test
  void anAddressOnATunnelIsMarked() throws IOException {
    assertMarked(onMaster("ip addr add 10.8.0.1/30 dev vti0"), "10.8.0.1 on vti0");
    assertMarked(read("", "virtual_ipaddress { 10.8.0.1 dev wg0 }", ""), "10.8.0.1 on wg0");
    assertMarked(read("", "interface tap0", ""), "10.0.0.5 on tap0");
    assertMarked(Samples.imported(VIP + "nic=tun0"), "vip: nic=tun0");
  }

  @Test
  void anAddressOfOnlyOneNodeIsMarked() throws IOException {
    assertMarked(read("", "virtual_ipaddress { 10.0.0.NODE }", ""), "10.0.0.2: only some nodes");
  }

  @Test
  void addressesInTwoSubnetsAreMarked() throws IOException {
    assertMarked(
        read("", "virtual_ipaddress { 10.0.1.5/24 }", ""), "10.0.1.5: it is in another subnet");
  }

  @Test
  void aUnitThatABackupStartsRunsEverywhere() throws IOException {
    String notify =
        """
        notify_master "systemctl %1$s lb"
        notify_backup "systemctl %1$s lb"
        notify_fault "systemctl stop lb"
        """;
    assertCarried(read("", notify.formatted("start"), ""), "unit: lb runs: everywhere");
    assertMarked(read("", notify.formatted("restart"), ""), "systemctl restart lb");
  }

  @Test
  void aUnitOfAScriptForAllStatesRunsOnlyOnTheOwner() throws IOException {
    String script = "case $3 in MASTER) systemctl start db;; *) systemctl stop db;; esac";
    Imported imported = read("", "", script);
    assertCarried(imported, "type: systemd unit: db");
    assertLacks(imported, "everywhere");
  }

  @Test
  void aUnitThatABackupDoesNotStopIsNamed() throws IOException {
    String notify = "notify_master \"systemctl start lb\"\nnotify_fault \"systemctl stop lb\"";
    assertRemark(read("", notify, ""), "keepalived leaves it running on a backup");
  }

  @Test
  void aCloudCallWithAnEffectIsMarked() throws IOException {
    String delete = ROUTE.replace("replace", "delete");

    assertMarked(onMaster("oci os object get --name a --file /etc/a"), "oci os object get");
    assertMarked(onMaster("aws ec2 describe-tags > /etc/tags"), "aws ec2 describe-tags");
    assertMarked(onMaster(delete), "aws ec2 delete-route");
    assertCarried(
        onMaster("aws ec2 describe-tags\n" + delete + "\n" + ROUTE + "--instance-id $ME"), "rtb-1");
  }

  @Test
  void aLineForOneHostAppliesToTheNodeWithThatRouterId() throws IOException {
    Imported imported = read("@lb1 $P=7\n@^lb1 $P=8\n@lb2 $Q=1", "priority $P", "");

    assertCarried(imported, "node: lb1, score: 7}");
    assertCarried(imported, "node: lb2, score: 8}");
  }

  @Test
  void aDefinitionForAnUnknownHostIsMarked() throws IOException {
    assertMarked(read("@main $P=7", "priority $P", ""), "@main P: the host");
  }

  @Test
  void aCommentMayBeLatin1() throws IOException {
    Path script = write("bin/up.sh", "# Gerät\n" + ROUTE + "--instance-id $ME");

    assertCarried(read("# Gerät", "notify_master /opt/up.sh", "", script), "rtb-1");
    assertEquals(
        "in:1:18: this is not UTF-8 text; save the file as text in UTF-8",
        Samples.refusal("vrrp_instance Ger\uFFFDt {\n}"));
  }

  @Test
  void theOnFailOfAnAddressIsNamed() {
    assertRemark(
        Samples.imported(VIP + "op monitor interval=10s on-fail=standby"),
        "carried over differently: vip: monitor on-fail=standby");
  }

  @Test
  void aCloneThatWaitedForAnAddressNeedsANonLocalBind() {
    String crm =
        """

        primitive lb systemd:haproxy
        clone lbs lb
        colocation with inf: lbs vip
        order after Mandatory: %s
        """;
    Imported imported = Samples.imported(VIP + crm.formatted("vip lbs"));

    assertTrue(imported.complete(), imported.spec());
    assertSpecContains(imported, "runs: everywhere");
    assertRemark(imported, "net.ipv4.ip_nonlocal_bind=1");
    assertFalse(Samples.imported(VIP + crm.formatted("lbs vip")).toString().contains("nonlocal"));
  }
}
