package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.VirtualMachine;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The play patches the HAProxy recipe, and refuses what it cannot patch safely. */
final class PatchHaproxyTest extends PatchCase {

  /** Installs version 1 of a package, and leaves version 2 in the node's only repository. */
  private static final String OFFER_AN_UPGRADE =
      """
      mkdir -p /srv/repository /root/sample/DEBIAN
      cd /srv/repository
      for version in 1 2; do
        printf 'Package: sample\\nVersion: %s\\nArchitecture: all\\nMaintainer: none\\nDescription: none\\n' \\
          $version >/root/sample/DEBIAN/control
        dpkg-deb --build /root/sample $version.deb
      done
      dpkg -i 1.deb
      { dpkg-deb --field 2.deb
        echo "Filename: ./2.deb"
        echo "Size: $(stat -c %s 2.deb)"
        echo "SHA256: $(sha256sum <2.deb | cut -c 1-64)"
      } >Packages
      echo 'deb [trusted=yes] file:/srv/repository ./' >/etc/apt/sources.list
      """;

  private static final String FOLLOWING_GROUP =
      """
        writer:
          follows: {tcp: 5432}
          resources:
            route: {type: route, destination: 192.168.1.1/32, tables: [rtb-0aaa]}
      """;

  private static final String FROM_OUTSIDE = " ansible_ssh_executable=./ssh-from-outside";

  PatchHaproxyTest() {
    super(Recipe.HAPROXY);
  }

  @BeforeEach
  void offersAnUpgrade() throws Exception {
    for (VirtualMachine node : trial.bed.nodes()) {
      node.sh(OFFER_AN_UPGRADE);
    }
    SshLogin.writeClient(trial.bed, "ssh-from-outside", trial.clients());
  }

  @Test
  void upgradesBothNodesWhileClientsAreServed() throws Exception {
    VirtualMachine owner = trial.owner();

    Run run = patch("");

    assertPatchedBoth(run, owner);
    for (VirtualMachine node : trial.bed.nodes()) {
      assertEquals("2", node.sh("dpkg-query --show --showformat '${Version}' sample"));
    }
    assertTrue(run.gap().compareTo(MOVE) < 0, run::toString);
  }

  @Test
  void leavesANodeOnStandbyAlone() throws Exception {
    String backup = trial.bed.peerOf(trial.owner()).name();
    trial.bed.handoff("standby " + backup).orFail();

    Run run = patch("");

    trial.bed.handoff("online --wait " + backup).orFail();
    assertRefused(run, backup + " is on standby");
  }

  @Test
  void refusesAClusterThatFollowsAPrimary() throws Exception {
    String spec = new RecipeFiles(Recipe.HAPROXY).specText();
    trial.bed.apply(spec + FOLLOWING_GROUP + HandoffTool.MANY_MOVES);

    Run run = patch("");

    trial.bed.apply(spec + HandoffTool.MANY_MOVES);
    trial.awaitRest();
    assertRefused(run, "the database's own switchover must come first");
  }

  @Test
  void refusesAHostAtTheElasticIp() throws Exception {
    assertRefused(
        patchWithOwnerAt(AwsAccount.ELASTIC_IP + FROM_OUTSIDE, ""), "is a floating address");
  }

  @Test
  void stopsWhenATunnelFollowsTheElasticIp() throws Exception {
    VirtualMachine owner = trial.owner();
    String tunnel = "127.0.0.9 ansible_ssh_extra_args=-oHostName=" + AwsAccount.ELASTIC_IP;

    Run run = patchWithOwnerAt(tunnel + FROM_OUTSIDE, "");

    assertNotEquals(0, run.code());
    assertTrue(run.output().contains("no longer leads to " + owner.name()), run::output);
    assertEquals(List.of(trial.bed.peerOf(owner)), run.rebooted());
    trial.awaitRest();
  }

  @Test
  void refusesTwoHostsThatAreOneNode() throws Exception {
    String backup = trial.bed.peerOf(trial.owner()).host().primary();

    assertRefused(patchWithOwnerAt("twin ansible_host=" + backup, ""), "one host for each node");
  }

  @Test
  void refusesANodeNameWithAnOption() throws Exception {
    trial.owner().sh("sed -i.good '/^node:/s/$/ --help/' /etc/handoff/beacon.yaml");

    Run run = patch("");

    trial.owner().sh("mv /etc/handoff/beacon.yaml.good /etc/handoff/beacon.yaml");
    assertRefused(run, "is not a valid name");
  }

  @Test
  void patchesNoNodeIfTheOwnerMissesOneOfItsSources() throws Exception {
    trial.owner().sh("echo 'deb [trusted=yes] http://127.0.0.1:1/ ./' >>/etc/apt/sources.list");

    Run run = patch("");

    assertRefused(run, trial.owner().name() + " cannot refresh its package lists");
    assertFalse(
        run.output().contains(trial.bed.peerOf(trial.owner()).name() + " cannot"), run::output);
  }

  private static void assertRefused(Run run, String reason) {
    assertNotEquals(0, run.code());
    assertTrue(run.output().contains(reason), run::output);
    assertFalse(run.output().contains("PLAY [Patch and reboot]"), run::output);
  }
}
