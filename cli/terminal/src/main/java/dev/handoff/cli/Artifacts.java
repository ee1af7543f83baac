package dev.handoff.cli;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the built files that the command deploys, such as the Lambda zip. */
public final class Artifacts {

  private Artifacts() {}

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
