package dev.handoff.packages.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/** Writes a Debian package as deb(5) describes it. It needs no dpkg. */
public final class DebPackage {

  private DebPackage() {}

  /**
   * Writes {@code NAME_VERSION_ARCHITECTURE.deb} into a folder.
   *
   * @param sources contains {@code deb/} with the control file and the maintainer scripts
   * @throws IOException if a source or a file of the contents cannot be read, or the package cannot
   *     be written
   */
  public static Path write(PackageBuild build, Path sources, PackageContents contents, Path folder)
      throws IOException {
    ControlFile control =
        new ControlFile(build.fill(Files.readString(sources.resolve("deb/control"))));
    Path deb =
        folder.resolve(
            "%s_%s_%s.deb"
                .formatted(control.field("Package"), build.version(), build.debArchitecture()));
    Path work = Files.createTempDirectory("deb");
    try (ArArchiveOutputStream ar = new ArArchiveOutputStream(Files.newOutputStream(deb))) {
      PackageContents metadata = metadata(control, contents, work);
      for (String name : List.of("preinst", "postinst", "prerm", "postrm")) {
        Path script = sources.resolve("deb/" + name);
        if (Files.exists(script)) {
          metadata.file(name, script, 0755);
        }
      }
      for (Path member :
          List.of(
              Files.writeString(work.resolve("debian-binary"), "2.0\n"),
              Tarball.write("./", metadata, build.time(), work.resolve("control.tar.gz")),
              Tarball.write("./", contents, build.time(), work.resolve("data.tar.gz")))) {
        String name = member.getFileName().toString();
        long seconds = build.time().getEpochSecond();
        ar.putArchiveEntry(new ArArchiveEntry(name, Files.size(member), 0, 0, 0100644, seconds));
        Files.copy(member, ar);
        ar.closeArchiveEntry();
      }
    } finally {
      BuildSteps.delete(work);
    }
    return deb;
  }

  private static PackageContents metadata(ControlFile control, PackageContents contents, Path work)
      throws IOException {
    StringBuilder checksums = new StringBuilder();
    long kibibytes = 0;
    for (var each : contents.entries()) {
      if (each.getValue() instanceof PackageContents.RegularFile file) {
        kibibytes += Math.ceilDiv(Files.size(file.source()), 1024);
        checksums.append(Checksums.of("MD5", file.source()) + "  " + each.getKey() + "\n");
      }
    }
    Files.writeString(
        work.resolve("control"), control.text() + "Installed-Size: " + kibibytes + "\n");
    Files.writeString(work.resolve("md5sums"), checksums);
    return new PackageContents().add("", work);
  }
}
