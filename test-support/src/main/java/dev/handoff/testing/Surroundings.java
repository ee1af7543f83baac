package dev.handoff.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Prepares each JVM of tests: an empty home directory, and Awaitility's defaults. JUnit finds it as
 * a service.
 */
public final class Surroundings implements LauncherSessionListener {

  /** Only a failing test waits this long, so it can be generous towards a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Called by the service loader. */
  public Surroundings() {}

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    System.setProperty("user.home", emptyHome().toString());

    Awaitility.setDefaultTimeout(TIMEOUT);
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(20));
    // Conditions may then read what only the test's thread has written.
    Awaitility.pollInSameThread();
    // Otherwise a thread that another test has left behind could fail this one.
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }

  /**
   * Keeps the developer's credentials and running labs from the tests, and the labs of one JVM from
   * another. The root pom points {@code HOME} to the folder above, for the programs that tests
   * start.
   */
  private static Path emptyHome() {
    try {
      Path homes = Files.createDirectories(Path.of("target", "home").toAbsolutePath());
      return Files.createTempDirectory(homes, "jvm-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
