package dev.handoff.testbed;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The build artifacts. */
public final class Built {

  /** Maximum package size. */
  public static final long MAX_BYTES = 45L << 20;

  private static final Path TARGET =
      Path.of("../../infra/release/target").toAbsolutePath().normalize();

  private Built() {}

  public static Path folder() {
    return TARGET;
  }

  /** The one package of a kind, for example {@code deb}. */
  public static Path only(String extension) throws IOException {
    return only(TARGET, extension);
  }

  /** The package of a kind that uses the distribution's Java. */
  public static Path portable(String extension) throws IOException {
    return only(TARGET.resolve("portable"), extension);
  }

  private static Path only(Path folder, String extension) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "*." + extension)) {
      for (Path file : found) {
        return file;
      }
    }
    throw new AssertionError("the build has made no ." + extension + " in " + folder);
  }

  public static Path staged(String path) {
    return TARGET.resolve("stage").resolve(path);
  }
}
