package dev.handoff.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.cli.InvalidInputException;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Tests without an account. The console tests the account readers, and infra/tests the Terraform.
 */
final class InitCommandTest {

  private static final String AWS = "--cloud aws --node a --node b --service haproxy ";

  @TempDir private Path folder = Path.of("");
  private final StringWriter out = new StringWriter();
  private Optional<BufferedReader> terminal = Optional.empty();

  @ParameterizedTest
  @CsvSource({
    "aws, elastic-ip, eipalloc-FILL-IN-address",
    "aws, elastic-ip --ip eipalloc-1, eipalloc-1",
    "aws, private-ip --ip 10.0.0.5/24, 10.0.0.5",
    "aws, route --ip 2001:db8::1, 2001:db8::1/128",
    "aws, route --ip pl-1 --route-table rtb-1, pl-1",
    "oci, public-ip, ocid1.publicip.FILL-IN-address",
    "oci, private-ip --ip 10.0.0.5/24, 10.0.0.5",
    "oci, route --ip 0.0.0.0/0, 0.0.0.0/0"
  })
  void writesAValidSpecForEachKind(String cloud, String address, String expected) throws Exception {
    assertEquals(
        0,
        init(
            "--node 01,no --service wg-quick@wg0.service --cloud "
                + cloud
                + " --address "
                + address));

    assertEquals(List.of(expected), spec().addresses().map(Address::displayName).toList());
    assertEquals(List.of("01", "no"), spec().nodes().stream().map(NodeSpec::name).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "--cluster web, --address is missing",
    "--address public-ip, expected: elastic-ip",
    "--address private-ip --ip 10.0.0.5, add the prefix length",
    "--address route --ip 10.0.0.5/24, did you mean",
    "--address elastic-ip --ip 203.0.113.1, cannot look up names",
    "--address elastic-ip --route-table rtb-1, applies only to",
    "--address elastic-ip --email ops, an e-mail address",
    "--node a, given twice",
    "--node $(reboot), is not valid",
    "--image x, only to --cloud oci",
    "--from-pacemaker cib.xml, remove --address and --service"
  })
  void invalidOptionsWriteNothing(String options, String message) throws IOException {
    String error =
        String.valueOf(
            assertThrows(InvalidInputException.class, () -> init(AWS + options)).getMessage());

    assertTrue(error.contains(message), error);
    assertEquals(List.of(), files());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"cluster.yaml", "main.tf", "terraform.tfvars", "vpc.tf", "terraform.tfstate"})
  void refusesADirectoryThatIsInUse(String name) throws IOException {
    Path mine = Files.writeString(folder.resolve(name), "mine");

    assertThrows(InvalidInputException.class, () -> init(AWS + "--address elastic-ip"));

    assertEquals(List.of(mine), files());
    assertEquals("mine", Files.readString(mine));
  }

  @Test
  void aFileThatAppearsDuringTheQuestionsIsKept() throws IOException {
    Path mine = Files.writeString(folder.resolve("b"), "mine");

    assertThrows(
        InvalidInputException.class,
        () -> new ProjectFiles(folder).write(Map.of("a", "", "b", "")));

    assertEquals(List.of(mine), files());
    assertEquals("mine", Files.readString(mine));
  }

  @Test
  void endOfInputWritesNothing() throws IOException {
    terminal = Optional.of(new BufferedReader(new StringReader("web\n")));

    assertThrows(InvalidInputException.class, () -> init("--cloud aws"));

    assertEquals(List.of(), files());
  }

  @Test
  void anImportKeepsThePlaceholdersThatStayUnknown() throws Exception {
    init("--cloud aws --cluster other --node lb1=i-1 --from-pacemaker ../../docs/samples/crm.txt");

    assertEquals("other", spec().cluster());
    assertEquals(
        new NodeSpec("lb1", "i-1", "eni-FILL-IN-lb1", Map.of()), spec().nodes().getFirst());
    assertTrue(out.toString().contains("Stop the old cluster manager"), out::toString);
  }

  @Test
  void theGuideShowsTheCommandsThatArePrinted() throws Exception {
    init("--cloud aws --node lb1,lb2 --service haproxy --address elastic-ip");
    String steps = out.toString().substring(out.toString().indexOf("1. Install"));

    assertTrue(Files.readString(Path.of("../../docs/get-started/init.md")).contains(steps), steps);
  }

  private int init(String options) throws InvalidInputException, IOException {
    InitCommand command =
        new InitCommand(
            (_, _, _) -> {
              throw new AssertionError("--offline opened the account");
            },
            Path.of("../.."),
            () -> terminal);
    List<String> words = new ArrayList<>(List.of(options.split(" ", -1)));
    words.addAll(List.of("--offline", "--output=" + folder));
    new CommandLine(command).setOut(new PrintWriter(out)).parseArgs(words.toArray(String[]::new));
    return command.call();
  }

  private ClusterSpec spec() {
    return assertInstanceOf(SpecResult.Valid.class, SpecReader.read(folder.resolve("cluster.yaml")))
        .spec();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
