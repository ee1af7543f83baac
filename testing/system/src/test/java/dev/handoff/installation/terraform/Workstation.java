package dev.handoff.installation.terraform;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.installation.Policies;
import dev.handoff.testing.Program;
import dev.handoff.testing.TerraformMirror;
import dev.handoff.testing.Tool;
import dev.handoff.testing.oci.Tenancy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An operator's shell in an empty directory, with the real handoff, terraform, ssh and aws. */
final class Workstation implements AutoCloseable {

  final Path directory;

  private final Path bin;
  private final Map<String, String> environment;
  private final @Nullable Provider provider;

  Workstation(Path folder, URI moto, String ssh) throws IOException {
    directory = Files.createDirectories(folder.resolve("web"));
    bin = Files.createDirectories(folder.resolve("bin"));
    environment = Terraform.environment(folder, moto);
    provider = Provider.start(Provider.AWS, directory, environment);
    environment.put("TF_REATTACH_PROVIDERS", provider.reattachment());
    environment.put("TF_CLI_ARGS_apply", "-no-color -parallelism=50");
    environment.put("TF_CLI_ARGS_destroy", "-no-color -parallelism=50");
    environment.put("PATH", bin + ":" + System.getenv("PATH"));
    install("terraform", "echo yes | " + Tool.TERRAFORM.path());
    install(
        "sam",
        Tool.SAM_TRANSLATOR.path()
            + " "
            + Policies.root().toAbsolutePath().resolve("testing/system/src/test/python/sam.py"));
    install("aws", Tool.AWS_CLI.path().toString());
    install("ssh", ssh);
    useServicesAt(moto);
  }

  /** Terraform starts Oracle's provider itself, because one process for each alias matters. */
  Workstation(Path folder, Tenancy tenancy, String ssh) throws IOException {
    directory = Files.createDirectories(folder.resolve("web"));
    bin = Files.createDirectories(folder.resolve("bin"));
    provider = null;
    environment = new HashMap<>(TerraformMirror.environment(folder));
    environment.putAll(tenancy.environment("WORK"));
    environment.put("TF_CLI_ARGS", "-no-color");
    environment.put("PATH", bin + ":" + System.getenv("PATH"));
    install("terraform", "echo yes | " + Tool.TERRAFORM.path());
    install("ssh", ssh);
    installHandoff("");
  }

  /** Sets a variable for all that follows. */
  void export(String name, String value) {
    environment.put(name, value);
  }

  /** Sets where handoff finds Lambda and Systems Manager. Terraform finds everything on moto. */
  void useServicesAt(URI services) throws IOException {
    installHandoff(endpoints(services));
  }

  /** Like {@link #useServicesAt}, for the handoff of an unpacked tarball. */
  void usePackage(Path unpacked, URI services) throws IOException {
    install(
        "handoff",
        "%s HOME=%s %s/bin/handoff"
            .formatted(endpoints(services), directory.getParent(), unpacked));
  }

  private static String endpoints(URI services) {
    return "AWS_ENDPOINT_URL_LAMBDA=%1$s AWS_ENDPOINT_URL_SSM=%1$s AWS_ENDPOINT_URL_DYNAMODB=%2$s"
        .formatted(services, DynamoDbLocalServer.shared().endpoint());
  }

  private void installHandoff(String variables) throws IOException {
    Path root = Policies.root().toAbsolutePath().normalize();
    Path commands = root.resolve("cli/commands/target");
    install(
        "handoff",
        String.join(
            " ",
            variables,
            System.getProperty("java.home") + "/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
            "-Dhandoff.home=" + root,
            // Java ignores HOME, and the command refuses to guess while a lab of this user runs.
            "-Duser.home=" + directory.getParent(),
            "-cp \"$(ls %1$s/commands-*.jar | grep -v tests.jar):$(cat %1$s/class-path)\""
                .formatted(commands),
            "dev.handoff.commands.Handoff"));
  }

  private void install(String name, String command) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(bin.resolve(name), "#!/bin/sh\n" + command + " \"$@\"\n"),
        PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Runs a line that must succeed, and returns its output. */
  String type(String line) {
    Program.Result result = attempt(line);
    assertTrue(result.code() == 0, () -> line + "\n" + result.output());
    Terraform.assertNothingIsDeprecated(result.output());
    return result.output();
  }

  /** Runs a line. The test's output gets what the operator would read, except Terraform's. */
  Program.Result attempt(String line) {
    long began = System.nanoTime();
    Program.Result result = Program.shell(line).with(environment).run(directory);
    System.out.printf(
        "$ %s  [%d s]%n%s",
        line,
        (System.nanoTime() - began) / 1_000_000_000,
        line.startsWith("handoff") ? result.output() : "");
    return result;
  }

  @Override
  public void close() throws IOException {
    if (provider != null) {
      provider.close();
    }
  }
}
