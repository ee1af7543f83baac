package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.packages.format.BuildSteps;
import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the script with a fake runtime that copies the class list to the archive. */
class CreateClassArchiveTest {

  private static final String FAKE_JAVA =
      """
      #!/bin/sh
      for argument; do
        case $argument in
          -XX:SharedClassListFile=*) list=${argument#*=} ;;
          -XX:SharedArchiveFile=*) archive=${argument#*=} ;;
        esac
      done
      cat "$list" >"$archive"
      """;

  @TempDir Path home;

  @Test
  void usesOciListOnOci() throws Exception {
    Files.writeString(home.resolve("tag"), "OracleCloud.com\n");

    assertUsesListOf("oci");
  }

  @Test
  void usesAwsListOnAws() throws Exception {
    Files.writeString(home.resolve("tag"), "Amazon EC2\n");

    assertUsesListOf("aws");
  }

  @Test
  void defaultsToAwsList() throws Exception {
    assertUsesListOf("aws");
  }

  @Test
  void failureLeavesNoOldOrPartialArchive() throws Exception {
    Files.writeString(home.resolve("classes.jsa"), "of the previous version");

    assertEquals(1, run().code());

    assertFalse(Files.exists(home.resolve("classes.jsa")));
    assertFalse(Files.exists(home.resolve("classes.jsa.new")));
  }

  private void assertUsesListOf(String cloud) throws Exception {
    Files.writeString(home.resolve("classes-" + cloud + ".lst"), cloud);
    assertEquals("", run().orFail().output());
    assertEquals(cloud, Files.readString(home.resolve("classes.jsa")));
  }

  private Result run() throws Exception {
    assertTrue(
        BuildSteps.write(FAKE_JAVA, home.resolve("runtime/bin/java")).toFile().setExecutable(true));
    Files.writeString(home.resolve("class-path"), "-cp beacon.jar\n");
    Files.copy(
        Path.of("../../infra/release/src/main/beacon/package/find-java"),
        home.resolve("find-java"));
    String script =
        Files.readString(
                Path.of("../../infra/release/src/main/beacon/package/create-class-archive"))
            .replace("/sys/class/dmi/id/chassis_asset_tag", home + "/tag");
    return Program.of("sh", Files.writeString(home.resolve("script"), script).toString()).run();
  }
}
