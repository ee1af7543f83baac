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
 * The beacon's packages of one version.
 *
 * @param folder holds them, some of them in its subfolder {@code portable} if it is a build's
 * @param version as in the POM, or {@link Artifacts#UNPACKAGED} for any
 */
public record BeaconPackages(Path folder, String version) {

  private static final Map<String, String> DEBIAN_ARCHITECTURES =
      Map.of("x86_64", "amd64", "aarch64", "arm64");

  /**
   * The package for one node.
   *
   * @param whyWithoutRuntime why no packaged Java fits the node, or null if the file contains one
   */
  record Choice(Path file, @Nullable String whyWithoutRuntime) {}

  /**
   * Returns the package with a runtime if that can start on a node, or else the one that uses the
   * distribution's Java. {@code download.sh.tftpl} applies the same rule when a member of a pool
   * boots.
   *
   * @param format {@code deb} or {@code rpm}
   * @param architecture as {@code uname -m} prints it
   * @param glibc the node's version
   * @throws IOException if the folder has no such package of this version, or cannot be read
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
   * @param architecture as {@code uname -m} prints it
   * @throws IOException if the folder lacks one of them, or cannot be read
   */
  public List<Path> candidates(String format, String architecture) throws IOException {
    Path forOldestNode = select(format, architecture, Glibc.OLDEST).file();
    return Stream.concat(findWithRuntime(format, architecture).stream(), Stream.of(forOldestNode))
        .distinct()
        .toList();
  }

  /** Returns the steps that give the user a package for every node of an architecture. */
  static String rebuildAdvice(String architecture) {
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
    // GitHub replaces a tilde in the name of a release's file with a dot.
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
