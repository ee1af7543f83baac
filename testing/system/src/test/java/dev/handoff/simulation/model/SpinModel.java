package dev.handoff.simulation.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A model in {@code src/test/spin}. Each of its switches {@code WRONG_...} removes one rule.
 *
 * @param name the name of its file
 */
record SpinModel(String name) {
  /** Returns the names of all its switches that remove a rule. */
  Set<String> mistakes() throws IOException {
    return Pattern.compile("WRONG_\\w+")
        .matcher(Files.readString(file()))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toSet());
  }

  /** Spin writes the search as a C program, pan.c. Returns what that program reports. */
  String search(Path folder, String switches, String optimization, String... options)
      throws Exception {
    Files.copy(file(), folder.resolve(name));
    Stream<String> defines = Stream.of(switches.split(" ")).map(each -> "-D" + each);
    run(folder, Tool.SPIN.path(), Stream.concat(defines, Stream.of("-a", name)));
    run(
        folder,
        Tool.GCC.path(),
        Stream.of(optimization, "-w", "-DSAFETY", "-DNOREDUCE", "-opan", "pan.c"));
    return run(folder, folder.resolve("pan"), Stream.of(options));
  }

  private Path file() {
    return Path.of("src/test/spin", name);
  }

  private static String run(Path folder, Path program, Stream<String> arguments) throws Exception {
    List<String> command = Stream.concat(Stream.of(program.toString()), arguments).toList();
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, process.waitFor(), () -> command + " failed:\n" + output);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
