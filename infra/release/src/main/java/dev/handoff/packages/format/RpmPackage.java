package dev.handoff.packages.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.eclipse.packager.rpm.RpmTag;
import org.eclipse.packager.rpm.RpmVersion;
import org.eclipse.packager.rpm.build.BuilderContext;
import org.eclipse.packager.rpm.build.BuilderOptions;
import org.eclipse.packager.rpm.build.DigestAlgorithm;
import org.eclipse.packager.rpm.build.FileInformation;
import org.eclipse.packager.rpm.build.FileInformationProvider;
import org.eclipse.packager.rpm.build.RpmBuilder;

/** Writes an RPM package. It needs no rpmbuild. */
public final class RpmPackage {

  private RpmPackage() {}

  /**
   * Writes {@code NAME-VERSION.ARCHITECTURE.rpm} into a folder.
   *
   * @param sources contains {@code rpm/} with the file {@code header} and the scripts. Name and
   *     description come from {@code deb/control}. The header's field {@code Owns} lists the
   *     folders that belong to this package and not to the system.
   * @throws IOException if a source or a file of the contents cannot be read, or the package cannot
   *     be written
   */
  public static Path write(PackageBuild build, Path sources, PackageContents contents, Path folder)
      throws IOException {
    ControlFile control =
        new ControlFile(build.fill(Files.readString(sources.resolve("deb/control"))));
    ControlFile header =
        new ControlFile(build.fill(Files.readString(sources.resolve("rpm/header"))));
    String name = control.field("Package");
    Path file =
        folder.resolve("%s-%s.%s.rpm".formatted(name, build.version(), build.rpmArchitecture()));
    Files.deleteIfExists(file);
    BuilderOptions options = new BuilderOptions();
    options.setFileDigestAlgorithm(DigestAlgorithm.SHA256); // FIPS mode rejects the default, MD5.
    options.setPayloadFlags("6"); // The gzip level.
    RpmVersion version = new RpmVersion(build.version(), "1");
    try (RpmBuilder rpm = new RpmBuilder(name, version, build.rpmArchitecture(), file, options)) {
      describe(rpm, control, header);
      rpm.setHeaderCustomizer(
          tags -> tags.putInt(RpmTag.BUILDTIME, (int) build.time().getEpochSecond()));
      script(sources.resolve("rpm/post"), rpm::setPostInstallationScript);
      script(sources.resolve("rpm/preun"), rpm::setPreRemoveScript);
      script(sources.resolve("rpm/postun"), rpm::setPostRemoveScript);
      addFiles(rpm.newContext(), contents, header.list("Owns"), build.time());
      rpm.build();
    }
    return file;
  }

  private static void describe(RpmBuilder rpm, ControlFile control, ControlFile header) {
    String[] description = control.field("Description").split("\n", 2);
    RpmBuilder.PackageInformation about = rpm.getInformation();
    about.setSummary(Character.toUpperCase(description[0].charAt(0)) + description[0].substring(1));
    about.setDescription(description[1]);
    about.setPackager(control.field("Maintainer"));
    about.setLicense(header.field("License"));
    about.setBuildHost("localhost");
    // Without this tag, tools treat the file as a source package.
    about.setSourcePackage(rpm.getName() + "-" + rpm.getVersion() + ".src.rpm");
    header.list("Requires").forEach(name -> rpm.addRequirement(name, ""));
    header.list("Recommends").forEach(name -> rpm.addRecommends(name, ""));
    header.list("Suggests").forEach(name -> rpm.addSuggests(name, ""));
  }

  private static void script(Path file, Consumer<String> setter) throws IOException {
    if (Files.exists(file)) {
      setter.accept(Files.readString(file));
    }
  }

  private static void addFiles(
      BuilderContext rpm, PackageContents contents, List<String> owned, Instant time)
      throws IOException {
    for (var each : contents.entries()) {
      String path = "/" + each.getKey();
      FileInformation information = new FileInformation();
      information.setTimestamp(time);
      information.setMode((short) each.getValue().mode());
      information.setUser("root");
      information.setGroup("root");
      FileInformationProvider<Object> provider = (_, _, _) -> information;
      switch (each.getValue()) {
        case PackageContents.Link link -> rpm.addSymbolicLink(path, link.target(), provider);
        case PackageContents.Folder _ -> {
          if (owned.stream().anyMatch(Path.of(path)::startsWith)) {
            rpm.addDirectory(path, provider);
          }
        }
        case PackageContents.RegularFile file -> rpm.addFile(path, file.source(), provider);
      }
    }
  }
}
