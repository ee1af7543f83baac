package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.ImportResult.Imported;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Forms that real tools print, and configurations that real clusters have. */
final class CasesTest {
  private static final String TWO =
      """
      node n1
      node n2
      primitive vip IPaddr2 ip=10.0.0.5
      primitive web systemd:web op monitor interval=5s
      """;

  private static Imported imported(String name) {
    return Samples.imported(Samples.text("cases/" + name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a1-label-crm.txt | 0 | defaults: resource-stickiness: 1 migration-threshold: INFINITY
          a3-bare-word-crm.txt | 0 | address: 10.0.0.5
          a4-score-attribute-crm.txt | 1 | vip: # fill in: location of vip (best): score-attribute
          a5-warning-crm.txt | 0 | address: 10.0.0.5
          a6-script-crm.txt | 0 | address: 10.0.0.5
          b1-parameters-by-rule-crm.txt | 1 | address: 10.0.0.5 prefix: 24
          b1-parameters-by-rule-crm.txt | 1 | vip: # fill in: vip: nic: set by a rule
          b3-both-orders.xml | 0 | then: b} - {type: order, first: a, then: b, mandatory: false}
          b5-fencing-enabled.xml | 0 | unit: nginx
          b7-xml-statement-crm.txt | 0 | web: type: systemd unit: nginx monitor: {interval: 10s
          b8-monitor-without-timeout-crm.txt | 0 | monitor: {interval: 1s, timeout: 20s}
          c1-drbd.xml | 5 | WebFS: # fill in: WebFS depends on WebData, which was left out
          c1-drbd.xml | 5 | WebSite: # fill in: WebSite depends on WebData
          c1-drbd.xml | 5 | managed: false WebSite:
          c2-cloned-service.xml | 0 | prefix: 24 lb-haproxy: type: systemd
          c2-cloned-service.xml | 0 | runs: everywhere
          c4-deep-monitors.xml | 0 | parameters: OCF_CHECK_LEVEL: 10
          c4-deep-monitors.xml | 0 | monitor: {interval: 30s, timeout: 30s}
          c5-cloned-ping.xml | 0 | probes: pingd: type: ping hosts: ["10.0.0.1", "10.0.0.2"]
          d1-bundle-crm.txt | 2 | # fill in: inner: it runs inside the bundle shop
          d2-node-case.xml | 0 | {type: location, group: a, node: n2, score: 100}
          d3-prompt-crm.txt | 0 | address: 10.4.0.8
          d6-two-cards-crm.txt | 1 | backup: # fill in: backup on eth1: it goes to another interface than front on eth0
          """)
  void givesTheExpectedSpec(String name, int losses, String part) {
    Imported imported = imported(name);

    Samples.assertSpecContains(imported, part);
    assertEquals(
        losses, imported.remarks().stream().filter(r -> r.contains("not carried over")).count());
    assertEquals(losses == 0, imported.complete());
  }

  @Test
  void everyMemberOfANegativeSetStaysApartFromAllBeforeIt() {
    assertEquals(
        Stream.of("ba", "ca", "cb")
            .map(pair ->
                new Constraint.Colocation(
                    pair.substring(0, 1), pair.substring(1), Score.MINUS_INFINITY, null))
            .toList(),
        Samples.spec(imported("b2-negative-set.xml")).constraints());
  }

  @Test
  void rulesNameTheNodes() {
    assertEquals(
        List.of("db1", "db2"),
        Samples.spec(imported("b4-nodes-in-rules-crm.txt")).nodes().stream()
            .map(NodeSpec::name)
            .toList());
  }

  @Test
  void bothAgentsOfAnAddressBecomeOneGroup() {
    Imported imported = imported("c3-awsvip-apart.xml");

    assertEquals(
        List.of(List.of("os-ip", "lb")),
        Samples.spec(imported).groups().stream()
            .map(g -> g.resources().stream().map(r -> r.name()).toList())
            .toList());
    assertTrue(imported.complete());
  }

  @Test
  void anAgentKeepsItsAddressIfItAlsoHasTheParameterOfAnother() {
    Imported imported =
        Samples.imported(TWO + "primitive a awsvip ip=10.0.0.5 secondary_private_ip=10.0.0.6");

    Samples.assertSpecContains(imported, "address: 10.0.0.6");
  }

  @Test
  void operationsThatAreNotNeededShareOneRemark() {
    assertEquals(
        1,
        imported("c5-cloned-ping.xml").remarks().stream()
            .filter(r -> r.contains("not needed"))
            .count());
  }

  @Test
  void anUnsupportedCloudIsNamedFirst() {
    Imported imported = Samples.imported(TWO + "property x=1\nprimitive lb azure-lb port=61000");

    assertTrue(imported.remarks().getFirst().contains("cloud not supported: lb"));
  }

  @ParameterizedTest
  @CsvSource({"1m30s, 1m, 1m", "1.5m, 1m, 1m", "1h30m, 1h, 1h", "0.5s, 0s, 20s", "1d, 0s, 20s"})
  void anIntervalIsReadAsPacemakerReadsItWithARemark(String written, String read, String timeout) {
    Imported imported =
        Samples.imported(
            "primitive p lsb:p op monitor interval=%1$s op start timeout=%1$s".formatted(written));

    Samples.assertSpecContains(imported, "start-timeout: " + timeout);
    assertTrue(
        imported
            .remarks()
            .toString()
            .contains("interval=" + written + ": Pacemaker reads this as " + read));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          clone c web meta promotable=true clone-max=1 | a 'follows' check); it runs on only some nodes
          clone c web meta target-role=Stopped | it is stopped
          clone c web/location l c -inf: n1 | c: # fill in: location of c
          primitive e ethmonitor/clone c e/location l vip rule -inf: link ne 1 | node attribute link
          primitive b portblock/group g b web | web: # fill in: web depends on b
          clone c web/property symmetric-cluster=false/location l c 0: n1 | c has no location that names n2
          clone c web/colocation x 100: vip c | vip: # fill in: colocation of vip with c
          clone c web meta priority=5/colocation x inf: c vip | priority of c
          clone c web meta is-managed=false/colocation x inf: vip c | web is unmanaged
          primitive b lsb:b/group g b vip/clone c web/colocation x inf: vip c | only a part of g needs web
          primitive b lsb:b/clone c web/colocation x inf: vip c/colocation y 5: b vip | now that web is regrouped
          primitive a awsvip secondary_private_ip=10.0.0.5 meta target-role=Stopped | only one of them is stopped
          primitive a awsvip secondary_private_ip=10.0.0.5 meta critical=false | despite critical=false
          primitive b lsb:b meta maintenance=false/group g web b meta maintenance=true | b is managed, but its group is not
          group g vip web/colocation x inf: web vip/location l web 5: n1 | locations again
          primitive b lsb:b/group g vip web b/colocation x inf: web vip/location l b 5: n1 | locations again
          primitive b lsb:b/group g vip web/colocation x inf: web vip/colocation y 5: b g | locations again
          group g vip web/colocation x 500: web vip/location l g 5: n1 | locations again
          clone c web/colocation x inf: vip c/property is-managed-default=false | vip is unmanaged
          primitive _z lsb:z/colocation x 5: _z vip/colocation y 5: web vip | a new name changes that order
          node n+3/location l vip rule -inf: #uname eq n+3 | names a node that is now
          group g vip web meta critical=false/colocation x inf: web vip influence=true | locations again
          primitive a awsvip secondary_private_ip=10.0.0.5/group g a vip web/location l g -50: n1 | may now outweigh it
          property fencing-on=1 | fencing-on=1: not a known property
          """)
  void marksALossInTheSpec(String statements, String mark) {
    Imported imported = Samples.imported(TWO + statements.replace('/', '\n'));

    Samples.assertSpecContains(imported, mark);
    assertFalse(imported.complete());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          primitive a awsvip secondary_private_ip=10.0.0.5/rsc_defaults resource-stickiness=100 | vip: resource-stickiness: 200
          primitive a awsvip secondary_private_ip=10.0.0.5/property default-resource-stickiness=100 | vip: resource-stickiness: 200
          group g vip web meta resource-stickiness=7/colocation x inf: web vip/location l g 20: n1 | resource-stickiness: 14
          group g vip/clone c web/colocation x inf: g c/property symmetric-cluster=false/location a c 0: n1/location b c 0: n2/location l vip -5: n1 | group: web, node: n1, score: -5} - {type: location, group: vip, node: n1, score: 0}
          clone c web/colocation x inf: vip c/rsc_defaults critical=false | runs: everywhere vip: type: private-ip
          group g vip/clone c web/colocation x inf: g c/location l vip 5: n1 | group: g, node: n1
          location l vip rule $role=Started -inf: #uname eq n1/location m vip 5: n2 | constraints: - {type: location, group: vip, node: n2
          location l vip rule 5: date lt "2030-01-01T02:00:00 +02:00" | 2030-01-01T00:00:00Z
          node n3 attributes load=1.5/property no-quorum-policy=ignore/location l vip rule 5: load integer:gt 1 | load >= 2
          """)
  void keepsWhatDecidesPlacementInPacemaker(String statements, String part) {
    Imported imported = Samples.imported(TWO + statements.replace('/', '\n'));

    Samples.assertSpecContains(imported, part);
    assertTrue(imported.complete(), imported.spec());
  }

  @Test
  void theResourceOfABundleIsLeftOutWithIt() {
    assertFalse(imported("d1-bundle-crm.txt").spec().contains("apache"));
    Imported declaredFirst =
        Samples.imported(
            "node n1\nbundle b podman image=x primitive web\n" + TWO.replace("node n1\n", ""));
    assertFalse(declaredFirst.spec().contains("unit: web"), declaredFirst.spec());
  }

  @Test
  void aBanNamesItsNodeInAnyCase() {
    Samples.assertSpecContains(
        Samples.imported(TWO.replace("node n2", "node LB-2") + "location away vip -inf: lb-2"),
        "node: LB-2, score: -INFINITY}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[root@n1 ~]# crm configure show\n%s[root@n1 ~]# exit",
        "admin@n1:/etc$ sudo crm configure show | cat\n%s",
        "$ sudo crm configure show\n%s$",
        "crm(live/n1)configure# show\n%scrm(live/n1)configure#"
      })
  void theLinesOfATerminalArePassedOver(String copied) {
    assertEquals(Samples.imported(TWO), Samples.imported(copied.formatted(TWO)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Cluster Name: shop/Corosync Nodes:/ n1 n2/Node Attributes: | 1:1
          Warning: no corosync.conf// Resource: vip (class=ocf type=IPaddr2) | 3:2
          ' Group: web/  Resource: vip (class=ocf type=IPaddr2)' | 1:2
          Location Constraints:/  Resource: vip | 1:1
          [root@n1 ~]# pcs config show/Cluster Name: shop | 1:1
          sudo pcs resource create vip IPaddr2 ip=10.0.0.5 | 1:1
          """)
  void theTextOfPcsIsRefusedWithTheCommandThatExportsTheCib(String lines, String position) {
    assertEquals(
        "in:"
            + position
            + ": the commands and the text output of pcs omit settings that decide the placement:"
            + " run 'sudo pcs cluster cib > cib.xml' on a node, and import that file",
        Samples.refusal(lines.replace('/', '\n')));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[root@n1 ~]# crm_mon -1\n vip\t(ocf::heartbeat:IPaddr2):\tStarted n1",
        "  * Resource Group: web:\n    * proxy\t(systemd:haproxy):\t Stopped"
      })
  void theStatusOfResourcesIsRefusedAsWhatItIs(String copied) {
    assertTrue(Samples.refusal(copied).contains("the status of the resources"));
  }

  @Test
  void aCommandThatConfiguresIsNotPassedOverWithItsPrompt() {
    String location = "n1:~ # crm configure location home vip 50: n2";
    Samples.assertSpecContains(Samples.imported(TWO + location), "node: n2, score: 50}");
  }

  @Test
  void anOverlayAddressIsMarkedIfAServiceCanRunOnAnotherNode() {
    String overlay = TWO.replace("IPaddr2", "aws-vpc-move-ip routing_table=rtb-1");
    String mark = "every node has it on lo, so ";

    Samples.assertSpecContains(
        imported("d5-overlay-crm.txt"), "# fill in: lock-ip: " + mark + "lock-copy");
    Samples.assertSpecContains(
        Samples.imported(overlay + "clone webs web\ncolocation c inf: vip webs"),
        "# fill in: vip: " + mark + "web");
    assertTrue(Samples.imported(overlay + "group g vip web").complete());
  }

  @Test
  void anAddressOnASecondCardIsMarked() {
    String both =
        TWO.replace("10.0.0.5", "10.0.0.5 nic=ens5") + "primitive b IPaddr2 ip=10.0.0.6 nic=";

    Imported two = Samples.imported(both + "ens6");

    Samples.assertSpecContains(two, "# fill in: b on ens6: it goes to another interface");
    assertFalse(two.remarks().toString().contains("not needed: b: nic"), two.remarks().toString());
    assertTrue(Samples.imported(both + "ens5").complete());
  }
}
