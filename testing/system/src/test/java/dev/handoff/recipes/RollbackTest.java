package dev.handoff.recipes;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.SteadyClient;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Types the commands of the upgrade guide, to a {@link LaterVersion} and back. Only {@code
 * terraform apply} is imitated, and {@code handoff doctor} is left out because the test bed has no
 * IAM.
 */
@Requires(Tool.SSH)
final class RollbackTest extends RecipeCase {

  // The folders of the two commands.
  private static final String EARLIER = "handoff";
  private static final String LATER = "later";

  RollbackTest() {
    super(Recipe.HAPROXY, SshLogin.PACKAGES);
  }

  @Test
  void losesNoRequestAndFailsOverAfterwards() throws Exception {
    TestBed bed = trial.bed;
    StoredCluster stored = bed.stored("web");
    String earlier = String.valueOf(stored.record().observations().controllerVersion());
    Files.writeString(
        Files.createDirectory(bed.folder().resolve("vendor")).resolve("VERSION"), earlier);
    SshLogin.allow(bed);
    LaterVersion.make(bed.folder().resolve(EARLIER), bed.folder().resolve(LATER));
    VirtualMachine owner = trial.owner();
    ClosedPort fault = new ClosedPort(bed, bed.peerOf(owner));

    String url = "http://" + AwsAccount.ELASTIC_IP + "/";
    try (var client = new SteadyClient(trial.clients(), url, bed.folder().resolve("answers"))) {
      follow(LATER, Excerpt.UPGRADE_WITH_TERRAFORM);
      follow(LATER, Excerpt.UPGRADE_BEACONS);
      awaitVersion(stored, LaterVersion.NUMBER);
      storeWhatIsNew(stored, fault);

      follow(EARLIER, Excerpt.ROLL_BACK_BEACONS);
      follow(EARLIER, Excerpt.ROLL_BACK_WITH_TERRAFORM);
      fault.remove();
      awaitVersion(stored, earlier);
      trial.awaitRest();
      client.assertAllAnswersAre("answered by 10.0.8.10", "answered by 10.0.8.11");
    }

    assertEquals(owner, trial.owner());
    String history = type(EARLIER, "handoff history");
    assertTrue(
        history.contains(LaterVersion.EVENT) && history.contains(LaterVersion.WARNING), history);
    play(Event.POWER_LOSS);
  }

  private void storeWhatIsNew(StoredCluster stored, ClosedPort fault) {
    type(LATER, "handoff standby " + fault.node().name());
    type(LATER, "handoff online " + fault.node().name());
    fault.add();
    await("the warning's mail")
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofSeconds(5))
        .until(() -> {
          trial.bed.lambda().runSchedule();
          return trial.bed.api().mails().stream()
              .anyMatch(mail -> mail.subject().contains("as a backup"));
        });
    String items = stored.items().toString();
    for (String name : List.of(LaterVersion.WARNING, LaterVersion.EVENT, LaterVersion.MEMBER)) {
      assertTrue(items.contains(name), () -> name + " is not in " + items);
    }
  }

  private void awaitVersion(StoredCluster stored, String version) throws Exception {
    trial.bed.await(
        "the function " + version,
        () -> version.equals(stored.record().observations().controllerVersion()));
    for (VirtualMachine node : trial.bed.nodes()) {
      trial.bed.await(
          "the beacon " + version,
          () ->
              stored
                  .beat(node)
                  .filter(beat -> version.equals(beat.beacon().version()))
                  .isPresent());
    }
  }

  private void follow(String command, Excerpt steps) throws Exception {
    for (String line : steps.lines()) {
      if (line.equals("terraform apply")) {
        deployVendorFolder();
      } else if (!line.equals("handoff doctor")) {
        type(command, line);
      }
    }
  }

  private String type(String command, String line) {
    String output =
        trial
            .bed
            .shell("PATH=$PWD/%s/bin:$PWD:$PATH; %s".formatted(command, line))
            .orFail()
            .output();
    System.out.println(command + "$ " + line + "\n" + output);
    return output;
  }

  /** Runs the function in {@code vendor/}, and writes Terraform's output for {@code enroll}. */
  private void deployVendorFolder() throws Exception {
    Path folder = trial.bed.folder();
    trial.bed.replaceFunction(folder.resolve("vendor/handoff-aws-lambda.zip"));
    JsonObject beacons = new JsonObject();
    for (VirtualMachine node : trial.bed.nodes()) {
      beacons.addProperty(node.name(), node.sh("cat /etc/handoff/beacon.yaml") + "\n");
    }
    Path file = folder.resolve("deployment.json");
    JsonObject deployment = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    deployment.addProperty("version", Files.readString(folder.resolve("vendor/VERSION")).strip());
    deployment.add("beacons", beacons);
    Files.writeString(file, deployment.toString());
  }
}
