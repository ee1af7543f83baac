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
 * The copies of the beacon's packages in a project that has pools. Terraform uploads them to a
 * bucket, from which new pool members install the beacon. Each package is about 40 MB, so the
 * project keeps only the formats and architectures that its members may need.
 *
 * @param home the root of Handoff's Git clone or installed package, from which the packages are
 *     copied
 * @param folder the project's directory for the packages
 */
record VendorBeacons(Path home, Path folder) {

  /** A glob for the packages that bundle a Java runtime. */
  private static final String WITH_RUNTIME = "*{amd64,x86_64,arm64,aarch64}.{deb,rpm}";

  /**
   * The format and CPU architecture of a beacon package.
   *
   * @param architecture the CPU architecture, as {@code uname -m} prints it
   */
  record PackageKind(String format, String architecture) {}

  /**
   * Returns the .deb and .rpm kinds for the given architectures, or for all architectures if the
   * set is empty. Both formats are needed, because EC2 does not report an instance's Linux
   * distribution.
   */
  static List<PackageKind> kindsFor(Set<String> architectures) {
    return (architectures.isEmpty() ? Stream.of("x86_64", "aarch64") : architectures.stream())
        .flatMap(architecture ->
            Stream.of(new PackageKind("deb", architecture), new PackageKind("rpm", architecture)))
        .toList();
  }

  /**
   * Returns the formats and architectures of the packages that the project contains, so that an
   * upgrade does not restore packages that the user has deleted. A package without a Java runtime
   * counts for both architectures, because the new build may bundle a runtime that the previous
   * build lacked.
   */
  List<PackageKind> listExistingKinds() throws IOException {
    return listKinds("*.{deb,rpm}");
  }

  /**
   * Returns a note for the user about each architecture for which this folder has a package with a
   * Java runtime, and the new folder has none. A build bundles a runtime only for its own
   * architecture. Terraform would delete such a package from the bucket with all its versions,
   * although the pool's launch template still names it.
   */
  List<String> describeLostRuntimes(VendorBeacons next) throws IOException {
    List<PackageKind> lost = listKinds(WITH_RUNTIME);
    lost.removeAll(next.listKinds(WITH_RUNTIME));
    return lost.stream()
        .map(PackageKind::architecture)
        .distinct()
        .sorted()
        .map(architecture ->
            "vendor/beacon has a package with Java for %1$s, and this command has none to replace it, so new members of a pool could not install the beacon. If no member runs on %1$s, delete those packages from vendor/beacon.\n%2$s"
                .formatted(architecture, BeaconPackages.rebuildAdvice(architecture)))
        .toList();
  }

  private List<PackageKind> listKinds(String glob) throws IOException {
    List<PackageKind> kinds = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (var files = Files.newDirectoryStream(folder, glob)) {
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

  /**
   * Copies the beacon packages of the given kinds into the project. Returns a note for the user if
   * a package has not been built, and otherwise an empty list.
   */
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
