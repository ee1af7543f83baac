package dev.handoff.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests what the command refuses before it calls a cloud. */
final class AcceptanceCommandTest {

  private static final String SPEC =
      """
      cluster: acceptance
      nodes: {node-a: {}}
      groups: {front: {resources: {web: {type: systemd, unit: web}}}}
      """;

  @TempDir private Path folder = Path.of("");
  private final StringWriter printed = new StringWriter();

  private static Map<String, Object> onAws(String installation) {
    Map<String, String> deployment =
        Map.of(
            "region", "eu-central-1",
            "account", "123456789012",
            "tables", installation,
            "function", "arn:aws:lambda:eu-central-1:123456789012:function:f:live");
    return new HashMap<>(
        Map.of(
            "deployment",
            deployment,
            "spec",
            SPEC,
            "public_ip",
            "127.0.0.1",
            "pages",
            "https://127.0.0.1/pages",
            "alerts",
            "https://127.0.0.1/queue",
            "client",
            "i-1"));
  }

  private static Map<String, Object> onOci(String installation) {
    Map<String, String> deployment =
        Map.of(
            "cloud", "oci",
            "region", "eu-frankfurt-1",
            "compartment", "ocid1.compartment.oc1..c",
            "namespace", "space",
            "bucket", installation,
            "function", "ocid1.fnfunc.oc1..f",
            "functionEndpoint", "https://127.0.0.1");
    Map<String, String> messages =
        Map.of("client", "https://127.0.0.1/c", "node-a", "https://127.0.0.1/a");
    return new HashMap<>(
        Map.of(
            "deployment",
            deployment,
            "spec",
            SPEC,
            "public_ip",
            "127.0.0.1",
            "messages",
            messages));
  }

  private Path file() {
    return folder.resolve("outputs.json");
  }

  private void save(Map<String, Object> values) throws IOException {
    Map<String, Object> outputs = new HashMap<>();
    values.forEach((name, value) -> outputs.put(name, Map.of("value", value)));
    Files.writeString(file(), new Gson().toJson(outputs));
  }

  private int run() {
    CommandLine line =
        Tools.commandLine(Map.of("OCI_CLI_CONFIG_FILE", folder.resolve("none").toString()));
    line.setOut(new PrintWriter(printed, true));
    line.setErr(new PrintWriter(printed, true));
    return line.execute("acceptance", file().toString(), "--folder=" + folder.resolve("reports"));
  }

  private void assertRefused(String problem) {
    assertEquals(ExitCode.BAD_INPUT, run(), printed::toString);
    assertTrue(printed.toString().startsWith(file() + ": " + problem), printed::toString);
    assertTrue(printed.toString().contains("terraform output -json"), printed::toString);
    assertEquals(1, printed.toString().lines().count(), printed::toString);
    assertFalse(Files.exists(folder.resolve("reports")));
  }

  @Test
  void refusesAMissingFile() {
    assertRefused("there is no such file");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "``|it is not a JSON object",
        "client = \"i-1\"|it is not JSON",
        "{}|the output 'deployment' is missing",
        "{\"region\": \"eu-central-1\"}|the output 'deployment' is missing"
      })
  void refusesAFileThatTerraformDidNotPrintAfterAnApply(String text, String problem)
      throws IOException {
    Files.writeString(file(), text);

    assertRefused(problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"spec", "public_ip", "alerts", "pages", "client"})
  void namesAMissingOutput(String name) throws IOException {
    Map<String, Object> outputs = onAws("acceptance-manual");
    outputs.remove(name);
    save(outputs);

    assertRefused("the output '" + name + "' is missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"deployment", "spec", "public_ip", "messages"})
  void namesAnInvalidOutput(String name) throws IOException {
    Map<String, Object> outputs = onOci("acceptance-manual");
    outputs.put(name, "not that");
    save(outputs);

    assertRefused("the output '" + name + "' ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws", "oci"})
  void refusesToBreakAnotherInstallation(String cloud) throws IOException {
    save(cloud.equals("aws") ? onAws("production") : onOci("production"));

    assertRefused("the installation 'production' is not one for this test");
  }

  @Test
  void saysHowToGetCredentialsForOracleCloud() throws IOException {
    save(onOci("acceptance-manual"));

    assertEquals(ExitCode.UNREACHABLE, run(), printed::toString);
    assertTrue(printed.toString().contains("oci setup config"), printed::toString);
  }
}
