package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.TerraformMirror;
import dev.handoff.testing.Tool;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.Principal;
import dev.handoff.testing.oci.Tenancy;
import dev.handoff.tools.acceptance.oci.OciTestbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies and destroys the acceptance module with Oracle's real provider against our emulator. No
 * instance boots there, so the test only opens the outputs, and runs no check.
 *
 * <p>It runs on demand, because the provider sleeps for five minutes after it has deleted the
 * functions' application.
 */
@OnDemand
@Requires(Tool.TERRAFORM)
final class AcceptanceOnOracleIT {

  @TempDir private Path folder = Path.of("");

  private final Map<String, String> environment = new HashMap<>();

  @Test
  void theModuleGivesUsableOutputsAndLeavesNothing() throws Exception {
    copyModules();
    try (Tenancy tenancy = new Tenancy(Duration.ofSeconds(1), folder)) {
      environment.putAll(tenancy.environment("TEST"));
      environment.putAll(TerraformMirror.environment(folder));
      environment.put("OCI_CONFIG_FILE_PROFILE", "TEST");
      Files.writeString(module().resolve("beacon.rpm"), "no instance installs it");
      Files.writeString(
          module().resolve("terraform.tfvars"),
          """
          tenancy_id     = "%s"
          compartment_id = "%s"
          region         = "%s"
          image          = "fra.ocir.io/localns/handoff:1.0"
          beacon         = "beacon.rpm"
          iam_delay      = 2
          """
              .formatted(Principal.TENANCY, LocalOci.COMPARTMENT, LocalOci.REGION));

      terraform("init");
      terraform("apply", "-auto-approve");

      assertEquals(3, tenancy.records.of("instance").size());
      // The public client starts at once. Its address must not lead out of this machine.
      Path outputs = terraform("output", "-json");
      Files.writeString(
          outputs,
          Files.readString(outputs).replace(Outputs.read(outputs).publicIp(), "127.0.0.1"));
      try (Testbed testbed = OciTestbed.open(Outputs.read(outputs), environment)) {
        assertEquals(3, testbed.clients().size());
      }

      terraform("destroy", "-auto-approve");

      assertEquals(List.of(), tenancy.records.ids());
    }
  }

  private Path module() {
    return folder.resolve("terraform/acceptance/oci");
  }

  /** Copies the modules without the state of a run that somebody has made in this clone. */
  private void copyModules() throws IOException {
    Path infra = Path.of(System.getProperty("basedir", "")).toAbsolutePath().resolve("../../infra");
    for (String part : List.of("policies", "terraform")) {
      try (Stream<Path> files = Files.walk(infra.resolve(part))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String name = infra.relativize(file).toString();
          if (!name.contains(".terraform") && !name.contains(".tfstate")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.copy(file, folder.resolve(name));
          }
        }
      }
    }
  }

  /** Runs Terraform, and returns the file with its standard output. */
  private Path terraform(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Tool.TERRAFORM.path().toString()));
    command.addAll(List.of(arguments));
    Path out = folder.resolve(arguments[0] + ".out");
    Path err = folder.resolve(arguments[0] + ".err");
    ProcessBuilder builder = new ProcessBuilder(command).directory(module().toFile());
    builder.environment().putAll(environment);
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      assertTrue(process.waitFor(15, TimeUnit.MINUTES), Files.readString(out));
      assertEquals(0, process.exitValue(), Files.readString(err));
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    return out;
  }
}
