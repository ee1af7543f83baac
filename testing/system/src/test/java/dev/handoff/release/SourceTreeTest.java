package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.packages.format.BuildSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceTreeTest {

  @TempDir Path root;

  @Test
  void leavesOutStateVariablesAndTests() throws IOException {
    for (String name :
        List.of(
            "main.tf",
            "terraform.tfstate",
            "secret.tfvars",
            "secret.auto.tfvars.json",
            "key.pem",
            ".terraform/modules/modules.json",
            "tests/main.tf")) {
      BuildSteps.write("", root.resolve("infra/terraform/" + name));
    }

    assertEquals(Set.of("terraform/main.tf"), new SourceTree(root).infra("terraform").keySet());
  }

  @Test
  void releaseNotesAreTheSectionOfTheVersion() throws IOException {
    assertEquals("# Handoff 1.0.10\n\n### Fixed\nb\n", notes("1.0.10"));
  }

  @Test
  void snapshotGetsTheFirstSection() throws IOException {
    assertEquals("# Handoff 2.0.0-SNAPSHOT\n\na\n", notes("2.0.0-SNAPSHOT"));
  }

  @Test
  void versionWithoutNotesIsAnError() {
    assertThrows(IOException.class, () -> notes("1.0.1"));
  }

  private String notes(String version) throws IOException {
    Files.writeString(
        root.resolve("CHANGELOG.md"),
        "# Changelog\n## Unreleased\na\n## [1.0.10] - 2027-01-01\n### Fixed\nb\n## 1.0.0\nc\n");
    return new SourceTree(root).releaseNotes(version);
  }
}
