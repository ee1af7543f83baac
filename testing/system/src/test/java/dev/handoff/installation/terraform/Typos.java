package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.sns.SubscribedQueue;
import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.Built;
import dev.handoff.testing.Program;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The scenes of {@link FirstUseIT} in which an operator mistypes. lb2 serves, and lb1 is the
 * backup.
 */
record Typos(Workstation shell, Machines machines) {

  private static final String SETTINGS =
      "beacon_settings = { allow = { command = [\"/usr/local/lib/handoff/\"] } }\n";

  /** The alert comes at the moment at which a check that counts would restart the proxies. */
  void wrongSocketInTheSpec(SubscribedQueue people) throws IOException {
    Path spec = shell.directory.resolve("cluster.yaml");
    String right = Files.readString(spec);
    Files.writeString(spec, right.replace("haproxy: {}", "haproxy: {socket: /run/hapoxy.sock}"));
    shell.type("handoff apply cluster.yaml");
    await("the alert")
        .until(
            () -> people.take().stream().anyMatch(mail -> mail.message().contains("never-passed")));

    Files.writeString(spec, right);
    shell.type("handoff apply cluster.yaml");
  }

  /** {@code handoff enroll} and the Ansible play both stop at the backup, and change nothing. */
  void wrongKeyInTheBeaconsSettings() throws Exception {
    List<String> before = beacons();
    Path variables = shell.directory.resolve("terraform.tfvars");
    Files.writeString(variables, SETTINGS, StandardOpenOption.APPEND);
    shell.type("terraform apply -refresh=false");

    Program.Result enroll = shell.attempt("handoff enroll");
    assertNotEquals(0, enroll.code());
    assertTrue(enroll.output().contains("lb1: failed: the beacon does not"), enroll::output);
    assertTrue(enroll.output().contains("lb2: not changed"), enroll::output);

    Program.Result play = shell.attempt(play());
    assertNotEquals(0, play.code());
    String rollout = play.output().replaceFirst("(?s).*?PLAY \\[Install", "");
    assertTrue(rollout.matches("(?s).*fatal: \\[lb1].*the beacon does not accept.*"), play::output);
    assertFalse(rollout.contains("[lb2]"), play::output);
    assertEquals(before, beacons());

    Files.writeString(variables, Files.readString(variables).replace("command =", "commands ="));
    shell.type("terraform apply -refresh=false");
    shell.type("handoff enroll");
    for (String node : machines.names()) {
      machines.get(node).sh("grep -q /usr/local/lib/handoff/ /etc/handoff/beacon.yaml");
    }
  }

  /** The play installs what is missing, exactly as {@code handoff enroll} does. */
  void beaconRemovedFromTheBackup() throws Exception {
    String configuration = machines.get("lb1").sh("cat /etc/handoff/beacon.yaml");
    String owner = beacons().getLast();
    shell.type("handoff enroll --remove lb1");

    String output = shell.type(play());

    assertEquals(configuration, machines.get("lb1").sh("cat /etc/handoff/beacon.yaml"));
    assertEquals(owner, beacons().getLast(), output);
  }

  /** Saves the play of the guide, and returns its command. The inventory begins with the owner. */
  private String play() throws IOException {
    Files.write(shell.directory.resolve("beacon.yml"), Excerpt.ANSIBLE_PLAY.lines());
    Files.writeString(shell.directory.resolve("hosts"), "[handoff]\nlb2\nlb1\n");
    // Only the program 'ssh' of this shell reaches the machines.
    Files.writeString(
        shell.directory.resolve("ansible.cfg"),
        "[ssh_connection]\ntransfer_method = piped\nssh_args =\npipelining = true\ntimeout = 60\n");
    try (DirectoryStream<Path> debs = Files.newDirectoryStream(Built.folder(), "*.deb")) {
      return "LC_ALL=C.UTF-8 %s -i hosts beacon.yml -e beacon_package=%s </dev/null"
          .formatted(Tool.ANSIBLE.path(), debs.iterator().next());
    }
  }

  private List<String> beacons() throws IOException, InterruptedException {
    String show = "systemctl show --value --property=MainPID handoff-beacon";
    return List.of(machines.get("lb1").sh(show), machines.get("lb2").sh(show));
  }
}
