package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Built;
import dev.handoff.testbed.DebianTree;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Installs the command from the release's package into a clean tree without Java, and uses it
 * without privileges. The first test checks the installation, and the last one removes it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // The tree is set before the first test.
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP})
abstract class InstalledCommandCase {

  DebianTree tree;

  abstract void install() throws Exception;

  /** Returns the differences that the package manager finds in the installed files. */
  abstract String verify() throws Exception;

  abstract void remove() throws Exception;

  /** Returns the release's file that matches a pattern. */
  static Path released(String glob) throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Built.folder().resolve("release"), glob)) {
      return files.iterator().next().toAbsolutePath();
    }
  }

  @BeforeAll
  void installsIntoCleanTree() throws Exception {
    tree = DebianTree.clean(getClass().getSimpleName());
    assertEquals("", asUser("command -v java mvn || true"));
    install();
  }

  @Test
  @Order(1)
  void installedFilesMatchThePackage() throws Exception {
    assertEquals("", verify());
  }

  @Test
  void playsTheQuickstart() throws Exception {
    String output =
        asUser("handoff lab --scenario /usr/share/handoff/examples/quickstart/scenario.yaml");

    assertTrue(output.contains("Every check passed"), output);
  }

  @Test
  void initWritesAValidProject() throws Exception {
    asUser(
        "handoff init --cloud aws --address elastic-ip --node a --node b --service haproxy --offline --output project");
    // Without an account, init leaves the ids for the user to fill in.
    asUser("sed -i 's/FILL-IN-address/0c/; s/FILL-IN-/0/' project/cluster.yaml");

    asUser("handoff validate project/cluster.yaml");
    asUser("cd project/vendor && ls terraform/aws-node/role.tf handoff-aws-lambda.zip");
  }

  @Test
  void helpListsNoTestTool() throws Exception {
    String help = asUser("handoff --help; handoff lab --help");

    for (String tool : List.of("chaos", "simulate ", "acceptance", "--endpoint")) {
      assertFalse(help.contains(tool), help);
    }
  }

  /** This is what makes the start fast. A time limit would depend on the machine's load. */
  @Test
  void helpLoadsItsClassesFromTheArchive() throws Exception {
    String log = asUser("HANDOFF_JAVA_OPTIONS=-Xlog:class+load handoff --help");

    assertTrue(log.contains("dev.handoff.commands.Handoff source: shared objects file"), log);
  }

  @Test
  void bashCompletesCommands() throws Exception {
    String script =
        """
        . /usr/share/bash-completion/completions/handoff
        COMP_WORDS=(handoff valid) COMP_CWORD=1 COMP_LINE='handoff valid'
        $(complete -p handoff | sed 's/.*-F //; s/ .*//')
        echo "${COMPREPLY[@]}"
        """;

    assertEquals("validate\n", asUser(script));
  }

  @Test
  void installsManPages() throws Exception {
    assertEquals(
        asUser("handoff man status"), asUser("zcat /usr/share/man/man1/handoff-status.1.gz"));
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void removalLeavesNothing() throws Exception {
    remove();

    assertEquals("", tree.run("find", "/usr", "-name", "*handoff*").orFail().output());
  }

  private String asUser(String script) throws Exception {
    return tree.run(
            "setpriv",
            "--reuid=nobody",
            "--regid=nogroup",
            "--clear-groups",
            "env",
            "--chdir=/tmp",
            "HOME=/tmp",
            "bash",
            "-c",
            script)
        .orFail()
        .output();
  }
}
