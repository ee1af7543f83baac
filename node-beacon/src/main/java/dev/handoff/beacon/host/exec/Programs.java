package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Locates executables, and keeps root from running one that another user can write. */
public final class Programs {

  /** The search path for all services and commands. */
  static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private static final boolean RUNNING_AS_ROOT = "root".equals(System.getProperty("user.name"));

  /** This process is that program already. The lab runs its demo servers with it. */
  private static final Path OWN_JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** A script's interpreter, and the program that it names if it is {@code env}. */
  private static final Pattern SHEBANG =
      Pattern.compile("#![ \\t]*(?:(\\S*/env)[ \\t]+(?:-S[ \\t]*)?(\\w[\\w.-]*)(?!\\S)|(\\S+))");

  /** The kernel reads no more of a script's first line, and follows no more scripts (execve(2)). */
  private static final int FIRST_LINE_BYTES = 256;

  private static final int MAX_INTERPRETER_DEPTH = 5;

  private Programs() {}

  /**
   * Finds an executable; empty if there is none. Does not normalize the path, because {@code ..}
   * after a link resolves to a different folder.
   *
   * @param directory base of a relative path; null: the root
   */
  public static Optional<Path> find(String program, @Nullable String directory) {
    try {
      Stream<Path> places =
          program.contains("/")
              ? Stream.of(directoryOrRoot(directory).resolve(program))
              : Arrays.stream(PATH.split(":", -1)).map(folder -> Path.of(folder, program));
      return places.filter(Programs::isExecutableFile).findFirst();
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  /** Returns where a program is, or would be if it were installed; empty: that is not known. */
  static Optional<Path> expectedPath(String program, @Nullable String directory) {
    try {
      return program.contains("/")
          ? Optional.of(directoryOrRoot(directory).resolve(program))
          : find(program, directory);
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the command with the absolute path of its program. Every command passes through here
   * just before it runs. With a bare name, a second search could find a file that was not checked.
   *
   * @param directory base of a relative path; null: the root
   * @throws IOException if there is no such program, or it has a {@link #refusalReason}
   */
  public static List<String> resolve(List<String> command, @Nullable String directory)
      throws IOException {
    Path program =
        find(command.getFirst(), directory)
            .orElseThrow(() -> new IOException("there is no program " + command.getFirst()));
    String refusalReason = refusalReason(program, directory);
    if (refusalReason != null) {
      throw new IOException(refusalReason);
    }
    List<String> resolved = new ArrayList<>(command);
    resolved.set(0, program.toString());
    return resolved;
  }

  /**
   * Returns why this process must not run an installed program, or null. Only root refuses any.
   *
   * @param directory where the program would run; null: the root
   */
  public static @Nullable String refusalReason(Path program, @Nullable String directory) {
    if (!RUNNING_AS_ROOT || program.equals(OWN_JAVA)) {
      return null;
    }
    try {
      return findNonRootWriteAccess(program, directoryOrRoot(directory), MAX_INTERPRETER_DEPTH)
          .map(reason -> "root does not run " + program + ": " + reason)
          .orElse(null);
    } catch (IOException | InvalidPathException e) {
      return "cannot find out who may write " + program + " or its interpreter: " + e;
    }
  }

  /** A script of root may name an interpreter in a user's home, such as a virtual environment. */
  private static Optional<String> findNonRootWriteAccess(
      Path program, Path directory, int remainingDepth) throws IOException {
    Optional<String> found = WriteAccess.findUntrustedAccess(program, 0);
    if (found.isEmpty() && remainingDepth > 0) {
      for (Path interpreter : readShebangInterpreters(program, directory)) {
        found =
            found.isPresent()
                ? found
                : findNonRootWriteAccess(interpreter, directory, remainingDepth - 1);
      }
    }
    return found;
  }

  private static List<Path> readShebangInterpreters(Path program, Path directory)
      throws IOException {
    Matcher line;
    try (InputStream in = Files.newInputStream(program)) {
      line = SHEBANG.matcher(new String(in.readNBytes(FIRST_LINE_BYTES), StandardCharsets.UTF_8));
    }
    if (!line.lookingAt()) {
      return List.of();
    }
    return line.group(1) == null
        ? List.of(directory.resolve(line.group(3)))
        : Stream.concat(
                Stream.of(directory.resolve(line.group(1))), find(line.group(2), null).stream())
            .toList();
  }

  private static Path directoryOrRoot(@Nullable String directory) {
    return Path.of(directory == null ? "/" : directory).toAbsolutePath();
  }

  private static boolean isExecutableFile(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }
}
