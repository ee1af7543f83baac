package dev.handoff.installation;

import dev.handoff.testing.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** An external program. */
public final class Program {

  private static final long MINUTES = 10;

  private final List<String> command;
  private final Map<String, String> environment = new HashMap<>();

  private Program(List<String> command) {
    this.command = command;
  }

  /** Prepares a call of a tool, which the test has declared with {@code @Requires}. */
  public static Program of(Tool tool, String... arguments) {
    List<String> command = new ArrayList<>(List.of(tool.path().toString()));
    command.addAll(List.of(arguments));
    return new Program(command);
  }

  /** Prepares a line for the shell. */
  public static Program shell(String line) {
    return new Program(List.of("sh", "-c", line));
  }

  /** Adds environment variables. */
  public Program with(Map<String, String> more) {
    environment.putAll(more);
    return this;
  }

  /** Exit code and output. */
  public record Result(int code, String output) {}

  /** Runs the program in a folder and waits for it. */
  public Result run(Path folder) {
    try {
      Path output = Files.createTempFile("handoff", ".txt");
      ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
      builder.environment().putAll(environment);
      Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new IllegalStateException(command + " runs for more than " + MINUTES + " minutes");
      }
      String text = Files.readString(output);
      Files.delete(output);
      return new Result(process.exitValue(), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + command + " ran", e);
    }
  }

  /** Returns the output of a successful run. */
  public String output(Path folder) {
    Result result = run(folder);
    if (result.code() != 0) {
      throw new IllegalStateException(
          command + " ended with " + result.code() + ":\n" + result.output());
    }
    return result.output();
  }
}
