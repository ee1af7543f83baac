package dev.handoff.beacon.host;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Locates executables. */
final class Programs {

  /** The search path for all services and commands. */
  static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private Programs() {}

  /**
   * Finds an executable; empty if there is none. Does not normalize the path, because {@code ..}
   * after a link resolves to a different folder.
   *
   * @param directory base of a relative path; null: the root
   */
  static Optional<Path> find(String program, @Nullable String directory) {
    try {
      Stream<Path> places =
          program.contains("/")
              ? Stream.of(Path.of(directory == null ? "/" : directory).resolve(program))
              : Arrays.stream(PATH.split(":", -1)).map(folder -> Path.of(folder, program));
      return places.filter(Programs::isProgram).findFirst();
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  private static boolean isProgram(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }
}
