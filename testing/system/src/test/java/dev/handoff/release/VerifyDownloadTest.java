package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.manual.Excerpt;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the lines of SECURITY.md with the real gpg, on a release with a throwaway key. */
@Requires(Tool.GPG)
final class VerifyDownloadTest {
  private static final String RELEASE =
      """
      export GNUPGHOME=$PWD FILE=handoff.deb
      trap 'gpgconf --kill all' EXIT
      back_then() { gpg --batch --quiet --yes --passphrase '' --faked-system-time '20200101T000000!' "$@"; }
      release() { # KEY LIFETIME
        back_then --quick-generate-key $1 ed25519 sign $2 && back_then --export --armor $1 >handoff.asc &&
          back_then --local-user $1 --detach-sign --armor SHA256SUMS || exit 99
      }
      trust() { FINGERPRINT=$(gpg --list-keys --with-colons $1 | grep -m 1 ^fpr | cut -d : -f 10); }
      echo text >$FILE; sha256sum $FILE >SHA256SUMS
      release project never; trust project
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '#',
      value = {
        "genuine # 0 # :",
        "another key # 1 # release stranger never",
        "expired key # 1 # release former 1d; trust former",
        "revoked key # 1 # sed s/^:// openpgp-revocs.d/$FINGERPRINT.rev | gpg --import",
        "changed file # 1 # echo more >>$FILE",
        "changed list # 1 # echo >>SHA256SUMS"
      })
  void onlyAGenuineDownloadPasses(String name, int code, String change, @TempDir Path folder)
      throws IOException {
    String lines = Excerpt.VERIFY_A_RELEASE.text();

    Program.Result result = Program.of("sh", "-c", RELEASE + change + "\n" + lines).run(folder);

    assertEquals(code, result.code(), name + ": " + result.output());
  }
}
