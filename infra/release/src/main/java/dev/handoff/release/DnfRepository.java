package dev.handoff.release;

import dev.handoff.packages.format.Checksums;
import dev.handoff.packages.format.Gzip;
import dev.handoff.packages.format.PackageBuild;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.eclipse.packager.rpm.RpmTag;
import org.eclipse.packager.rpm.info.RpmInformation;
import org.eclipse.packager.rpm.info.RpmInformation.Dependency;
import org.eclipse.packager.rpm.info.RpmInformations;
import org.eclipse.packager.rpm.parse.RpmInputStream;

/** Writes an unsigned repository in the rpm-md format, which dnf reads. */
final class DnfRepository {

  private static final String XML = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  private DnfRepository() {}

  /** Adds the packages as hard links, and writes the index. */
  static void write(PackageBuild build, List<Path> packages, Path folder) throws IOException {
    Files.createDirectories(folder.resolve("Packages"));
    StringBuilder entries = new StringBuilder();
    for (Path rpm : packages) {
      Files.createLink(folder.resolve("Packages/" + rpm.getFileName()), rpm);
      try (RpmInputStream in =
          new RpmInputStream(new BufferedInputStream(Files.newInputStream(rpm)))) {
        entries.append(entry(rpm, in));
      }
    }
    Path primary = folder.resolve("repodata/primary.xml.gz");
    Gzip.write(
        XML
            + """
            <metadata xmlns="http://linux.duke.edu/metadata/common" xmlns:rpm="http://linux.duke.edu/metadata/rpm" packages="%s">
            %s</metadata>
            """
                .formatted(packages.size(), entries),
        primary);
    Files.writeString(
        folder.resolve("repodata/repomd.xml"),
        XML
            + """
            <repomd xmlns="http://linux.duke.edu/metadata/repo">
              <revision>%1$s</revision>
              <data type="primary">
                <checksum type="sha256">%2$s</checksum>
                <location href="repodata/primary.xml.gz"/>
                <timestamp>%1$s</timestamp>
                <size>%3$s</size>
              </data>
            </repomd>
            """
                .formatted(
                    build.time().getEpochSecond(), Checksums.sha256(primary), Files.size(primary)));
  }

  private static String entry(Path file, RpmInputStream in) throws IOException {
    List<Dependency> recommends =
        RpmInformations.makeDependencies(
            in.getPayloadHeader(),
            RpmTag.RECOMMEND_NAME,
            RpmTag.RECOMMEND_VERSION,
            RpmTag.RECOMMEND_FLAGS);
    RpmInformation rpm = RpmInformations.makeInformation(in);
    String version =
        "epoch=\"0\" ver=\"%s\" rel=\"%s\""
            .formatted(rpm.getVersion().getVersion(), rpm.getVersion().getRelease());
    return String.join(
        "\n",
        "<package type=\"rpm\">",
        element("name", rpm.getName()),
        element("arch", rpm.getArchitecture()),
        "<version %s/>".formatted(version),
        "<checksum type=\"sha256\" pkgid=\"YES\">%s</checksum>".formatted(Checksums.sha256(file)),
        element("summary", rpm.getSummary()),
        element("description", rpm.getDescription()),
        "<time file=\"%1$s\" build=\"%1$s\"/>".formatted(rpm.getBuildTimestamp()),
        "<size package=\"%s\" installed=\"%s\"/>"
            .formatted(Files.size(file), rpm.getInstalledSize()),
        "<location href=\"Packages/%s\"/>".formatted(file.getFileName()),
        "<format>",
        element("rpm:license", rpm.getLicense()),
        element("rpm:sourcerpm", rpm.getSourcePackage()),
        "<rpm:provides><rpm:entry name=\"%s\" flags=\"EQ\" %s/></rpm:provides>"
            .formatted(rpm.getName(), version),
        dependencies("rpm:requires", rpm.getRequires()),
        dependencies("rpm:recommends", recommends),
        element("file", "/usr/bin/" + rpm.getName()),
        "</format>",
        "</package>\n");
  }

  /** Our dependencies have no versions. Those on features of rpm do not belong in an index. */
  private static String dependencies(String tag, List<Dependency> dependencies) {
    return dependencies.stream()
        .map(Dependency::getName)
        .filter(name -> !name.startsWith("rpmlib("))
        .distinct()
        .sorted()
        .map(name -> "<rpm:entry name=\"" + name + "\"/>")
        .collect(Collectors.joining("", "<" + tag + ">", "</" + tag + ">"));
  }

  private static String element(String tag, String text) {
    return "<%1$s>%2$s</%1$s>".formatted(tag, text.replace("&", "&amp;").replace("<", "&lt;"));
  }
}
