package dev.handoff.packages;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/** Links a Java runtime from the current JDK. */
public final class Runtime25 {

  private Runtime25() {}

  /**
   * Links the runtime.
   *
   * @param folder must not exist
   * @throws IOException if the linker fails; the message is the linker's own
   */
  public static void link(List<String> modules, Path folder) throws IOException {
    ToolProvider jlink =
        ToolProvider.findFirst("jlink").orElseThrow(() -> new IOException("this JDK has no jlink"));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    int code =
        jlink.run(
            out,
            out,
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
    if (code != 0) {
      throw new IOException("jlink failed: " + output);
    }
  }
}
