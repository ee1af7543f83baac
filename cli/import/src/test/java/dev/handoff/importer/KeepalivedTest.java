package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.ImportResult.Imported;
import dev.handoff.importer.draft.ImportResult.Refused;
import dev.handoff.testing.Level;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KeepalivedTest {
  private static final String CONF =
      "vrrp_instance v {\nvirtual_ipaddress { 10.0.0.5 }\nnotify /etc/n.sh\n}\n";

  @TempDir Path folder = Path.of("");

  private ImportResult read(String conf, String script) throws IOException {
    Files.writeString(folder.resolve("n.sh"), script);
    Path file = Files.writeString(folder.resolve("k.conf"), conf);
    return new Importer(file.toString(), "spec", null).read(file);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          haproxy-eip | allocation: eipalloc-0a1b2c3d chk_haproxy: type: external runs: everywhere
          haproxy-eip | monitor: {process: {name: haproxy}, interval: 2s, timeout: 2s}
          haproxy-eip | node: ip-10-0-1-11, score: 110}
          nginx-private-ip | resource-stickiness: INFINITY resources: health:
          nginx-private-ip | fall: 2, retry-interval: 3s} migration-threshold: 1 failure-timeout: 15s
          nginx-private-ip | address: 10.0.1.50 prefix: 24 constraints:
          overlay-route | destination: "192.168.200.1/32" tables: [rtb-0cc] loopback: true
          oci-private-ip | address: 10.0.1.60 prefix: 24
          oci-private-ip | instance: ocid1.instance.
          oci-public-ip | type: public-ip id: ocid1.publicip.oc1..front
          sync-group-vpn | eipalloc-0dd private-ip: 10.0.1.70 strongswan: type: systemd
          active-active | group: west, node: ip-10-0-1-12, score: 110}
          three-with-include | group: api, node: api3, score: 50}
          """)
  void carriesOverWithoutLoss(String sample, String part) {
    Imported imported = KeepalivedSamples.imported(sample);

    Samples.assertSpecContains(imported, part);
    Samples.assertNothingLost(imported);
  }

  @ParameterizedTest
  @MethodSource("dev.handoff.importer.KeepalivedSamples#names")
  void marksEveryScriptForReview(String sample) {
    Imported imported = KeepalivedSamples.imported(sample);
    Samples.assertSpecContains(imported, ".sh: its conditions were not evaluated");
    assertFalse(imported.complete());
  }

  /** Imports two nodes with the priorities 150 and 100, which track one weighted script. */
  private Imported pair(String script, String weight, String option) throws IOException {
    Files.writeString(folder.resolve("n.sh"), script);
    List<Path> files = new ArrayList<>();
    for (int priority : List.of(150, 100)) {
      String conf =
          """
          global_defs { router_id n%1$d }
          vrrp_script alive {
            script /etc/n.sh
            weight %2$s
          }
          vrrp_instance v {
            priority %1$d
            %3$s
            virtual_ipaddress { 10.0.0.5/24 }
            track_script { alive }
          }
          """
              .formatted(priority, weight, option);
      files.add(Files.writeString(folder.resolve(priority + ".conf"), conf));
    }
    return (Imported)
        new Importer(files.getFirst().toString(), "spec", null)
            .read(files.getFirst(), files.getLast());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          systemctl stop keepalived.service; true
          sudo service keepalived stop; true
          /etc/init.d/keepalived stop; true
          sudo killall -9 keepalived; true
          pkill keepalived; true
          kill $(cat /run/keepalived.pid); true
          kill -9 `pidof keepalived`; true
          pgrep keepalived | xargs kill; true
          killall -0 keepalived; false
          pkill -HUP keepalived; false
          systemctl stop haproxy; false
          echo stop keepalived; false
          """)
  void aCheckThatStopsKeepalivedIsAMonitorWhateverItsWeight(String command, boolean isMonitor)
      throws IOException {
    String spec = pair("pidof haproxy || { " + command + "; }\n", "-5", "").spec();

    assertEquals(isMonitor, spec.contains("type: external"), spec);
    assertEquals(isMonitor, spec.contains("'exit 1'"), spec);
    assertEquals(!isMonitor, spec.contains("result: exit-code"), spec);
  }

  @ParameterizedTest
  @CsvSource({
    "2001:db8:f::1/128, --destination-ipv6-cidr-block 2001:db8:f::1/128",
    "2001:db8:f::1/64, --destination-ipv6-cidr-block 2001:DB8:F:0::0001/128",
    "192.168.5.1, --destination-cidr-block 192.168.5.1/32"
  })
  void anAddressWithAHostRouteBecomesOnlyARoute(String address, String destination)
      throws IOException {
    String spec = importRoute(address, destination);

    assertTrue(spec.contains("loopback: true"), spec);
    assertFalse(spec.contains("type: private-ip"), spec);
  }

  @Test
  void aRouteToAnIpv6NetworkOf32BitsIsNoHostRoute() throws IOException {
    String spec = importRoute("2001:db8::", "--destination-ipv6-cidr-block 2001:db8::/32");

    assertTrue(spec.contains("loopback: false"), spec);
  }

  private String importRoute(String address, String destination) throws IOException {
    String script = "aws ec2 replace-route --route-table-id rtb-1 --instance-id $ID " + destination;
    return ((Imported) read(CONF.replace("10.0.0.5", address), script)).spec();
  }

  @ParameterizedTest
  @CsvSource({
    "100.24.0.1, true",
    "100.64.0.1, false",
    "100.127.255.254, false",
    "100.128.0.1, true",
    "172.31.0.1, false",
    "172.32.0.1, true"
  })
  void onlyAnAddressOutsideThePrivateNetworksIsMarkedAsPublic(String address, boolean isMarked)
      throws IOException {
    String spec = ((Imported) read(CONF.replace("10.0.0.5", address), "")).spec();

    assertEquals(isMarked, spec.contains("it looks like a public address"), spec);
  }

  @Test
  void aNodeThatListsItselfAsAPeerInAnotherSpellingIsOneNode() throws IOException {
    String peers = "unicast_src_ip fe80::a\nunicast_peer {\nFE80:0::A\nfe80::b\n}\nnotify";

    var imported = (Imported) read(CONF.replace("notify", peers), "");

    assertEquals(2, Samples.spec(imported).nodes().size(), imported::spec);
  }

  @ParameterizedTest
  @ValueSource(strings = {"unicast_ttl 2", "check_unicast_src", "lower_prio_no_advert true"})
  void aSettingOfVrrpItselfIsNotNeeded(String line) throws IOException {
    var imported = (Imported) read(CONF.replace("notify", line + "\nnotify"), "");

    String keyword = line.split(" ", 2)[0];
    assertFalse(imported.spec().contains(keyword), imported::spec);
    assertTrue(imported.remarks().toString().contains("not needed: " + keyword));
  }

  @Test
  void anAddressThatOnlyTheCloudAssignsHasNoPrefix() throws IOException {
    String script = "aws ec2 assign-private-ip-addresses --private-ip-addresses 10.0.0.6";

    var imported = (Imported) read(CONF, script);

    Samples.assertSpecContains(imported, "address: 10.0.0.6 prefix: none");
    assertEquals(List.of(), Samples.openChoices(imported));
  }

  @Test
  void importsAnIpv6AddressOnceHoweverItIsSpelt() throws IOException {
    String conf = CONF.replace("10.0.0.5", "\n10.0.0.5/24\n2001:DB8:0::5/64\n");
    String script =
        "aws ec2 assign-ipv6-addresses --network-interface-id $ENI --ipv6-addresses 2001:db8::5";

    var imported = (Imported) read(conf, script);

    Samples.assertSpecContains(imported, "address: \"2001:db8::5\" prefix: 64");
    assertEquals(2, imported.spec().lines().filter(line -> line.contains("address:")).count());
    assertFalse(imported.spec().contains("subnet"), imported::spec);
    assertFalse(imported.spec().contains("assign-ipv6"), imported::spec);
  }

  @ParameterizedTest
  @CsvSource({"primary, true", "master, true", "health, false", "primary-db/ping, false"})
  void onlyACheckThatAsksForThePrimaryIsFollowed(String path, boolean isFollowed)
      throws IOException {
    String conf =
        """
        vrrp_script leader { script "/usr/bin/curl -sf http://localhost:8008/%s" }
        vrrp_instance db {
          virtual_ipaddress { 10.0.0.5/24 }
          track_script { leader }
        }
        """
            .formatted(path);

    var imported = (Imported) read(conf, "");

    assertEquals(isFollowed, imported.spec().contains("follows: {command: ["), imported::spec);
    assertEquals(!isFollowed, imported.spec().contains("type: external"), imported::spec);
  }

  @ParameterizedTest
  @ValueSource(strings = {"address: 10.0.0.6", "# fill in: >: a failover does not run"})
  void aRedirectedScriptIsScannedAndItsOutputFileIsMarked(String part) throws IOException {
    String conf = CONF.replace("notify /etc/n.sh", "notify_master \"/etc/n.sh >/etc/out\"");

    Samples.assertSpecContains((Imported) read(conf, "ip addr add 10.0.0.6/32"), part);
  }

  @ParameterizedTest
  @CsvSource({"python3 /srv/app.py, true", "python3, false"})
  void aTrackedProcessIsMarkedIfItHasArguments(String process, boolean isMarked) {
    String spec =
        Samples.imported(
                "vrrp_track_process p {\nprocess %s\n}\n".formatted(process)
                    + CONF.replace("notify /etc/n.sh", "track_process { p }"))
            .spec();

    assertEquals(isMarked, spec.contains("# fill in: the arguments of p"), spec);
  }

  @ParameterizedTest
  @CsvSource({"30, true", "1, false"})
  void initFailIsMarkedIfItDelaysTheFirstPass(int rise, boolean isMarked) {
    String spec =
        Samples.imported(
                "vrrp_script s {\nscript /bin/true\ninit_fail\nrise %d\n}\n".formatted(rise)
                    + CONF.replace("notify /etc/n.sh", "track_script { s }"))
            .spec();

    assertEquals(isMarked, spec.contains("# fill in: init_fail of s"), spec);
  }

  @Test
  void theTablesOfALoopAreLeftToFillIn() {
    Imported imported = KeepalivedSamples.imported("nat-routes");
    Samples.assertSpecContains(imported, "destination: \"0.0.0.0/0\" tables: [rtb-FILL-IN-");
    Samples.assertSpecContains(imported, "# fill in: aws --route-table-id: its value is not");
  }

  @Test
  void scriptSecurityIsNotCalledNeedless() {
    String remarks = KeepalivedSamples.imported("nginx-private-ip").remarks().toString();
    assertTrue(remarks.contains("carried over differently: enable_script_security"), remarks);
  }

  @ParameterizedTest
  @CsvSource({"n.sh, other/n.sh", "etc, other"})
  void followsNoLinkOutOfTheFolder(String link, String target) throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("other")).resolve("n.sh"), "private-word");
    Path home = Files.createDirectory(folder.resolve("copy"));
    Files.createSymbolicLink(home.resolve(link), folder.resolve(target));
    Path file = Files.writeString(home.resolve("k.conf"), CONF);

    ImportResult result = new Importer(file.toString(), "spec", null).read(file);

    Samples.assertSpecContains(assertInstanceOf(Imported.class, result), "n.sh: not found");
    assertFalse(result.toString().contains("private-word"));
  }

  @Test
  void followsALinkWithinTheFolder() throws IOException {
    Path script = Files.writeString(folder.resolve("real.sh"), "ip addr add 10.0.0.6/32");
    Files.createSymbolicLink(folder.resolve("link.sh"), script);
    ImportResult result = read(CONF.replace("n.sh", "link.sh"), "");
    Samples.assertSpecContains(assertInstanceOf(Imported.class, result), "address: 10.0.0.6");
  }

  @Test
  void reportsEveryDroppedLine() {
    List<String> places =
        KeepalivedSamples.imported("one-node-with-lvs").remarks().stream()
            .filter(r -> r.contains(": not carried over"))
            .map(r -> r.replaceFirst(": .*", "").replaceFirst(".*/", ""))
            .toList();

    assertEquals(
        "a.conf a.conf:2 a.conf:5 a.conf:22 a.conf:24 eip.sh:5 eip.sh:6", String.join(" ", places));
  }

  @ParameterizedTest
  @ValueSource(strings = {"haproxy-eip", "one-node-with-lvs"})
  void showsNoPassword(String sample) {
    assertFalse(KeepalivedSamples.imported(sample).toString().contains("hunter22"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          if up; then A=eipalloc-1; else A=eipalloc-2; fi; aws ec2 associate-address --allocation-id $A | eipalloc-FILL-IN
          echo 1 > /proc/sys/net/ipv4/ip_forward | # fill in: echo
          gcloud compute routes create r | it needs Google Cloud
          ip addr add 203.0.113.9/32 dev eth0 | 203.0.113.9: it looks like a public address
          oci network route-table update --rt-id ocid1.routetable.a --route-rules '[{"destination": "10.9.0.0/16", "networkEntityId": "ocid1.privateip.a"}]' | "10.9.0.0/16" tables: [ocid1.routetable.a]
          """)
  void convertsOrMarksTheCommandsOfAScript(String script, String part) throws IOException {
    Samples.assertSpecContains(assertInstanceOf(Imported.class, read(CONF, script)), part);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          } | true | k.conf:5:1: unexpected }
          global_defs { | true | k.conf:5: this block is not closed
          vrrp_instance w { priority high } | true | k.conf:5: priority needs a number
          include k.conf | true | does a file include itself
          """)
  void refusesMalformedInputWithItsPlace(String line, String script, String message)
      throws IOException {
    String why = assertInstanceOf(Refused.class, read(CONF + line, script)).reason();

    assertTrue(why.contains(message), why);
  }

  @Test
  void namesTheLimitOfLines() throws IOException {
    String why = assertInstanceOf(Refused.class, read(CONF + "#\n".repeat(20_000), "")).reason();

    assertTrue(why.contains("k.conf:20001: more than 20000 lines"), why);
  }

  @Test
  void namesTheLimitOfALine() throws IOException {
    String why = assertInstanceOf(Refused.class, read(CONF + "#".repeat(4_097), "")).reason();

    assertTrue(why.contains("k.conf:5: a line of more than 4096 characters"), why);
  }

  @ParameterizedTest
  @CsvSource({"nginx-private-ip, notify.sh", "sync-group-vpn, vpn.sh", "nat-routes, ha/routes.sh"})
  void damagedFilesGiveAValidSpecOrARefusal(String sample, String script) throws IOException {
    for (int seed = 0; seed < Level.cases(30, 300); seed++) {
      boolean ofConf = seed % 2 == 0;
      byte[] whole =
          Files.readAllBytes(
              KeepalivedSamples.FOLDER.resolve(sample).resolve(ofConf ? "a.conf" : script));
      String damaged =
          new String(DamageTest.damaged(whole, new SplittableRandom(seed)), StandardCharsets.UTF_8);
      if ((ofConf ? read(damaged, "") : read(CONF, damaged)) instanceof Imported imported) {
        assertEquals(List.of(), imported.problems(), damaged);
      }
    }
  }
}
