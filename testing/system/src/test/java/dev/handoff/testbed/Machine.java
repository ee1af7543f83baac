package dev.handoff.testbed;

import dev.handoff.testing.Program.Result;
import java.io.IOException;
import java.nio.file.Path;

/** A Debian that packages are installed on. */
public interface Machine {

  /** Runs a program there, in a clean environment. */
  Result run(String... command) throws IOException, InterruptedException;

  /** A file there, by its absolute path on that machine. */
  Path file(String path);
}
