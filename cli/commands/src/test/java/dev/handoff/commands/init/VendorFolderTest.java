package dev.handoff.commands.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.ui.Artifacts;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs {@code init --upgrade} with an installed Handoff whose files each have one word. */
final class VendorFolderTest {

  private static final String PACKAGE =
      "handoff-beacon_%s_all.deb"
          .formatted(Artifacts.version().replace('-', '~').toLowerCase(Locale.ROOT));

  private static final List<String> RELEASED_FILES =
      List.of(
          "artifacts/handoff-aws-lambda.zip",
          "artifacts/" + PACKAGE,
          "artifacts/" + PACKAGE.replace("_all.deb", ".noarch.rpm"),
          "infra/policies/node.json",
          "infra/policies/oci/node.txt",
          "infra/sam/template.yaml",
          "infra/terraform/aws/main.tf",
          "infra/terraform/aws-clusters/main.tf",
          "infra/terraform/aws-node/main.tf",
          "infra/terraform/oci/main.tf",
          "infra/terraform/oci-clusters/main.tf",
          "infra/terraform/oci-node/main.tf",
          "infra/terraform/project/main.tf");

  @TempDir private Path home = Path.of("");
  @TempDir private Path project = Path.of("");
  private final StringWriter out = new StringWriter();

  @BeforeEach
  void installTheEarlierRelease() throws IOException {
    install("earlier");
  }

  @ParameterizedTest
  @CsvSource({
    "--cloud=aws, terraform/aws-clusters/main.tf",
    "--cloud=oci, terraform/oci-clusters/main.tf",
    "--sam, template.yaml"
  })
  void anUpgradeReplacesOnlyTheVendorFolder(String platform, String renewed) throws Exception {
    createProject(platform);
    Map<String, String> expected = readProject();
    expected.replaceAll((name, text) -> text.replaceFirst("^earlier", "later"));
    Files.createFile(project.resolve("vendor/stale.tf"));
    install("later");

    assertEquals(ExitCode.DONE, init("--upgrade"));

    assertEquals(expected, readProject());
    assertTrue(Files.readString(project.resolve("vendor/" + renewed)).startsWith("later"));
  }

  @ParameterizedTest
  @CsvSource({"., pool, true", "clusters/edge, pool, true", "clusters/edge, quickstart, false"})
  void anUpgradeAddsTheBeaconIfAnyClusterHasAPool(
      String directory, String example, boolean expected) throws Exception {
    createProject("--cloud=aws");
    copySpec(example, directory);

    init("--upgrade");

    assertEquals(expected, Files.exists(project.resolve("vendor/beacon").resolve(PACKAGE)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--cloud=aws", "--sam"})
  void anUpgradeWithoutTheFunctionChangesNothing(String platform) throws Exception {
    createProject(platform);

    assertUpgradeChangesNothingWithout("artifacts/handoff-aws-lambda.zip");
  }

  @Test
  void anUpgradeWithoutThePackageForAPoolChangesNothing() throws Exception {
    createProject("--cloud=aws");
    copySpec("pool", ".");
    init("--upgrade");

    assertUpgradeChangesNothingWithout("artifacts/" + PACKAGE);
  }

  @ParameterizedTest
  @CsvSource({"_amd64.deb, _arm64.deb, x86_64", ".aarch64.rpm, .x86_64.rpm, aarch64"})
  void anUpgradeThatWouldDropAPackageWithJavaChangesNothing(
      String ending, String otherEnding, String architecture) throws Exception {
    Path withJava = createPoolWithJavaPackage(ending);
    Files.createFile(home.resolve("artifacts/" + PACKAGE.replace("_all.deb", otherEnding)));

    assertUpgradeChangesNothingWithout(home.relativize(withJava).toString());

    assertTrue(out.toString().contains("on Linux for " + architecture), out::toString);
  }

  @Test
  void aPackageWithJavaIsReplacedByItsSuccessor() throws Exception {
    Path withJava = createPoolWithJavaPackage("_amd64.deb");
    Files.writeString(withJava, "later");

    assertEquals(ExitCode.DONE, init("--upgrade"));

    assertEquals(
        "later", Files.readString(project.resolve("vendor/beacon/" + withJava.getFileName())));
  }

  @Test
  void aPackageWithJavaThatTheUserHasDeletedNeedsNoSuccessor() throws Exception {
    Path withJava = createPoolWithJavaPackage("_amd64.deb");
    Files.delete(withJava);
    Files.delete(project.resolve("vendor/beacon/" + withJava.getFileName()));

    assertEquals(ExitCode.DONE, init("--upgrade"));
  }

  @ParameterizedTest
  @CsvSource({
    "--cloud=aws, infra/terraform/project/main.tf",
    "--cloud=oci, infra/terraform/project/main.tf",
    "--sam, infra/sam/template.yaml"
  })
  void aCopyThatFailsHalfwayChangesNothing(String platform, String source) throws Exception {
    createProject(platform);
    Map<String, String> before = readProject();
    install("later");
    Files.delete(home.resolve(source));
    Files.createSymbolicLink(home.resolve(source), Path.of("missing"));

    Exception error = assertThrows(InvalidInputException.class, () -> init("--upgrade"));

    assertTrue(String.valueOf(error.getMessage()).contains("vendor/ was not changed"));
    assertEquals(before, readProject());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNextRunCompletesAnUpgradeThatWasKilled(boolean betweenTheRenames) throws Exception {
    createProject("--cloud=oci");
    Map<String, String> expected = readProject();
    expected.replaceAll((name, text) -> text.replaceFirst("^earlier", "later"));
    Path unfinished = Files.createDirectories(project.resolve(".vendor-upgrade/new"));
    Files.createFile(unfinished.resolve("stale.tf"));
    if (betweenTheRenames) {
      Files.move(project.resolve("vendor"), unfinished.resolveSibling("old"));
    }
    install("later");

    assertEquals(ExitCode.DONE, init("--upgrade"));

    assertEquals(expected, readProject());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUpgradeKeepsASymbolicLinkAndReplacesItsTarget(boolean wasKilled, @TempDir Path shared)
      throws Exception {
    createProject("--cloud=aws");
    Path vendor = project.resolve("vendor");
    Path target = shared.resolve("handoff");
    Files.move(
        vendor,
        wasKilled
            ? Files.createDirectory(shared.resolve(".handoff-upgrade")).resolve("old")
            : target);
    Files.createSymbolicLink(vendor, project.relativize(target));
    install("later");

    assertEquals(ExitCode.DONE, init("--upgrade"));

    assertTrue(Files.isSymbolicLink(vendor));
    assertEquals("later", Files.readString(target.resolve("terraform/aws/main.tf")));
    assertFalse(Files.exists(shared.resolve(".handoff-upgrade")));
  }

  @Test
  void aLinkWithATrailingSlashLeavesNothingBehind(@TempDir Path shared) throws Exception {
    createProject("--cloud=aws");
    Path vendor = project.resolve("vendor");
    Path target = Files.move(vendor, shared.resolve("handoff"));
    // Java cannot write such a link, because its paths drop the slash.
    assertEquals(
        0, new ProcessBuilder("ln", "-s", target + "/", vendor.toString()).start().waitFor());

    assertEquals(ExitCode.DONE, init("--upgrade"));

    assertFalse(Files.exists(shared.resolve(".handoff")));
  }

  @Test
  void anUpgradeRefusesALinkWhoseTargetAlsoServesAnotherKindOfProject(@TempDir Path shared)
      throws Exception {
    createProject("--cloud=aws");
    Path target = Files.move(project.resolve("vendor"), shared.resolve("handoff"));
    Files.createSymbolicLink(project.resolve("vendor"), target);
    Path template = Files.createFile(target.resolve("template.yaml"));

    assertThrows(InvalidInputException.class, () -> init("--upgrade"));

    assertTrue(Files.exists(template));
  }

  @Test
  void anOracleProjectThatHasLostItsModulesGetsThoseOfOracle() throws Exception {
    createProject("--cloud=oci");
    Files.move(project.resolve("vendor/terraform"), project.resolve("lost"));

    init("--upgrade");

    assertTrue(Files.exists(project.resolve("vendor/terraform/oci/main.tf")));
    assertFalse(Files.exists(project.resolve("vendor/terraform/aws")));
  }

  private void assertUpgradeChangesNothingWithout(String artifact) throws Exception {
    Map<String, String> before = readProject();
    install("later");
    Files.delete(home.resolve(artifact));

    assertEquals(ExitCode.FAILED, init("--upgrade"));

    assertTrue(out.toString().endsWith("vendor/ was not changed.\n"), out::toString);
    assertEquals(before, readProject());
  }

  /** Returns the installed package that the project has a copy of. */
  private Path createPoolWithJavaPackage(String ending) throws Exception {
    Path withJava = home.resolve("artifacts/" + PACKAGE.replace("_all.deb", ending));
    Files.writeString(withJava, "earlier");
    createProject("--cloud=aws");
    copySpec("pool", ".");
    init("--upgrade");
    return withJava;
  }

  private void install(String content) throws IOException {
    for (String name : RELEASED_FILES) {
      Files.createDirectories(home.resolve(name).getParent());
      Files.writeString(home.resolve(name), content);
    }
  }

  private void createProject(String platform) throws Exception {
    init(platform + " --offline --node=a,b --address=private-ip --ip=10.0.0.5/24 --service=none");
  }

  private void copySpec(String example, String directory) throws IOException {
    Files.copy(
        Path.of("../../infra/examples", example, "cluster.yaml"),
        Files.createDirectories(project.resolve(directory)).resolve("cluster.yaml"),
        StandardCopyOption.REPLACE_EXISTING);
  }

  /** Returns the content of each file of the project, and an empty text for each directory. */
  private Map<String, String> readProject() throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(project)) {
      for (Path path : paths.toList()) {
        contents.put(path.toString(), Files.isDirectory(path) ? "" : Files.readString(path));
      }
    }
    return contents;
  }

  private int init(String options) throws InvalidInputException, IOException {
    InitCommand command =
        new InitCommand(
            (_, _, _) -> {
              throw new AssertionError("the account was opened");
            },
            home,
            Optional::empty);
    new CommandLine(command)
        .setOut(new PrintWriter(out))
        .parseArgs((options.replace(' ', '\n') + "\n--output=" + project).split("\n", -1));
    return command.call();
  }
}
