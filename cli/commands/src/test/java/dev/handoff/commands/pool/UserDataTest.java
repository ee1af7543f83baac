package dev.handoff.commands.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** FirstUseOfAPoolIT lets the real cloud-init run such an archive. */
final class UserDataTest {

  private static final String SCRIPT = "#!/bin/sh\n# Sets up a Handoff node.\ninstall 1\n";
  private static final String NEWER = SCRIPT.replace('1', '2');

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "#!/bin/sh\nexit 0",
        "#cloud-config\r\npackages: [haproxy]\r\n\r\n",
        "#!/bin/sh\n# Gr\u00c3\u00bc\u00c3\u009fe\n",
        "Content-Type: multipart/mixed; boundary=\"b\"\nMIME-Version: 1.0\n\n--b\n\n#!/bin/sh\n--b--\n"
      })
  void theUsersOwnPartComesBackByteForByteAfterAnUpgrade(String content) throws IOException {
    UserData own = new UserData(content);

    UserData upgraded =
        UserData.decode(own.withBeaconScript(SCRIPT).encode()).withBeaconScript(NEWER);

    assertEquals(own.withBeaconScript(NEWER), upgraded);
    assertTrue(upgraded.content().contains(NEWER));
    assertEquals(own, upgraded.withoutAddedScript());
  }

  @Test
  void aScriptThatTheUserHasAddedIsNotAddedAgain() throws IOException {
    UserData own = new UserData("#!/bin/sh\napt-get install haproxy\n" + SCRIPT);

    assertEquals(own, own.withBeaconScript(SCRIPT));
  }

  @Test
  void userDataBeyondTheLimitIsCompressed() throws IOException {
    UserData large = new UserData("#!/bin/sh\n" + "echo\n".repeat(4_000)).withBeaconScript(SCRIPT);

    assertTrue(Base64.getDecoder().decode(large.encode()).length <= 16 * 1024);
    assertEquals(large, UserData.decode(large.encode()));
  }

  @Test
  void userDataThatCannotFitIsRefused() throws IOException {
    byte[] noise = new byte[17_000];
    new Random(1).nextBytes(noise);
    UserData large =
        new UserData(Base64.getEncoder().encodeToString(noise)).withBeaconScript(SCRIPT);

    assertThrows(IOException.class, large::encode);
  }

  @Test
  void aPartThatTheUserHasAppendedIsNotDropped() throws IOException {
    String archive = new UserData("").withBeaconScript(SCRIPT).content();
    UserData edited =
        new UserData(archive.replace("data--\n", "data\n\n#!/bin/sh\n--handoff-user-data--\n"));

    assertThrows(IOException.class, () -> edited.withBeaconScript(NEWER));
  }
}
