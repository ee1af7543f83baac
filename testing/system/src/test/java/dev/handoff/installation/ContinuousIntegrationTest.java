package dev.handoff.installation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.Built;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lints what runs the tests. */
@Requires(Tool.SHELLCHECK)
final class ContinuousIntegrationTest {

  private static final Program.Result CLEAN = new Program.Result(0, "");

  @Test
  @Requires(Tool.ACTIONLINT)
  void actionlintFindsNothingInTheWorkflows() {
    Program lint = Program.of(Tool.ACTIONLINT, "-shellcheck=" + Tool.SHELLCHECK.path());

    assertEquals(CLEAN, lint.run(Policies.root()));
  }

  @Test
  @Requires(Tool.ACTIONLINT)
  void actionlintFindsNothingInTheWorkflowOfTheGuide(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("cluster.yaml"), Excerpt.GITHUB_WORKFLOW.text());

    Program lint =
        Program.of(Tool.ACTIONLINT, "-shellcheck=" + Tool.SHELLCHECK.path(), "cluster.yaml");

    assertEquals(CLEAN, lint.run(folder));
  }

  @Test
  void everyActionIsPinnedByItsDigest() throws IOException {
    try (var workflows = Files.newDirectoryStream(Policies.root().resolve(".github/workflows"))) {
      for (Path workflow : workflows) {
        for (String line : Files.readAllLines(workflow)) {
          assertTrue(
              !line.contains("uses:") || line.matches(".*uses: (\\./.*|\\S+@[0-9a-f]{40} # v.*)"),
              workflow + ": " + line);
        }
      }
    }
  }

  @Test
  @Requires({Tool.GPG, Tool.RPM})
  void theDocumentedCheckAcceptsOnlyASignedFileAndTheRightKey(@TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("check"), Excerpt.VERIFY_A_RELEASE.text());
    String script =
        """
        set -e
        trap 'gpgconf --kill all' EXIT
        gpg --batch --passphrase '' --quick-generate-key test@release.invalid rsa2048
        mkdir release
        cp "$PACKAGES"/portable/* release
        "$ROOT/.ci/sign-release" release test@release.invalid
        cd release
        sha256sum --check SHA256SUMS
        key=$(gpg --list-keys --with-colons | grep -m 1 ^fpr | cut -d : -f 10)
        mv ./*_all.deb renamed.deb
        echo forged >forged.deb
        FINGERPRINT=$key FILE=renamed.deb sh ../check
        FINGERPRINT=$key FILE=forged.deb sh ../check && exit 1
        FINGERPRINT=$key FILE=missing.deb sh ../check && exit 1
        FINGERPRINT=0123456789 FILE=renamed.deb sh ../check && exit 1
        rpmkeys --dbpath "$GNUPGHOME/rpm" --import handoff.asc
        rpmkeys --dbpath "$GNUPGHOME/rpm" --checksig *.rpm
        """;

    String output =
        Program.shell(script)
            .with(
                Map.of(
                    "GNUPGHOME", folder.toString(),
                    "PACKAGES", Built.folder().toString(),
                    "ROOT", Policies.root().toAbsolutePath().toString()))
            .output(folder);

    assertTrue(output.contains("_all.deb: OK") && output.contains("digests signatures OK"), output);
  }
}
