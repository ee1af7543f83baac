package dev.handoff.release;

import dev.handoff.packages.format.BuildSteps;
import dev.handoff.packages.format.Checksums;
import dev.handoff.packages.format.DebPackage;
import dev.handoff.packages.format.PackageBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes an unsigned apt repository with the suite {@code stable} and the component {@code main}.
 */
final class AptRepository {

  private static final String RELEASE =
      """
      Origin: Handoff
      Label: Handoff
      Suite: stable
      Codename: stable
      Date: @DATE@
      Architectures: @ARCHITECTURE@
      Components: main
      SHA256:
      """;

  private AptRepository() {}

  /** Adds the packages as hard links, and writes the index. */
  static void write(PackageBuild build, List<Path> packages, Path folder) throws IOException {
    Files.createDirectories(folder.resolve("pool/main"));
    StringBuilder text = new StringBuilder();
    for (Path deb : packages) {
      String path = "pool/main/" + deb.getFileName();
      Files.createLink(folder.resolve(path), deb);
      text.append(DebPackage.control(deb))
          .append(
              "Filename: %s\nSize: %s\nSHA256: %s\n\n"
                  .formatted(path, Files.size(deb), Checksums.sha256(deb)));
    }
    Path suite = folder.resolve("dists/stable");
    String path = "main/binary-" + build.debArchitecture() + "/Packages";
    Path index = BuildSteps.write(text, suite.resolve(path));
    Files.writeString(
        suite.resolve("Release"),
        build.fill(RELEASE)
            + " %s %s %s\n".formatted(Checksums.sha256(index), Files.size(index), path));
  }
}
