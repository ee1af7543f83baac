package dev.handoff.commands.enroll;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The exit code and the two outputs of a local program, without surrounding white space. */
record ProgramResult(int exitCode, String output, String errors) {

  /** Runs a program to its end, with a text as its input. */
  static ProgramResult run(List<String> command, Map<String, String> environment, String input)
      throws IOException {
    Path file = Files.createTempFile("handoff", null);
    try {
      return run(command, environment, Files.writeString(file, input));
    } finally {
      Files.delete(file);
    }
  }

  /** Runs a program to its end, with a file as its input. */
  static ProgramResult run(List<String> command, Map<String, String> environment, Path input)
      throws IOException {
    Path errors = Files.createTempFile("handoff", null);
    try {
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().putAll(environment);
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

  private static String decodeAndStrip(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8).strip();
  }

  /** Returns the output, or fails with the errors. */
  String outputOrThrow() throws IOException {
    if (exitCode != 0) {
      throw new IOException(errors.isEmpty() ? "a command ended with status " + exitCode : errors);
    }
    return output;
  }
}
