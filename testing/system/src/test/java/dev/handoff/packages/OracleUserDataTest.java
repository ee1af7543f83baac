package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.DebianTree;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.http.LoopbackServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the user data of the module {@code oci-node} on Debian, with the real apt and curl. The
 * beacon and Java are empty packages.
 */
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.TERRAFORM})
@SuppressWarnings("NullAway.Init") // set before each test
final class OracleUserDataTest {

  private static final String SECRET = "kD3x9Secret";

  /** Java 21 is the default, and Java 25 is in a repository whose index apt has not read yet. */
  private static final String PREPARE =
      """
      cd /srv
      mkdir -p java/DEBIAN beacon/DEBIAN repository
      control() { printf 'Package: %s\\nVersion: 1\\nArchitecture: all\\nMaintainer: m\\nDescription: d\\n' "$1"; }
      control java-25 >java/DEBIAN/control
      { control handoff-beacon; echo 'Depends: java-25'; } >beacon/DEBIAN/control
      printf '#!/bin/sh\\nupdate-alternatives --install /usr/bin/java java /srv/java-25 25\\n' >java/DEBIAN/postinst
      touch java-21 java-25
      chmod +x java-21 java-25 java/DEBIAN/postinst
      update-alternatives --install /usr/bin/java java /srv/java-21 21
      dpkg-deb --build beacon beacon.deb
      dpkg-deb --build java repository/java.deb
      cd repository
      { control java-25; echo 'Filename: ./java.deb'; echo "Size: $(wc -c <java.deb)"; } >Packages
      echo "SHA256: $(sha256sum <java.deb | cut -c 1-64)" >>Packages
      echo 'deb [trusted=yes] file:/srv/repository ./' >/etc/apt/sources.list
      ln -sf true /usr/bin/systemctl
      """;

  @TempDir private Path folder;
  private DebianTree tree;
  private LoopbackServer bucket;

  @BeforeEach
  void prepareMachineAndBucket() throws Exception {
    tree = DebianTree.with("bookworm", "curl wget zip unzip", "oracle-user-data-tree");
    sh(PREPARE);
    byte[] beacon = Files.readAllBytes(tree.file("/srv/beacon.deb"));
    bucket =
        LoopbackServer.start(exchange -> {
          try (exchange) {
            boolean found = exchange.getRequestURI().getPath().endsWith("/beacon.deb");
            exchange.sendResponseHeaders(found ? 200 : 404, 0);
            exchange.getResponseBody().write(found ? beacon : new byte[0]);
          }
        });
  }

  @AfterEach
  void stopBucket() {
    bucket.close();
  }

  @ParameterizedTest
  @CsvSource({"missing.deb, cannot be fetched", "beacon.deb, is not what was expected"})
  void aFailedDownloadNamesThePackageButNotItsSecretUrl(String name, String problem)
      throws Exception {
    Result result = runUserData(name, "0".repeat(64));

    assertEquals(1, result.code(), result.output());
    assertTrue(result.output().contains(name + " " + problem), result.output());
    assertFalse(result.output().contains(SECRET), result.output());
  }

  @Test
  void aNewMachineGetsJavaFromARepositoryThatItHasNotReadYet() throws Exception {
    installBeacon();

    assertEquals("installed", sh("dpkg-query --show --showformat '${db:Status-Status}' java-25"));
  }

  @Test
  void otherProgramsKeepTheirDefaultJava() throws Exception {
    sh("apt-get update");

    installBeacon();

    assertEquals("/srv/java-21\n", sh("readlink -f /usr/bin/java"));
  }

  private void installBeacon() throws Exception {
    runUserData("beacon.deb", sh("sha256sum /srv/beacon.deb").substring(0, 64)).orFail();
  }

  private Result runUserData(String object, String sha256) throws Exception {
    String expression =
        """
        templatefile("%s", {setup = "sleep() { :; }", beacon = "",
          package = {url = "%s/p/%s/n/space/b/bucket/o/%s", sha256 = "%s"}})
        """
            .formatted(
                Path.of("../../infra/terraform/oci-node/user-data.sh.tftpl").toAbsolutePath(),
                bucket.endpoint(),
                SECRET,
                object,
                sha256);
    return tree.run("sh", "-c", TerraformConsole.evaluate(expression, folder));
  }

  private String sh(String script) throws Exception {
    return tree.run("sh", "-euc", script).orFail().output();
  }
}
