package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.packages.format.BuildSteps;
import dev.handoff.testing.LinuxOnly;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the three launchers under each kind of locale. In place of Handoff, they start a JVM that
 * prints the encoding of its file names and arguments.
 */
@LinuxOnly
class LauncherLocaleTest {

  private static final Path CHECKOUT = Path.of("../..");
  private static final Path SOURCES = CHECKOUT.resolve("infra/release/src/main");

  private static final String PRINT_ENCODING =
      """
      #!/bin/sh
      '%s/bin/java' -XshowSettings:properties -version 2>&1 | sed -n 's/.*sun.jnu.encoding = //p' >&2
      echo "ours=${LC_ALL-unset} users=${HANDOFF_USER_LC_ALL-unset}" >&2
      exit 1
      """
          .formatted(System.getProperty("java.home"));

  @TempDir Path home;

  @BeforeEach
  void installLaunchers() throws IOException {
    install("runtime/bin/java", PRINT_ENCODING);
    install("lib/SHA256SUMS", "");
    install("bin/handoff", read("command/package/handoff"));
    install("libexec/environment", read("command/package/environment"));
    install("find-java", read("beacon/package/find-java"));
    install(
        "handoff-beacon",
        read("beacon/package/handoff-beacon").replace("/usr/lib/handoff-beacon", home.toString()));
    // The launcher of a checkout ends at its first program, so it builds nothing.
    install(".mvn/find-jdk", PRINT_ENCODING);
    install("handoff", Files.readString(CHECKOUT.resolve("handoff")));
  }

  @ParameterizedTest
  @CsvSource({
    "TERM=dumb, ''",
    "LANG=C, ''",
    "LANG=xx_XX.UTF-8, ''",
    "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8, ''",
    "LANG=C.UTF-8 LC_ALL=POSIX, POSIX"
  })
  void javaUsesUtf8WithoutAUsableLocale(String variables, String usersValue) {
    for (String command : List.of("handoff", "bin/handoff")) {
      assertEquals("UTF-8\nours=C.UTF-8 users=" + usersValue, run(command, variables), command);
    }
    assertEquals("UTF-8\nours=C.UTF-8 users=unset", run("handoff-beacon", variables));
  }

  @Test
  void aUsableLocaleIsKept() {
    for (String launcher : List.of("handoff", "bin/handoff", "handoff-beacon")) {
      assertEquals("UTF-8\nours=unset users=unset", run(launcher, "LANG=C.UTF-8"), launcher);
    }
  }

  private String run(String launcher, String variables) {
    List<String> command = new ArrayList<>(List.of("env", "-i", "PATH=/usr/bin:/bin"));
    command.addAll(List.of(variables.split(" ", -1)));
    command.add(home.resolve(launcher).toString());
    // Where bash is sh, it warns about a locale that is not installed before the script starts.
    return Program.of(command).run().output().replaceAll(".*warning: setlocale.*\n", "").strip();
  }

  private static String read(String source) throws IOException {
    return Files.readString(SOURCES.resolve(source));
  }

  private void install(String name, String content) throws IOException {
    BuildSteps.write(content, home.resolve(name));
    assertTrue(home.resolve(name).toFile().setExecutable(true));
  }
}
