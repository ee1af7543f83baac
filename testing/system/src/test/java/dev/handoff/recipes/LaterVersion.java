package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Build;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes a later version of the command, the function and the beacon from an unpacked tarball. It
 * stores a warning, an event and an optional member that this version does not know.
 */
final class LaterVersion {

  static final String NUMBER = "0.99.0";

  /** The later version's name for {@code backup-outside-check-failed}. */
  static final String WARNING = "later-warning";

  /** The later version's name for {@code operator-acted}. */
  static final String EVENT = "later-event";

  /** A member of its record, journal entries, orders, plans and heartbeats. */
  static final String MEMBER = "laterMember";

  private static final String RENAME =
      ".replace(\"backup-outside-check-failed\", \"%s\").replace(\"operator-acted\", \"%s\")"
          .formatted(WARNING, EVENT);

  private static final String ADD_MEMBER =
      """
      if (value.getClass().getSimpleName().matches("ClusterRecord|JournalEntry|Orders|Plan|Beat")) {
        out.name("%s").value(1);
      }
      """
          .formatted(MEMBER);

  private LaterVersion() {}

  /** Copies the installed command to a new folder, and changes the copy. */
  static void make(Path installed, Path later) throws IOException {
    Program.of("cp", "-a", installed.toString(), later.toString()).run().orFail();
    copySource("text/Kebab.java", later, ".toLowerCase(Locale.ROOT)", RENAME);
    copySource("json/CompleteRecords.java", later, "out.beginObject();", ADD_MEMBER);
    sh(
        later,
        """
        "$JDK/bin/javac" -proc:none -cp 'lib/*' -d classes *.java
        dpkg-deb --raw-extract artifacts/*_"$(dpkg --print-architecture)".deb beacon
        rm -f artifacts/handoff-beacon* beacon/DEBIAN/md5sums
        """);
    Path classes = later.resolve("classes");
    changeJars(later, classes);
    try (FileSystem zip =
        FileSystems.newFileSystem(later.resolve("artifacts/handoff-aws-lambda.zip"))) {
      changeJars(zip.getPath("lib"), classes);
    }
    sh(
        later,
        """
        sed -i "s/^Version: .*/Version: $VERSION/" beacon/DEBIAN/control
        dpkg-deb -Znone --build beacon artifacts
        """);
  }

  private static void copySource(String file, Path folder, String after, String added)
      throws IOException {
    Path source =
        Build.OWN.checkout().resolve("events/model/src/main/java/dev/handoff/events/" + file);
    String text = Files.readString(source);
    assertTrue(text.contains(after), file + " no longer has " + after);
    Files.writeString(folder.resolve(source.getFileName()), text.replace(after, after + added));
  }

  private static void changeJars(Path folder, Path classes) throws IOException {
    for (Path file : files(folder, ".jar")) {
      try (FileSystem jar = FileSystems.newFileSystem(file)) {
        if (Files.exists(jar.getPath("dev/handoff"))) {
          change(jar, classes);
        }
      }
    }
  }

  private static void change(FileSystem jar, Path classes) throws IOException {
    Path manifest = jar.getPath("META-INF/MANIFEST.MF");
    Files.writeString(
        manifest,
        Files.readString(manifest).replaceFirst("(?<=Implementation-Version: )\\S+", NUMBER));
    for (Path changed : files(classes, ".class")) {
      Path entry = jar.getPath(classes.relativize(changed).toString());
      if (Files.exists(entry)) {
        Files.copy(changed, entry, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private static List<Path> files(Path folder, String ending) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }

  private static void sh(Path folder, String script) {
    Program.shell("set -e\n" + script)
        .with(Map.of("JDK", System.getProperty("java.home"), "VERSION", NUMBER))
        .output(folder);
  }
}
