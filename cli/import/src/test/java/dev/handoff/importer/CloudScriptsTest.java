package dev.handoff.importer;

import static dev.handoff.importer.Samples.assertNothingLost;
import static dev.handoff.importer.Samples.assertSpecContains;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.draft.ImportResult.Imported;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Common forms of keepalived pairs on AWS and OCI are complete, or marked where they are not. */
final class CloudScriptsTest {
  private static final String EIP =
      "aws ec2 associate-address --allocation-id eipalloc-1 --network-interface-id ";
  private static final String ROUTE =
      "aws ec2 replace-route --route-table-id rtb-1 --destination-cidr-block 10.9.0.0/24"
          + " --network-interface-id ";

  @TempDir Path folder = Path.of("");

  /** Imports two nodes. In each text, NODE stands for the node's number. */
  private Imported read(String top, String instance, String script) throws IOException {
    String conf =
        """
        vrrp_instance v {
          interface eth0
          virtual_ipaddress { 10.0.0.5/24 }
          notify_master /etc/n.sh
          %s
        }
        %s
        """
            .formatted(instance, top);
    for (String node : new String[] {"1", "2"}) {
      Path own = Files.createDirectories(folder.resolve(node));
      Files.writeString(own.resolve("k.conf"), conf.replace("NODE", node));
      Files.writeString(own.resolve("n.sh"), script.replace("NODE", node));
    }
    Path first = folder.resolve("1/k.conf");
    return assertInstanceOf(
        Imported.class,
        new Importer(first.toString(), "spec", null).read(first, folder.resolve("2/k.conf")));
  }

  private Imported onMaster(String script) throws IOException {
    return read("", "", script);
  }

  private static void assertMarked(Imported imported, String loss) {
    assertSpecContains(imported, loss);
    assertTrue(imported.remarks().toString().contains(": not carried over: "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A=eni-aNODE; B=eni-bNODE",
        "A=$(cat /a); B=$(cat /b)",
        "if [ $(hostname) = a ]; then A=eni-1; B=eni-2; else A=eni-3; B=eni-4; fi"
      })
  void anAddressForASecondCloudInterfaceIsMarked(String ids) throws IOException {
    String script = ids + "\n" + EIP + "$A\n" + ROUTE;

    assertMarked(onMaster(script + "$B"), "rtb-1: it goes to another interface than eipalloc-1");
    assertNothingLost(onMaster(script + "$A"));
  }

  @Test
  void aGroupOnASecondDeviceIsMarked() throws IOException {
    String other = "vrrp_instance w {\ninterface eth1\nvirtual_ipaddress { 10.0.1.5 %s }\n}";

    assertMarked(read(other.formatted(""), "", ""), "10.0.1.5: it goes to another interface");
    assertNothingLost(read(other.formatted("dev eth0"), "", ""));
  }

  @Test
  void anAddressOutsideTheSubnetOfTheNodesIsMarked() throws IOException {
    String loss = ": it seems to be outside the nodes' subnet";

    assertMarked(read("", "unicast_src_ip 172.31.0.NODE", ""), "10.0.0.5" + loss);
    assertMarked(read("", "virtual_ipaddress { 10.9.0.1 }", ROUTE + "$A"), "10.9.0.1" + loss);
    assertNothingLost(read("", "unicast_src_ip 10.0.0.NODE", ROUTE + "$A"));
  }

  @Test
  void aPublicIpThatMayNeedTheSharedPrivateIpIsMarked() throws IOException {
    assertMarked(
        onMaster("oci network public-ip update --public-ip-id ocid1.publicip.a --private-ip-id $P"),
        "set its 'private-ip'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec > >(logger -t ha) 2>&1",
        "exec 9>/var/lock/ha; flock -w 10 9",
        "mkdir -p /var/log/ha; touch /var/log/ha/a",
        "R=$(curl -s 169.254.169.254/latest/a | sed 's/[a-z]$//' | xargs)",
        "I=$(wget -qO- http://instance-data/latest/a); V=$(oci-metadata -g id)",
        "echo $D | python3 -c 'import sys, json; print(json.load(sys.stdin)[\"region\"])'",
        "for i in $(seq 3); do ip -4 addr show dev eth0 | wc -l; done",
        "command -v jq; systemctl is-active -q a"
      })
  void loggingLockingAndLookupsAreNoLoss(String script) throws IOException {
    assertNothingLost(onMaster(script));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sed -i s/a/b/ /etc/a",
        "sed s/a/b/ /etc/a >/etc/b",
        "echo a > >(tee /etc/a)",
        "cat /run/a.pid | xargs kill",
        "touch /run/is-master",
        "ip link set eth1 up",
        "ip route flush cache",
        "python3 -c 'import boto3'"
      })
  void aSimilarCommandWithAnEffectIsMarked(String script) throws IOException {
    assertMarked(onMaster(script), "a failover does not run this command");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/usr/bin/python3 -u /opt/claim.py a", "/opt/claim.py"})
  void aPythonScriptIsNamed(String line) throws IOException {
    assertMarked(onMaster(line), "# fill in: claim.py: Python is not read");
  }

  @ParameterizedTest
  @CsvSource({
    "oci network vnic assign-private-ip --ip-address 10.0.0.5, changes something in the cloud",
    "ip addr add 10.0.0.5/24 dev eth0, changes the node's network",
    "pidof nginx || systemctl restart nginx, starts or stops a service",
    "pidof nginx || killall haproxy, starts or stops a service"
  })
  void aTrackedScriptWithAnEffectIsMarked(String script, String effect) throws IOException {
    String spec = tracking(script).spec();

    assertTrue(spec.matches("(?s).*# fill in: the check up runs '.*': it " + effect + ".*"), spec);
  }

  @Test
  void aTrackedScriptThatOnlyLooksIsNotMarked() throws IOException {
    String spec =
        tracking("killall -0 nginx && curl -f localhost && aws ec2 describe-addresses").spec();

    assertFalse(spec.contains("the check up"), spec);
  }

  private Imported tracking(String script) throws IOException {
    for (String node : new String[] {"1", "2"}) {
      Files.writeString(Files.createDirectories(folder.resolve(node)).resolve("up.sh"), script);
    }
    return read("vrrp_script up {\nscript /etc/up.sh\n}", "track_script { up }", "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"C=$(command -v oci); $C", "$(which oci)", "sudo $C --auth instance_principal"})
  void oraclesCommandLineIsRecognisedBehindAVariable(String program) throws IOException {
    Imported imported =
        onMaster(program + " network public-ip update --public-ip-id ocid1.publicip.a");

    assertSpecContains(imported, "id: ocid1.publicip.a");
    assertSpecContains(imported, "ocid1.vnic");
  }

  @Test
  void awsIsRecognisedBehindAVariableWithGlobalOptions() throws IOException {
    assertSpecContains(
        onMaster(EIP.replace("aws", "$C --region eu-west-1") + "$A"), "allocation: eipalloc-1");
  }

  @Test
  void anElasticIpKeepsThePrivateIpOfEachNode() throws IOException {
    String spec = onMaster("IP=10.0.NODE.44\n" + EIP + "$A --private-ip-address=$IP").spec();

    assertTrue(spec.matches("(?s).*private-ip:\\s+node1: 10.0.1.44\\s+node2: 10.0.2.44\n.*"), spec);
  }

  @ParameterizedTest
  @ValueSource(strings = {"CALL 10.0.1.44", "if a; then CALL 10.0.1.44; else CALL 10.0.2.44; fi"})
  void aPrivateIpThatBelongsToNoKnownNodeIsMarked(String script) throws IOException {
    assertMarked(
        onMaster(script.replace("CALL", EIP + "$A --private-ip-address")),
        "set 'private-ip' by node");
  }
}
