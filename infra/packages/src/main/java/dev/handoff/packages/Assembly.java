package dev.handoff.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Lays out, in one folder, the files of both packages:
 *
 * <pre>
 * etc/handoff/beacon.yaml
 * usr/bin/handoff-beacon
 * usr/lib/handoff-beacon/        runtime/, lib/*.jar, jvm.options, class-path,
 *                                classes-aws.jsa, classes-oci.jsa, block-units
 * usr/lib/systemd/system/        the units, and a drop-in for login sessions
 * usr/share/doc/handoff-beacon/  copyright, changelog.gz
 * usr/share/man/man8/handoff-beacon.8.gz
 * </pre>
 *
 * <p>Every file has the build's timestamp, because the archives of loaded classes note the times of
 * the jars, and the packages install them with the times that they have here.
 *
 * <p>Arguments: the source folder, the output folder, the package version, the time (ISO-8601), the
 * class path of the beacon, and the SBOM to which the runtime is added.
 */
public final class Assembly {

  /** The beacon's install path. */
  static final String HOME = "/usr/lib/handoff-beacon";

  private static final List<String> UNITS =
      List.of(
          "handoff-beacon.service",
          "handoff-standby.service",
          "handoff-services.target",
          "session-.scope.d/handoff-session.conf");

  private static final DateTimeFormatter CHANGELOG_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss xx", Locale.ROOT);

  private final Path sources;
  private final Path root;
  private final String version;
  private final Instant time;

  private Assembly(Path sources, Path root, String version, Instant time) {
    this.sources = sources;
    this.root = root;
    this.version = version;
    this.time = time;
  }

  public static void main(String[] args) throws Exception {
    Assembly assembly =
        new Assembly(Path.of(args[0]), Path.of(args[1]), args[2], Instant.parse(args[3]));
    List<Path> jars = Stream.of(args[4].split(":", -1)).map(Path::of).sorted(byName()).toList();
    assembly.layOut(jars);
    PackagedJava.addTo(Path.of(args[5]), Runtime.version(), System.getProperty("java.vendor"));
    SecurityBaseline.KNOWN
        .warning(Runtime.version(), LocalDate.now(ZoneOffset.UTC))
        .ifPresent(warning -> System.out.println("[WARNING] " + warning));
  }

  private static Comparator<Path> byName() {
    return Comparator.comparing(jar -> jar.getFileName().toString());
  }

  private void layOut(List<Path> jars) throws IOException, InterruptedException {
    deleteRecursively(root);
    Path home = root.resolve(HOME.substring(1));
    List<String> installed = new ArrayList<>();
    for (Path jar : jars) {
      String name = jar.getFileName().toString();
      copy(jar, home.resolve("lib").resolve(name));
      installed.add(HOME + "/lib/" + name);
    }
    copy(sources.resolve("jvm.options"), home.resolve("jvm.options"));
    Files.writeString(home.resolve("class-path"), "-cp " + String.join(":", installed) + "\n");
    copy(sources.resolve("handoff-beacon"), root.resolve("usr/bin/handoff-beacon"));
    copy(sources.resolve("beacon.yaml"), root.resolve("etc/handoff/beacon.yaml"));
    copy(sources.resolve("block-units"), home.resolve("block-units"));
    for (String unit : UNITS) {
      Path target = root.resolve("usr/lib/systemd/system").resolve(unit);
      copy(sources.resolve(target.getFileName()), target);
    }
    documents(root.resolve("usr/share/doc/handoff-beacon"));

    Runtime25.link(home.resolve("runtime"));
    setTimestamps(); // Must come first: the archives record these timestamps.
    ClassArchive.make(home, installed);
    setTimestamps();
  }

  private void documents(Path folder) throws IOException {
    copy(sources.resolve("copyright"), folder.resolve("copyright"));
    OffsetDateTime date = time.atOffset(ZoneOffset.UTC);
    String changelog =
        Files.readString(sources.resolve("changelog"))
            .replace("@VERSION@", version)
            .replace("@DATE@", CHANGELOG_DATE.format(date));
    Gzip.write(changelog, folder.resolve("changelog.gz"));
    String manual =
        Files.readString(sources.resolve("handoff-beacon.8"))
            .replace("@VERSION@", version)
            .replace("@DAY@", DateTimeFormatter.ISO_LOCAL_DATE.format(date));
    Gzip.write(manual, root.resolve("usr/share/man/man8/handoff-beacon.8.gz"));
  }

  private void setTimestamps() throws IOException {
    FileTime stamp = FileTime.from(time);
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.toList()) {
        Files.setLastModifiedTime(path, stamp);
      }
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    Files.copy(from, to);
  }

  private static void deleteRecursively(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
