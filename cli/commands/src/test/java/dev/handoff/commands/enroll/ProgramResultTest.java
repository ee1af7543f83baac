package dev.handoff.commands.enroll;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgramResultTest {

  @Test
  void aProgramGetsNoLocaleIfTheUserHasSetNone() throws IOException {
    assertEquals("unset unset", localeOf(Map.of("LC_ALL", "C.UTF-8", "HANDOFF_USER_LC_ALL", "")));
  }

  @Test
  void aProgramGetsTheLocaleThatTheLauncherHasReplaced() throws IOException {
    assertEquals(
        "POSIX unset", localeOf(Map.of("LC_ALL", "C.UTF-8", "HANDOFF_USER_LC_ALL", "POSIX")));
  }

  @Test
  void aProgramGetsTheLocaleThatTheLauncherHasKept() throws IOException {
    assertEquals("C.UTF-8 unset", localeOf(Map.of("LC_ALL", "C.UTF-8")));
  }

  private static String localeOf(Map<String, String> environment) throws IOException {
    String script = "echo \"${LC_ALL-unset} ${HANDOFF_USER_LC_ALL-unset}\"";
    return ProgramResult.run(List.of("sh"), environment, script).outputOrThrow();
  }
}
