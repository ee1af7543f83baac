package dev.handoff.commands.enroll;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The exit code, standard output and standard error of a local program. Both texts are stripped of
 * surrounding white space.
 */
record ProgramResult(int exitCode, String output, String errors) {

  /** Runs a program with the given text as its standard input, and waits for it to exit. */
  static ProgramResult run(List<String> command, Map<String, String> environment, String input)
      throws IOException {
    Path file = Files.createTempFile("handoff", null);
    try {
      return run(command, environment, Files.writeString(file, input));
    } finally {
      Files.delete(file);
    }
  }

  /** Runs a program with the given file as its standard input, and waits for it to exit. */
  static ProgramResult run(List<String> command, Map<String, String> environment, Path input)
      throws IOException {
    Path errors = Files.createTempFile("handoff", null);
    try {
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().putAll(environment);
      restoreUserLocale(builder.environment());
      Process process =
          builder.redirectInput(input.toFile()).redirectError(errors.toFile()).start();
      String output = decodeAndStrip(process.getInputStream().readAllBytes());
      return new ProgramResult(
          process.waitFor(), output, decodeAndStrip(Files.readAllBytes(errors)));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(command.getFirst() + " was interrupted");
    } finally {
      Files.delete(errors);
    }
  }

  /**
   * Undoes the {@code LC_ALL} that the launcher sets for Java if the user has no usable locale. For
   * example, ssh would pass it on to the node.
   */
  private static void restoreUserLocale(Map<String, String> environment) {
    switch (environment.remove("HANDOFF_USER_LC_ALL")) {
      case null -> {}
      case "" -> environment.remove("LC_ALL");
      case String original -> environment.put("LC_ALL", original);
    }
  }

  private static String decodeAndStrip(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8).strip();
  }

  /**
   * Returns the program's standard output if the exit code is 0. Otherwise, throws an exception
   * with the program's standard error.
   */
  String outputOrThrow() throws IOException {
    if (exitCode != 0) {
      throw new IOException(errors.isEmpty() ? "a command ended with status " + exitCode : errors);
    }
    return output;
  }
}
