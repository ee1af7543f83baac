package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Samples;
import dev.handoff.lab.client.LabFile;
import dev.handoff.ui.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests controller selection. */
@SuppressWarnings("NullAway.Init") // set before each test
final class TargetOptionsTest {

  @TempDir private Path home = Path.of("");
  private TestInstallation world;

  @BeforeEach
  void start() {
    world = new TestInstallation(home);
    world.addCluster(Samples.spec("web", 2));
  }

  @AfterEach
  void stop() {
    world.close();
  }

  @Test
  void theEnvironmentNamesADeployment() {
    world.environment.put("HANDOFF_DEPLOYMENT", world.file.toString());

    assertEquals(ExitCode.DONE, world.run("failcount"), world::err);
  }

  @Test
  void findsTheDeploymentInTheWorkingDirectory() throws Exception {
    Path project = Files.createDirectory(home.resolve("project"));
    Files.copy(world.file, project.resolve("deployment.json"));
    world.set("user.dir", project.toString());

    assertEquals(ExitCode.DONE, world.run("failcount"), world::err);
  }

  @Test
  void optionOverridesEnvironment() {
    world.environment.put("HANDOFF_STACK", "another");
    world.environment.put("HANDOFF_DEPLOYMENT", "another");

    assertEquals(ExitCode.DONE, world.handoff("failcount"), world::err);
  }

  @Test
  void rejectsTwoTargetOptions() {
    assertEquals(ExitCode.BAD_INPUT, world.handoff("status", "--stack", "prod"));
    assertTrue(world.err().contains("give one of them"), world.err());
    assertEquals(ExitCode.BAD_INPUT, world.handoff("status", "--endpoint", "http://127.0.0.1:1"));
  }

  @Test
  void rejectsTwoTargetVariables() {
    world.environment.put("HANDOFF_STACK", "prod");
    world.environment.put("HANDOFF_DEPLOYMENT", world.file.toString());

    assertEquals(ExitCode.BAD_INPUT, world.run("status"));
    assertTrue(world.err().contains("both HANDOFF_STACK and HANDOFF_DEPLOYMENT"), world.err());
  }

  @Test
  void cloudOptionChoosesBetweenVariables() {
    world.environment.put("HANDOFF_STACK", "prod");
    world.environment.put("HANDOFF_DEPLOYMENT", home.resolve("oracle.json").toString());

    assertEquals(ExitCode.BAD_INPUT, world.run("status", "--cloud", "oci"));
    assertTrue(world.err().contains("oracle.json: there is no such file"), world.err());
    world.environment.remove("AWS_REGION");
    world.set("aws.configFile", home.resolve("none").toString());
    assertEquals(ExitCode.BAD_INPUT, world.run("status", "--cloud", "aws"));
    assertTrue(world.err().contains("the region of stack 'prod' is unknown"), world.err());
  }

  @Test
  void rejectsCloudMismatch() {
    assertEquals(ExitCode.BAD_INPUT, world.handoff("destroy", "--yes", "--cloud", "oci"));
    assertTrue(world.err().contains("it is on AWS, not on Oracle Cloud (--cloud)"), world.err());
    assertEquals(ExitCode.DONE, world.handoff("failcount", "--cloud", "aws"), world::err);
  }

  @Test
  void aStackIsOnAws() {
    assertEquals(ExitCode.BAD_INPUT, world.run("status", "--stack", "prod", "--cloud", "oci"));
    assertTrue(world.err().contains("a stack is on AWS"), world.err());
  }

  @Test
  void cloudOptionRequiresInstallation() {
    assertEquals(ExitCode.BAD_INPUT, world.run("status", "--cloud", "oci"));
    assertTrue(
        world.err().contains("no installation on Oracle Cloud is selected; use --deployment FILE"),
        world.err());
    assertEquals(ExitCode.BAD_INPUT, world.run("status", "--cloud", "aws"));
    assertTrue(world.err().contains("--stack NAME or --deployment FILE"), world.err());
  }

  @Test
  void rejectsCloudOptionForLab() {
    assertEquals(
        ExitCode.BAD_INPUT,
        world.run("status", "--endpoint", "http://127.0.0.1:1", "--cloud", "oci"));
    assertTrue(world.err().contains("--endpoint names a lab"), world.err());
  }

  @Test
  void listsOptionsIfThereIsNoTarget() {
    assertEquals(ExitCode.UNREACHABLE, world.run("status"));
    assertTrue(world.err().contains("No deployment found. Pass --deployment FILE"), world.err());
    assertTrue(world.err().contains("handoff lab"), world.err());
  }

  @Test
  void leftoverVariableDoesNotTargetProductionWhileLabRuns() throws Exception {
    world.environment.put("HANDOFF_DEPLOYMENT", world.file.toString());

    try (LabFile _ = LabFile.write(LabFile.directory(), "toy", "http://127.0.0.1:1", "token")) {
      assertEquals(ExitCode.BAD_INPUT, world.run("destroy", "--yes"));
    }

    assertTrue(world.err().contains("a lab of cluster toy is running; choose one"), world.err());
    assertTrue(world.front.invoked().isEmpty(), "the function was invoked");
  }

  @Test
  void stackRequiresRegion() {
    world.environment.remove("AWS_REGION");
    world.set("aws.configFile", home.resolve("none").toString());

    assertEquals(ExitCode.BAD_INPUT, world.run("status", "--stack", "prod"));
    assertTrue(world.err().contains("--region"), world.err());
  }

  @Test
  void explainsHowToGetCredentials() {
    System.clearProperty("aws.accessKeyId");
    world.set("aws.disableEc2Metadata", "true");
    world.set("aws.configFile", home.resolve("none").toString());
    world.set("aws.sharedCredentialsFile", home.resolve("none").toString());

    assertEquals(ExitCode.UNREACHABLE, world.handoff("status"));
    assertTrue(world.err().startsWith("there are no AWS credentials"), world.err());
    assertTrue(world.err().contains("aws sso login"), world.err());
    assertEquals(ExitCode.FAILED, world.handoff("doctor"));
    assertTrue(world.out().startsWith("fail  credentials"), world.out());
  }

  @Test
  void rejectsRegionMismatch() {
    assertEquals(ExitCode.BAD_INPUT, world.handoff("status", "--region", "us-east-1"));
    assertTrue(world.err().contains("not in us-east-1"), world.err());
  }

  @Test
  void rejectsInvalidDeploymentFile() throws Exception {
    Files.writeString(world.file, "{}");
    assertEquals(ExitCode.BAD_INPUT, world.handoff("status"));
    assertTrue(world.err().startsWith(world.file + ": 'region' is missing"), world.err());

    Files.delete(world.file);
    assertEquals(ExitCode.BAD_INPUT, world.handoff("status"));
    assertTrue(world.err().contains("there is no such file"), world.err());
  }
}
