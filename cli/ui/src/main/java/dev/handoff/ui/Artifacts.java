package dev.handoff.ui;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Locates the built files that the command deploys, such as the Lambda zip. */
public final class Artifacts {

  /** The version that Handoff reports when it runs from class files instead of a jar. */
  public static final String UNPACKAGED = "unpackaged";

  private Artifacts() {}

  /** Returns the version of this command and its artifacts, or {@code unpackaged} outside a jar. */
  public static String version() {
    return Objects.requireNonNullElse(
        Artifacts.class.getPackage().getImplementationVersion(), UNPACKAGED);
  }

  /**
   * Returns the directory with a module's built artifacts. In a source checkout, it exists only
   * after a build.
   *
   * @param home the root directory of the installed package or of the source checkout
   * @param module the module's path in a source checkout, such as {@code functions/aws}
   */
  public static Path folder(Path home, String module) {
    Path packaged = home.resolve("artifacts");
    return Files.isDirectory(packaged) ? packaged : home.resolve(module).resolve("target");
  }
}
