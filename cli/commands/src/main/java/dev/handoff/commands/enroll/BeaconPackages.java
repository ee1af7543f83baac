package dev.handoff.commands.enroll;

import dev.handoff.ui.Artifacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The .deb and .rpm packages of one beacon version.
 *
 * @param folder the directory that contains the packages. In the output of a build, some packages
 *     are in the subdirectory {@code portable}
 * @param version the version as written in the POM, or {@link Artifacts#UNPACKAGED} to accept any
 *     version
 */
public record BeaconPackages(Path folder, String version) {

  private static final Map<String, String> DEBIAN_ARCHITECTURES =
      Map.of("x86_64", "amd64", "aarch64", "arm64");

  /**
   * The package that was selected for a node.
   *
   * @param whyWithoutRuntime the reason why no bundled Java runtime fits the node, or null if the
   *     package includes a runtime
   */
  record Choice(Path file, @Nullable String whyWithoutRuntime) {}

  /**
   * Selects the package with a bundled Java runtime if that runtime can start on the node, and
   * otherwise the package that uses the distribution's Java. {@code download.sh.tftpl} applies the
   * same rule when a pool member boots.
   *
   * @param format {@code deb} or {@code rpm}
   * @param architecture the node's CPU architecture, as {@code uname -m} prints it
   * @param glibc the node's glibc version
   * @throws IOException if the folder has no suitable package of this version, or cannot be read
   */
  Choice select(String format, String architecture, Glibc glibc) throws IOException {
    Optional<Path> withRuntime = findWithRuntime(format, architecture);
    Optional<Path> portable =
        findPackageBySuffix(format.equals("deb") ? "_all.deb" : ".noarch.rpm");
    if (withRuntime.isEmpty()) {
      return new Choice(
          portable.orElseThrow(() ->
              new IOException(
                  "%s has no .%s of handoff-beacon %s for %s; name the folder of a release with --packages"
                      .formatted(folder, format, version, architecture))),
          "no package has a Java for " + architecture);
    }
    Glibc required = Glibc.requiredBy(withRuntime.get()).orElse(glibc);
    if (!required.isNewerThan(glibc)) {
      return new Choice(withRuntime.get(), null);
    }
    String problem = "the packaged Java needs %s, but this node has %s".formatted(required, glibc);
    return new Choice(
        portable.orElseThrow(() ->
            new IOException(
                "%s, and %s has no package without Java.\n%s"
                    .formatted(problem, folder, rebuildAdvice(architecture)))),
        problem);
  }

  /**
   * Returns the one or two packages that a node may need if its glibc is not known yet.
   *
   * @param format {@code deb} or {@code rpm}
   * @param architecture the node's CPU architecture, as {@code uname -m} prints it
   * @throws IOException if the folder lacks a required package, or cannot be read
   */
  public List<Path> candidates(String format, String architecture) throws IOException {
    Path forOldestNode = select(format, architecture, Glibc.OLDEST).file();
    return Stream.concat(findWithRuntime(format, architecture).stream(), Stream.of(forOldestNode))
        .distinct()
        .toList();
  }

  /**
   * Returns instructions for building a package whose Java runtime runs on every supported node of
   * this architecture.
   */
  public static String rebuildAdvice(String architecture) {
    return """
    To get a package that brings a suitable Java, run this in Handoff's repository, on Linux for %s:
      HANDOFF_JDK=pinned ./mvnw package -Dhandoff.install
    Then reinstall the command from that build. For a pool, also run 'handoff init --upgrade' and 'terraform apply'.\
    """
        .formatted(architecture);
  }

  private Optional<Path> findWithRuntime(String format, String architecture) throws IOException {
    return findPackageBySuffix(
        format.equals("deb")
            ? "_" + DEBIAN_ARCHITECTURES.getOrDefault(architecture, architecture) + ".deb"
            : "." + architecture + ".rpm");
  }

  private Optional<Path> findPackageBySuffix(String suffix) throws IOException {
    // Accept a dot as well as a tilde in the version, because GitHub replaces tildes with dots in
    // the file names of a release.
    String versionGlob =
        version.equals(Artifacts.UNPACKAGED)
            ? "*"
            : version.toLowerCase(Locale.ROOT).replace("-", "[~.]");
    for (Path directory : List.of(folder, folder.resolve("portable"))) {
      if (Files.isDirectory(directory)) {
        try (var files =
            Files.newDirectoryStream(directory, "handoff-beacon?" + versionGlob + suffix)) {
          var found = files.iterator();
          if (found.hasNext()) {
            return Optional.of(found.next());
          }
        }
      }
    }
    return Optional.empty();
  }
}
