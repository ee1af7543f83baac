package dev.handoff.packages;

import dev.handoff.packages.format.BuildSteps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Links a Java runtime from the current JDK. */
public final class Runtime25 {

  private Runtime25() {}

  /**
   * Links the runtime.
   *
   * @param folder must not exist
   * @throws IOException if the linker fails; the message is the linker's own
   * @throws InterruptedException if the thread is interrupted while it waits for the linker
   */
  public static void link(List<String> modules, Path folder)
      throws IOException, InterruptedException {
    BuildSteps.run(
        System.getProperty("java.home") + "/bin/jlink",
        // The order of jlink's plugins depends on identity hash codes, and changes the output.
        // These
        // two flags make all such hash codes equal.
        "-J-XX:+UnlockExperimentalVMOptions",
        "-J-XX:hashCode=2",
        "-J-XX:TieredStopAtLevel=1",
        "--add-modules",
        String.join(",", modules),
        "--strip-debug",
        "--no-header-files",
        "--no-man-pages",
        // The package compresses better as a whole, and nothing has to be inflated at a start.
        "--compress",
        "zip-0",
        // Only needed to build runtimes and to run jars by double click.
        "--exclude-files",
        "/java.base/lib/jexec,/java.base/lib/jrt-fs.jar",
        "--vm",
        "server",
        "--output",
        folder.toString());
  }
}
