package dev.handoff.ui;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Locates the built files that the command deploys, such as the Lambda zip. */
public final class Artifacts {

  /** The version of a command that runs from class files. */
  public static final String UNPACKAGED = "unpackaged";

  private Artifacts() {}

  /** Returns the version of this command and its artifacts, or {@code unpackaged} outside a jar. */
  public static String version() {
    return Objects.requireNonNullElse(
        Artifacts.class.getPackage().getImplementationVersion(), UNPACKAGED);
  }

  /**
   * Returns the folder with a module's artifacts. In a clone it exists only after a build.
   *
   * @param home the installed package or the clone
   * @param module the path of the module in a clone, such as {@code functions/aws}
   */
  public static Path folder(Path home, String module) {
    Path packaged = home.resolve("artifacts");
    return Files.isDirectory(packaged) ? packaged : home.resolve(module).resolve("target");
  }
}
