package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;

/** Runs the shipped play for patches with real Ansible over SSH, while clients send requests. */
@Requires({Tool.ANSIBLE, Tool.SSH})
abstract class PatchCase extends RecipeCase {

  static final String START_FAILS = "ExecStartPre=/bin/false";
  static final String EXITS_AFTER_A_SECOND = "RuntimeMaxSec=1";

  private static final String CONFIGURATION =
      """
      [defaults]
      inventory = hosts
      timeout = 60
      [ssh_connection]
      ssh_executable = ./ssh
      transfer_method = piped
      pipelining = true
      """;

  /**
   * One run of the play.
   *
   * @param rebooted the nodes that it has rebooted, in that order
   * @param failed how many requests of the clients got no answer
   * @param gap their longest time without an answer
   */
  record Run(int code, String output, List<VirtualMachine> rebooted, int failed, Duration gap) {}

  PatchCase(Recipe recipe) {
    super(recipe, SshLogin.PACKAGES);
  }

  @BeforeAll
  void letsAnsibleLogIn() throws Exception {
    TestBed bed = trial.bed;
    Files.copy(
        bed.folder().resolve("handoff/infra/ansible/patch.yaml"),
        bed.folder().resolve("patch.yaml"));
    write("ansible.cfg", CONFIGURATION);
    SshLogin.allow(bed);
  }

  void write(String file, String text) throws IOException {
    Files.writeString(trial.bed.folder().resolve(file), text);
  }

  /** Returns a script that adds a line to the section {@code [Service]} of a unit. */
  static String changeUnit(String unit, String line) {
    return "cd /etc/systemd/system; mkdir -p %1$s.service.d; printf '[Service]\\n%2$s\\n' >%1$s.service.d/patch.conf"
        .formatted(unit, line);
  }

  /** Runs the play with a script as its patch. */
  Run patchWith(String script, String options) throws Exception {
    write("patch.sh", "#!/bin/sh -e\n" + script + "\n");
    write("tasks.yaml", "- ansible.builtin.script: patch.sh\n");
    return patch("-e patch_tasks=tasks.yaml " + options);
  }

  /**
   * Runs the play. Its inventory has the owner first, and addresses instead of the nodes' names.
   */
  Run patch(String options) throws Exception {
    return patchWithOwnerAt(trial.owner().host().primary(), options);
  }

  /** Runs the play with this line of the inventory for the owner. */
  Run patchWithOwnerAt(String host, String options) throws Exception {
    TestBed bed = trial.bed;
    write(
        "hosts", "[handoff]\n%s\n%s\n".formatted(host, bed.peerOf(trial.owner()).host().primary()));
    String line = "LC_ALL=C.UTF-8 %s patch.yaml %s".formatted(Tool.ANSIBLE.path(), options);
    List<VirtualMachine> rebooted = new ArrayList<>();
    long began = System.nanoTime();
    var requests = new Requests(trial.request(AwsAccount.ELASTIC_IP));
    var play = CompletableFuture.supplyAsync(() -> bed.shell(line), Thread.ofVirtual()::start);
    try (requests) {
      while (!play.isDone()) {
        Thread.sleep(200);
        for (VirtualMachine node : bed.nodes()) {
          if (node.powerOnIfRebooting()) {
            rebooted.add(node);
          }
        }
      }
    }
    Program.Result result = play.join();
    System.out.printf(
        "%sThe play took %d s. %d requests failed, and the longest gap was %d ms.%n",
        result.output(),
        Duration.ofNanos(System.nanoTime() - began).toSeconds(),
        requests.failed(),
        requests.gap().toMillis());
    return new Run(result.code(), result.output(), rebooted, requests.failed(), requests.gap());
  }

  /** Asserts that the play has succeeded, backup first, and that the cluster can fail over. */
  void assertPatchedBoth(Run run, VirtualMachine formerOwner) {
    assertEquals(0, run.code(), run::output);
    assertEquals(List.of(trial.bed.peerOf(formerOwner), formerOwner), run.rebooted());
    assertEquals("ok", trial.bed.status().get("level").getAsString());
  }

  /** Asserts that the play has stopped for a reason, and that the owner serves and is online. */
  void assertSpared(VirtualMachine owner, Run run, String reason) throws Exception {
    assertNotEquals(0, run.code(), run::output);
    assertTrue(run.output().contains(reason), run::output);
    assertEquals(List.of(trial.bed.peerOf(owner)), run.rebooted());
    try (var requests = new Requests(trial.request(AwsAccount.ELASTIC_IP))) {
      // Long enough for the group to leave again, if the end of the standby had that effect.
      Thread.sleep(Duration.ofSeconds(10));
      assertTrue(requests.gap().toSeconds() < 2, trial.bed.diagnosis());
    }
    assertEquals(owner, trial.owner());
    String status = trial.bed.status().toString();
    assertFalse(status.contains("\"standby\":true"), status);
  }
}
