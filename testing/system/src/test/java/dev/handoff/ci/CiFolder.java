package dev.handoff.ci;

import dev.handoff.installation.Policies;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/**
 * A folder with the real scripts of {@code .ci}, where a test fakes the programs that they call.
 */
record CiFolder(Path root) {

  static CiFolder in(Path root) {
    Program.of("cp", "-r", ".ci", "pom.xml", root.toString()).output(Policies.root());
    return new CiFolder(root);
  }

  void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  String read(String file) throws IOException {
    return Files.readString(root.resolve(file));
  }

  /** Writes a shell script. Those in {@code bin} come first on the PATH. */
  void fake(String program, String script) throws IOException {
    write(program, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(
        root.resolve(program), PosixFilePermissions.fromString("rwx------"));
  }

  Program.Result run(String line) {
    return Program.shell(line)
        .with(
            Map.of(
                "PATH",
                root + "/bin:/usr/bin:/bin",
                "HANDOFF_TOOLS",
                root.toString(),
                "GITHUB_ACTIONS",
                ""))
        .run(root);
  }
}
