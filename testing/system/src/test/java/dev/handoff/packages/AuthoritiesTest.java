package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Built;
import dev.handoff.testing.LinuxOnly;
import dev.handoff.testing.Program;
import dev.handoff.testing.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
@LinuxOnly
class AuthoritiesTest {

  private static final String STORE = "lib/security/cacerts";

  /** Copies this JDK, and adds an authority to the copy's store. */
  private static final String JDK_WITH_A_PROXY =
      """
      cp -a "$0" jdk
      cp --remove-destination "$0/lib/security/cacerts" jdk/lib/security/
      jdk/bin/keytool -genkeypair -keyalg EC -dname CN=test-proxy -keystore own.p12 -storepass secret
      jdk/bin/keytool -exportcert -keystore own.p12 -storepass secret -file own.der
      jdk/bin/keytool -importcert -cacerts -storepass changeit -noprompt -file own.der
      """;

  @TempDir Path folder;

  @Test
  void aRuntimeTrustsThePinnedListAndNoAuthorityOfItsBuildMachine() throws Exception {
    String home = Path.of(System.getProperty("java.home")).toRealPath().toString();
    Program.of("sh", "-ec", "cd \"$1\"\n" + JDK_WITH_A_PROXY, home, folder.toString())
        .run()
        .orFail();
    assertTrue(trustedBy("jdk").contains("CN=test-proxy"));

    Runtime25.link(folder.resolve("jdk"), List.of("java.base"), folder.resolve("runtime"));

    String trusted = trustedBy("runtime");
    assertFalse(trusted.contains("CN=test-proxy"));
    assertTrue(
        trusted.contains("CN=Amazon Root CA 1") && trusted.contains("CN=DigiCert Global Root G2"));
    Path linked = folder.resolve("runtime/" + STORE);
    assertEquals(
        -1, Files.mismatch(linked, Built.staged("usr/lib/handoff-beacon/runtime/" + STORE)));
    assertEquals(-1, Files.mismatch(linked, Built.folder().resolve("command/runtime/" + STORE)));
  }

  private String trustedBy(String runtime) {
    return Program.of(
            folder + "/" + runtime + "/bin/keytool",
            "-list",
            "-v",
            "-cacerts",
            "-storepass",
            "changeit")
        .run()
        .orFail()
        .output();
  }
}
