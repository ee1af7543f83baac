package dev.handoff.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.cli.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests the command's steps before it creates anything. */
final class AcceptanceCommandTest {

  private static final String RUNNING =
      """
      {"id": "acceptance-duty22", "phase": "testing", "begun": "2026-12-20T02:00:00Z",
       "target": {"cloud": "aws", "region": "eu-central-1", "account": "123456789012",
                  "endpoint": "http://127.0.0.1:1"}}
      """;

  @TempDir private Path folder = Path.of("");
  private String err = "";

  /** Installs a stub that records any call. These tests must create nothing. */
  @BeforeEach
  void installTerraform() throws IOException {
    Path program =
        Files.writeString(
            folder.resolve("terraform"), "#!/bin/sh\ntouch " + folder.resolve("was-run") + "\n");
    assertTrue(program.toFile().setExecutable(true));
    Files.writeString(folder.resolve("beacon.rpm"), "");
    Files.writeString(folder.resolve("function.zip"), "");
  }

  private int handoff(String... args) {
    return handoff(Map.of("PATH", folder.toString()), args);
  }

  private int handoff(Map<String, String> environment, String... args) {
    List<String> all = new ArrayList<>(List.of("acceptance", "--region", "eu-central-1"));
    all.addAll(List.of("--folder", folder.resolve("run").toString()));
    all.addAll(List.of(args));
    StringWriter output = new StringWriter();
    CommandLine line = Tools.commandLine(environment);
    line.setOut(new PrintWriter(output, true));
    line.setErr(new PrintWriter(output, true));
    int code = line.execute(all.toArray(String[]::new));
    err = output.toString();
    assertFalse(Files.exists(folder.resolve("was-run")), "terraform was run: " + err);
    return code;
  }

  private int local(String... more) {
    return local(1, more);
  }

  private int local(int port, String... more) {
    List<String> args = new ArrayList<>(List.of("--endpoint", "http://127.0.0.1:" + port));
    args.addAll(List.of("--package", folder.resolve("beacon.rpm").toString()));
    args.addAll(List.of("--function", folder.resolve("function.zip").toString()));
    args.addAll(List.of(more));
    return handoff(args.toArray(String[]::new));
  }

  @Test
  void withoutTerraformItSaysHowToInstallIt() {
    assertEquals(ExitCode.BAD_INPUT, handoff(Map.of("PATH", ""), "--yes"));

    assertTrue(err.contains("install Terraform 1.9 or later"), err);
  }

  @Test
  void costAndContentArePrintedAndNothingIsCreatedWithoutConsent() throws IOException {
    InputStream former = System.in;
    System.setIn(new ByteArrayInputStream("no\n".getBytes(StandardCharsets.UTF_8)));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertEquals(ExitCode.BAD_INPUT, local(server.getLocalPort()), err);
    } finally {
      System.setIn(former);
    }

    assertTrue(err.contains("Expected cost: at most 0.0"), err);
    assertTrue(err.contains("two nodes and a client"), err);
    assertTrue(err.contains("nothing was created"), err);
    assertFalse(Files.exists(folder.resolve("run")));
  }

  @Test
  void failsFastIfLocalServerIsUnreachable() {
    assertEquals(ExitCode.UNREACHABLE, local("--yes"), err);

    assertTrue(err.startsWith("no server answers at http://127.0.0.1:1"), err);
    assertFalse(Files.exists(folder.resolve("run")));
  }

  @Test
  void rejectsInvalidEmailAddress() {
    assertEquals(ExitCode.BAD_INPUT, local("--email", "ops"), err);

    assertEquals("--email: 'ops' is not an e-mail address", err.strip());
  }

  @Test
  void aPackageForAnotherProcessorIsRefused() throws IOException {
    Path arm = Files.writeString(folder.resolve("handoff-beacon-1.0.aarch64.rpm"), "");
    String function = folder.resolve("function.zip").toString();

    assertEquals(
        ExitCode.BAD_INPUT, handoff("--function", function, "--package", arm.toString()), err);

    assertTrue(err.contains("the nodes are x86_64"), err);
  }

  @Test
  void rejectsRealAwsAsEndpoint() {
    assertEquals(
        ExitCode.BAD_INPUT,
        handoff("--yes", "--endpoint", "https://ec2.eu-central-1.amazonaws.com"));

    assertTrue(err.contains("is AWS itself"), err);
  }

  private void leaveUnfinishedRun() throws IOException {
    Path run = Files.createDirectories(folder.resolve("run"));
    Files.createFile(run.resolve("handoff-acceptance.lock"));
    Files.writeString(run.resolve("run.json"), RUNNING);
  }

  @Test
  void keepsUnfinishedRun() throws IOException {
    leaveUnfinishedRun();

    assertEquals(ExitCode.BAD_INPUT, local("--yes"), err);

    assertTrue(err.contains("--resume continues it, --destroy removes it"), err);
    assertEquals(RUNNING, Files.readString(folder.resolve("run/run.json")));
  }

  @Test
  void refusesToResumeOnAnotherTarget() throws IOException {
    leaveUnfinishedRun();

    assertEquals(ExitCode.BAD_INPUT, handoff("--destroy", "--endpoint", "http://127.0.0.1:2"), err);

    assertTrue(err.contains("choose the same account, region and endpoint"), err);
  }

  @Test
  void resumeRequiresARun() {
    assertEquals(ExitCode.BAD_INPUT, handoff("--resume"), err);

    assertTrue(err.contains("no unfinished run is there"), err);
    assertFalse(Files.exists(folder.resolve("run")));
  }

  @Test
  void oracleCloudNeedsACompartmentAndAnImage() {
    assertEquals(ExitCode.BAD_INPUT, handoff("--cloud", "oci", "--yes"), err);
    assertTrue(err.contains("--compartment"), err);

    assertEquals(
        ExitCode.BAD_INPUT,
        handoff("--cloud", "oci", "--yes", "--compartment", "ocid1.compartment.oc1..c"),
        err);
    assertTrue(err.contains("--image"), err);
  }
}
