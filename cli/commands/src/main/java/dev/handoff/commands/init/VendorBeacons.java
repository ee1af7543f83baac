package dev.handoff.commands.init;

import dev.handoff.commands.enroll.BeaconPackages;
import dev.handoff.ui.Artifacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The beacon's packages in a project with pools, which Terraform puts into a bucket for new
 * members. Each has about 40 MB, so a project has only the kinds that its members may need.
 *
 * @param home the clone or the installed package
 * @param folder where the project keeps them
 */
record VendorBeacons(Path home, Path folder) {

  /**
   * Which package a machine needs.
   *
   * @param architecture as {@code uname -m} prints it
   */
  record PackageKind(String format, String architecture) {}

  /**
   * Returns both formats for these architectures, or for all, because EC2 does not know the
   * distribution.
   */
  static List<PackageKind> kindsFor(Set<String> architectures) {
    return (architectures.isEmpty() ? Stream.of("x86_64", "aarch64") : architectures.stream())
        .flatMap(architecture ->
            Stream.of(new PackageKind("deb", architecture), new PackageKind("rpm", architecture)))
        .toList();
  }

  /**
   * Returns the kinds that the project has, so that an upgrade brings back none that was deleted. A
   * package without Java counts for both architectures, because the new build may have a Java that
   * the earlier one lacked.
   */
  List<PackageKind> listExistingKinds() throws IOException {
    List<PackageKind> kinds = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (var files = Files.newDirectoryStream(folder, "*.{deb,rpm}")) {
        for (Path file : files) {
          String name = file.toString();
          String format = name.substring(name.length() - 3);
          if (name.matches(".*(amd64|x86_64|all|noarch)\\.\\w+")) {
            kinds.add(new PackageKind(format, "x86_64"));
          }
          if (name.matches(".*(arm64|aarch64|all|noarch)\\.\\w+")) {
            kinds.add(new PackageKind(format, "aarch64"));
          }
        }
      }
    }
    return kinds;
  }

  /** Copies the packages, and returns what is still missing. */
  List<String> copyPackages(List<PackageKind> kinds) throws IOException {
    var built = new BeaconPackages(Artifacts.folder(home, "infra/release"), Artifacts.version());
    for (PackageKind kind : kinds) {
      List<Path> files;
      try {
        files = built.candidates(kind.format(), kind.architecture());
      } catch (IOException _) {
        return List.of(
            "This clone has no package of the beacon for new members. Build it with './mvnw package -Dhandoff.install', and then run 'handoff init --upgrade'.");
      }
      for (Path file : files) {
        Files.copy(
            file,
            Files.createDirectories(folder).resolve(file.getFileName()),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return List.of();
  }
}
