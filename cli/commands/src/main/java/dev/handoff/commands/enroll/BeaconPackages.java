package dev.handoff.commands.enroll;

import dev.handoff.ui.Artifacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The beacon's packages of one version.
 *
 * @param folder holds them, some of them in its subfolder {@code portable} if it is a build's
 * @param version as in the POM, or {@link Artifacts#UNPACKAGED} for any
 */
public record BeaconPackages(Path folder, String version) {

  private static final Map<String, String> DEBIAN_NAMES =
      Map.of("x86_64", "amd64", "aarch64", "arm64");

  /**
   * Returns the package with a runtime for this machine, or else the one for all architectures.
   *
   * @param format {@code deb} or {@code rpm}
   * @param machine as {@code uname -m} prints it
   * @throws IOException if the folder has no such package of this version, or cannot be listed
   */
  public Path select(String format, String machine) throws IOException {
    List<String> endings =
        format.equals("deb")
            ? List.of("_" + DEBIAN_NAMES.getOrDefault(machine, machine) + ".deb", "_all.deb")
            : List.of("." + machine + ".rpm", ".noarch.rpm");
    // GitHub replaces a tilde in the name of a release's file with a dot.
    String wanted =
        version.equals(Artifacts.UNPACKAGED)
            ? "*"
            : version.toLowerCase(Locale.ROOT).replace("-", "[~.]");
    for (String ending : endings) {
      for (Path place : List.of(folder, folder.resolve("portable"))) {
        if (Files.isDirectory(place)) {
          try (var files = Files.newDirectoryStream(place, "handoff-beacon?" + wanted + ending)) {
            var found = files.iterator();
            if (found.hasNext()) {
              return found.next();
            }
          }
        }
      }
    }
    throw new IOException(
        "%s has no .%s of handoff-beacon %s for %s; name the folder of a release with --packages"
            .formatted(folder, format, version, machine));
  }
}
