package dev.handoff.commands.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.ui.Artifacts;
import dev.handoff.ui.CloudName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VendorFolderTest {

  private static final String PACKAGE =
      "handoff-beacon_%s_all.deb"
          .formatted(Artifacts.version().replace('-', '~').toLowerCase(Locale.ROOT));

  @TempDir private Path home = Path.of("");
  @TempDir private Path project = Path.of("");

  @ParameterizedTest
  @CsvSource({"., pool, true", "clusters/edge, pool, true", "clusters/edge, quickstart, false"})
  void anUpgradeAddsTheBeaconIfAnyClusterHasAPool(
      String directory, String example, boolean expected) throws Exception {
    for (String part : List.of("terraform/aws", "terraform/aws-node", "terraform/aws-clusters", "terraform/project", "policies")) {
      Files.createDirectories(home.resolve("infra").resolve(part));
    }
    Files.createFile(Files.createDirectory(home.resolve("artifacts")).resolve(PACKAGE));
    VendorFolder vendor = new VendorFolder(home, project);
    vendor.copyFiles(CloudName.aws);
    Files.copy(
        Path.of("../../infra/examples", example, "cluster.yaml"),
        Files.createDirectories(project.resolve(directory)).resolve("cluster.yaml"));

    vendor.upgrade();

    assertEquals(expected, Files.exists(project.resolve("vendor/beacon").resolve(PACKAGE)));
  }
}
