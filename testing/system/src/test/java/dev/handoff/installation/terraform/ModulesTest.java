package dev.handoff.installation.terraform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.init.InitCommand;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.installation.Infra;
import dev.handoff.installation.Policies;
import dev.handoff.installation.monitoring.DocumentedAlarms;
import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.TerraformMirror;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Validates the modules against the real providers, and runs their own tests. Those mock the
 * providers' answers, so nothing calls a cloud.
 */
@Requires(Tool.TERRAFORM)
final class ModulesTest {

  static final List<String> TESTED_MODULES =
      List.of(
          "aws",
          "aws-node",
          "examples/web-servers",
          "examples/nat",
          "acceptance/aws",
          "oci",
          "oci-node",
          "examples/oci-private-ip",
          "acceptance/oci");

  private static final Map<String, Result> TEST_RESULTS = new HashMap<>();

  @TempDir Path folder;

  static List<String> testedModulesWithASpec() {
    Path modules = Policies.root().resolve("infra/terraform");
    return TESTED_MODULES.stream()
        .filter(module -> Files.exists(modules.resolve(module).resolve("cluster.yaml.tftpl")))
        .toList();
  }

  @BeforeEach
  void copyModules() throws IOException {
    Infra.copy(folder.resolve("infra"));
  }

  @ParameterizedTest
  @FieldSource("TESTED_MODULES")
  void theTestsOfAModulePass(String module) throws IOException {
    Result result = runTestsOnce(module);

    assertEquals(0, result.code(), result::output);
    Terraform.assertNothingIsDeprecated(result.output());
    assertTrue(
        result.output().matches("(?s).*Success! [1-9]\\d* passed, 0 failed.*"), result::output);
  }

  @Test
  void theOracleExampleIsValid() throws IOException {
    Result result = run("examples/oci-private-ip", "validate", "-no-color");

    assertEquals(0, result.code(), result::output);
  }

  /** The pool example has no tests of its own. {@code TerraformIT} reads its spec. */
  @ParameterizedTest
  @MethodSource("testedModulesWithASpec")
  void everySpecThatAModuleRendersIsValid(String module) throws IOException {
    for (String spec : findInStates(module, "(?ms)^spec *= <<-EOT$(.*?)^EOT$")) {
      SpecResult read = SpecReader.read("cluster.yaml", spec.stripIndent());

      assertInstanceOf(SpecResult.Valid.class, read, read + spec);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "examples/web-servers, duty, AWS_DEFAULT",
    "acceptance/aws, acceptance-duty22, AWS_ALL",
    "examples/oci-private-ip, duty, ORACLE"
  })
  void anInstallationHasTheAlarmsThatTheManualNames(
      String module, String installation, DocumentedAlarms alarms) throws IOException {
    String alarmName =
        "(?ms)^resource \"\\w+_alarm\".*? (?:alarm|display)_name += \"" + installation + "-(.*?)\"";

    assertEquals(alarms.inReference(), findInStates(module, alarmName));
  }

  /** Machines write their objects until they are gone, and a bucket must be empty to be removed. */
  @Test
  void anAcceptanceRunRemovesTheObjectsOfItsMachinesAfterThem() throws IOException {
    String graph = run("acceptance/oci", "graph").output();

    String urls = "\"oci_objectstorage_preauthrequest.this\"";
    assertTrue(graph.contains(urls + " -> \"oci_objectstorage_object.message\""), graph);
    assertTrue(graph.contains("\"oci_core_instance.client\" -> " + urls), graph);
  }

  @ParameterizedTest
  @CsvSource({
    "examples/web-servers/main.tf, ../../aws-node, ../../missing, Unreadable module directory",
    "examples/web-servers/versions.tf, hashicorp/aws, hashicorp/missing, hashicorp/missing",
    "examples/web-servers/versions.tf, '>= 6.46, < 7.0', < 1.0, no available releases match"
  })
  void aWrongSourceOrVersionIsNoticed(String file, String right, String wrong, String complaint)
      throws IOException {
    replace(file, right, wrong);

    var failure =
        assertThrows(IllegalStateException.class, () -> run("examples/web-servers", "validate"));

    String reported = String.valueOf(failure.getMessage()).replaceAll("\\s+", " ");
    assertTrue(reported.contains(complaint), reported);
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
  void whatOraclesProviderDoesNotKnowIsNoticed(
      String file, String right, String wrong, String complaint) throws IOException {
    replace("oci/" + file, right, wrong == null ? "" : wrong);

    Result result = run("examples/oci-private-ip", "validate", "-no-color");

    String reported = result.output().replaceAll("[\\s│]+", " ");
    assertNotEquals(0, result.code(), reported);
    assertTrue(reported.contains(complaint), reported);
  }

  @Test
  void initWritesTerraformThatGrantsWhatTheSpecNeeds() throws IOException {
    Path project = folder.resolve("web");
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

    try (Terraform terraform = Terraform.offline(Provider.ORACLE, project)) {
      Result unfinished = terraform.run("test", "-no-color");
      Path spec = project.resolve("cluster.yaml");
      Files.writeString(spec, Files.readString(spec).replace("FILL-IN-", "oc1.."));
      Result finished = terraform.run("test", "-no-color");

      assertTrue(unfinished.output().contains("still has placeholders"), unfinished::output);
      assertTrue(finished.output().contains("1 passed, 0 failed"), finished::output);
      assertEquals("", terraform.run("fmt", "-check", "-diff").output());
    }
  }

  @Test
  void everythingIsFormatted() throws IOException {
    Result result =
        Program.of(Tool.TERRAFORM, "fmt", "-check", "-recursive", "-diff")
            .with(TerraformMirror.environment(folder))
            .run(modules());

    assertEquals(0, result.code(), result::output);
  }

  private Path modules() {
    return folder.resolve("infra/terraform");
  }

  private void replace(String file, String right, String wrong) throws IOException {
    Path path = modules().resolve(file);
    String text = Files.readString(path);
    assertTrue(text.contains(right), file + " has no " + right);
    Files.writeString(path, text.replace(right, wrong));
  }

  /** Returns the first group of each match in the states that a module's tests have created. */
  private Set<String> findInStates(String module, String regex) throws IOException {
    String output = runTestsOnce(module).output();
    Set<String> found = new TreeSet<>();
    Pattern.compile(regex).matcher(output).results().forEach(match -> found.add(match.group(1)));
    assertNotEquals(Set.of(), found, output);
    return found;
  }

  /**
   * Returns the result of a module's tests, which is cached because they are slow. A module with a
   * spec is a whole installation, and also prints its state after each run.
   */
  private Result runTestsOnce(String module) throws IOException {
    Result result = TEST_RESULTS.get(module);
    if (result == null) {
      boolean printsStates = testedModulesWithASpec().contains(module);
      result = run(module, "test", "-no-color", "-verbose=" + printsStates);
      TEST_RESULTS.put(module, result);
    }
    return result;
  }

  private Result run(String module, String... arguments) throws IOException {
    String provider = module.contains("oci") ? Provider.ORACLE : Provider.AWS;
    try (Terraform terraform = Terraform.offline(provider, modules().resolve(module))) {
      return terraform.run(arguments);
    }
  }
}
