package dev.handoff.installation.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.init.InitCommand;
import dev.handoff.installation.Infra;
import dev.handoff.installation.Program;
import dev.handoff.installation.Program.Result;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Validates the OCI modules with the real Terraform against an extract of the provider's schema,
 * and runs their tests. Makes no calls to Oracle Cloud.
 */
final class ModulesTest {

  private static StandInProvider provider;

  @TempDir Path folder;

  @BeforeAll
  static void startProvider() throws IOException {
    provider = StandInProvider.start();
  }

  @AfterAll
  static void stopProvider() {
    provider.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"oci", "oci-node", "examples/oci-private-ip", "acceptance/oci"})
  void theTestsOfAModulePass(String module) throws IOException {
    Infra.copy(folder);
    initialise(module);

    Result result = terraform(module, "test", "-no-color");

    assertEquals(0, result.code(), result::output);
    assertTrue(
        result.output().matches("(?s).*Success! [1-9]\\d* passed, 0 failed.*"), result::output);
  }

  @Test
  void theExampleIsValid() throws IOException {
    Infra.copy(folder);
    initialise("examples/oci-private-ip");

    Result result = terraform("examples/oci-private-ip", "validate", "-no-color");

    assertEquals(0, result.code(), result::output);
  }

  /** As `terraform output -raw spec` would write it, from what the mock made. */
  @Test
  void exampleSpecIsValid() throws IOException {
    Infra.copy(folder);
    initialise("examples/oci-private-ip");

    String reported =
        terraform("examples/oci-private-ip", "test", "-verbose", "-no-color").output();

    Matcher spec = Pattern.compile("(?ms)^spec *= <<-EOT$(.*?)^EOT$").matcher(reported);
    assertTrue(spec.find(), reported);
    SpecResult read = SpecReader.read("cluster.yaml", spec.group(1).stripIndent());
    assertInstanceOf(SpecResult.Valid.class, read, spec.group(1) + read);
  }

  /** Machines write their objects until they are gone, and a bucket must be empty to be removed. */
  @Test
  void anAcceptanceRunRemovesTheObjectsOfItsMachinesAfterThem() throws IOException {
    Infra.copy(folder);
    initialise("acceptance/oci");

    String graph = terraform("acceptance/oci", "graph").output();

    String urls = "\"oci_objectstorage_preauthrequest.this\"";
    assertTrue(graph.contains(urls + " -> \"oci_objectstorage_object.message\""), graph);
    assertTrue(graph.contains("\"oci_core_instance.client\" -> " + urls), graph);
  }

  /** Verifies that the check catches a wrong name, a wrong type or an omission. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "state.tf|access_type|acces_type|An argument named \"acces_type\" is not expected",
        "state.tf|object_name_filter {|object_filter {|Blocks of type \"object_filter\" are not",
        "messages.tf|protocol       = \"EMAIL\"||The argument \"protocol\" is required",
        "alarms.tf|is_enabled            = true|is_enabled = \"maybe\"|a bool is required",
        "state.tf|oci_streaming_stream_pool|oci_stream_pool|does not support resource type"
      })
  void whatTheProviderDoesNotKnowIsNoticed(
      String file, String right, String wrong, String complaint) throws IOException {
    Infra.copy(folder);
    Path path = folder.resolve("terraform/oci/" + file);
    String text = Files.readString(path);
    String changed = text.replace(right, wrong == null ? "" : wrong);
    assertNotEquals(text, changed, "there is no " + right);
    Files.writeString(path, changed);
    initialise("examples/oci-private-ip");

    Result result = terraform("examples/oci-private-ip", "validate", "-no-color");

    String reported = result.output().replaceAll("[\\s│]+", " ");
    assertNotEquals(0, result.code(), reported);
    assertTrue(reported.contains(complaint), reported);
  }

  @Test
  void initWritesTerraformThatGrantsWhatTheSpecNeeds() throws IOException {
    Infra.copy(folder.resolve("infra"));
    Path project = folder.resolve("terraform/web");
    String options =
        "--cloud oci --offline --node y,n --address route --ip 192.168.9.9 --service none"
            + " --region eu-frankfurt-1 --compartment ocid1.compartment.oc1..c"
            + " --image fra.ocir.io/space/handoff:1";
    InitCommand init =
        new InitCommand(
            (_, _, _) -> {
              throw new IOException("offline");
            },
            folder,
            Optional::empty);
    new CommandLine(init)
        .setOut(new PrintWriter(new StringWriter()))
        .execute((options.replace(' ', '\n') + "\n--output=" + project).split("\n", -1));
    try (var test = ModulesTest.class.getResourceAsStream("init.tftest.hcl")) {
      Files.copy(Objects.requireNonNull(test), project.resolve("init.tftest.hcl"));
    }
    initialise("web");

    Result unfinished = terraform("web", "test", "-no-color");
    Path spec = project.resolve("cluster.yaml");
    Files.writeString(spec, Files.readString(spec).replace("FILL-IN-", "oc1.."));
    Result finished = terraform("web", "test", "-no-color");

    assertTrue(unfinished.output().contains("still has placeholders"), unfinished::output);
    assertTrue(finished.output().contains("1 passed, 0 failed"), finished::output);
    assertEquals("", terraform("web", "fmt", "-check", "-diff").output());
  }

  @Test
  void everythingIsFormatted() throws IOException {
    Infra.copy(folder);

    Result result = terraform("", "fmt", "-check", "-recursive", "-diff");

    assertEquals(0, result.code(), result::output);
  }

  private void initialise(String module) throws IOException {
    Result result = terraform(module, "init", "-input=false", "-no-color", "-backend=false");
    assertEquals(0, result.code(), result::output);
  }

  private Result terraform(String module, String... args) throws IOException {
    String[] all = new String[args.length + 1];
    all[0] = "-chdir=" + folder.resolve("terraform").resolve(module);
    System.arraycopy(args, 0, all, 1, args.length);
    Path configuration = folder.resolve("terraformrc");
    Files.writeString(configuration, "disable_checkpoint = true\n");
    return Program.require("terraform", all)
        .with(
            Map.of(
                "TF_CLI_CONFIG_FILE",
                configuration.toString(),
                "CHECKPOINT_DISABLE",
                "1",
                "TF_IN_AUTOMATION",
                "1",
                "TF_REATTACH_PROVIDERS",
                provider.reattachment()))
        .run(folder);
  }
}
