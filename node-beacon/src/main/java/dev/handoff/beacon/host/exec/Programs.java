package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Locates executables, and prevents root from running an executable that another user can modify.
 */
public final class Programs {

  /** The search path for all services and commands. */
  static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private static final boolean RUNNING_AS_ROOT = "root".equals(System.getProperty("user.name"));

  /**
   * The {@code java} executable of this JVM, with which the lab runs its demo servers. It is exempt
   * from the check for write access by other users, because this process is already running it.
   */
  private static final Path OWN_JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /**
   * The system's tools that the beacon itself needs. They are exempt from the check too, like the
   * {@code setsid} beside them, through which every program is started. Otherwise a wrong owner of
   * the root directory would keep all nodes from starting a unit or adding an address.
   */
  private static final Pattern OWN_TOOLS =
      Pattern.compile("(/usr)?/s?bin/(systemctl|journalctl|ip)");

  /**
   * Matches a script's shebang line. Captures the interpreter and, if the interpreter is {@code
   * env}, the program that {@code env} runs.
   */
  private static final Pattern SHEBANG =
      Pattern.compile("#![ \\t]*(?:(\\S*/env)[ \\t]+(?:-S[ \\t]*)?(\\w[\\w.-]*)(?!\\S)|(\\S+))");

  /** The maximum number of bytes that the kernel reads of a script's shebang line (execve(2)). */
  private static final int FIRST_LINE_BYTES = 256;

  /** The maximum number of nested interpreter scripts that the kernel follows (execve(2)). */
  private static final int MAX_INTERPRETER_DEPTH = 5;

  private Programs() {}

  /**
   * Returns the path of an executable, or empty if it is not found. Does not normalize the path,
   * because {@code ..} after a symbolic link resolves to a different folder.
   *
   * @param directory the directory against which a relative path is resolved, or null for the root
   *     directory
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

  /**
   * Returns the path that a program has, or would have if it were installed. Returns empty for an
   * invalid path, and for a bare name that is not on the search path.
   */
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
   * Returns the command with its program replaced by the checked, absolute path. Every command from
   * a spec passes through here just before it runs. If a bare name were kept, a second path search
   * could find a file that was not checked.
   *
   * @param directory the directory against which a relative path is resolved, or null for the root
   *     directory
   * @throws IOException if the program must not run, for a reason of {@link #findRefusal}
   */
  public static List<String> resolve(List<String> command, @Nullable String directory)
      throws IOException {
    Path program =
        find(command.getFirst(), directory)
            .orElseThrow(
                () -> new IOException(whyNotFound(command.getFirst(), directory).reason()));
    Optional<Refusal> refusal = checkWriteAccess(program, directory);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get().reason());
    }
    List<String> resolved = new ArrayList<>(command);
    resolved.set(0, program.toString());
    return resolved;
  }

  /**
   * Returns why a program must not run, or empty if it may. A program is refused if it does not
   * exist or is not executable, or if this process runs as root and another user may be able to
   * modify the program or its interpreter.
   *
   * @param directory the program's working directory, or null for the root directory
   */
  public static Optional<Refusal> findRefusal(String program, @Nullable String directory) {
    Optional<Path> found = find(program, directory);
    return found.isEmpty()
        ? Optional.of(whyNotFound(program, directory))
        : checkWriteAccess(found.get(), directory);
  }

  /**
   * Returns whether a program or its interpreter certainly does not exist. Returns false if the
   * file system cannot tell, as when a mounted disk answers with I/O errors.
   */
  public static boolean isKnownToBeMissing(String program) {
    return findRefusal(program, null).orElse(null) instanceof Refusal.MissingProgram
        && expectedPath(program, null).stream()
            .allMatch(file -> Files.notExists(file) || Files.exists(file));
  }

  /**
   * Returns how a user other than root can modify a file, and the command that fixes it. Returns
   * empty if only root can, or if this process does not run as root.
   *
   * @throws IOException if a part of the path is missing or cannot be examined
   */
  public static Optional<String> findNonRootWriteAccess(Path file) throws IOException {
    return RUNNING_AS_ROOT ? WriteAccess.findUntrustedAccess(file, 0) : Optional.empty();
  }

  private static Refusal whyNotFound(String program, @Nullable String directory) {
    Path file = expectedPath(program, directory).orElse(null);
    return file != null && Files.isRegularFile(file)
        ? new Refusal.Forbidden("%s is not executable (chmod +x %s)".formatted(file, file))
        : new Refusal.MissingProgram("there is no program " + program);
  }

  private static Optional<Refusal> checkWriteAccess(Path program, @Nullable String directory) {
    if (!RUNNING_AS_ROOT
        || program.equals(OWN_JAVA)
        || OWN_TOOLS.matcher(program.toString()).matches()) {
      return Optional.empty();
    }
    try {
      return findAccessToProgramOrInterpreter(
              program, directoryOrRoot(directory), MAX_INTERPRETER_DEPTH)
          .map(reason -> new Refusal.Forbidden("root does not run " + program + ": " + reason));
    } catch (NoSuchFileException e) {
      return Optional.of(
          new Refusal.MissingProgram(
              "the interpreter of %s is missing: %s does not exist"
                  .formatted(program, e.getFile())));
    } catch (IOException | InvalidPathException e) {
      return Optional.of(
          new Refusal.Forbidden(
              "cannot find out who may write " + program + " or its interpreter: " + e));
    }
  }

  /**
   * Returns a description of how a user other than root can modify the program or its interpreters,
   * or empty if only root can. Interpreters are checked because a script owned by root may name an
   * interpreter in a user's home, such as a virtual environment.
   */
  private static Optional<String> findAccessToProgramOrInterpreter(
      Path program, Path directory, int remainingDepth) throws IOException {
    // Report a missing interpreter before the folders on its path. One of them may be a mount
    // point, whose owner and mode no longer matter once the file system is mounted.
    if (Files.notExists(program)) {
      throw new NoSuchFileException(program.toString());
    }
    Optional<String> found = findNonRootWriteAccess(program);
    if (found.isEmpty() && remainingDepth > 0) {
      for (Path interpreter : readShebangInterpreters(program, directory)) {
        found =
            found.isPresent()
                ? found
                : findAccessToProgramOrInterpreter(interpreter, directory, remainingDepth - 1);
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
