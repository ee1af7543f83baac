package dev.handoff.tools.docs;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The source files of this repository, without build output. */
final class Repository {

  static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final List<String> FOLDERS =
      List.of("cli", "docs", "events", "functions", "infra", "internals", "node-beacon", "testing");
  private static final List<Path> FILES = list(ROOT.toFile()).sorted().toList();

  private Repository() {}

  /** Returns the files whose whole name matches a regular expression. */
  static Stream<Path> files(String name) {
    Pattern pattern = Pattern.compile(name);
    return FILES.stream().filter(file -> pattern.matcher(file.toFile().getName()).matches());
  }

  /** Returns whether one of these files contains a text. */
  static boolean contains(String name, String text) {
    return files(name).anyMatch(file -> read(file).contains(text));
  }

  /** Returns whether a word is a source path, free of placeholders, that does not exist. */
  static boolean isMissingPath(String word) {
    return word.matches("(" + String.join("|", FOLDERS) + "|\\.ci)/[a-z0-9./_-]+")
        && !word.contains("/target")
        && !Files.exists(ROOT.resolve(word));
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(file.toString(), e);
    }
  }

  private static Stream<Path> list(File folder) {
    boolean top = folder.toPath().equals(ROOT);
    return Stream.ofNullable(folder.listFiles())
        .flatMap(Arrays::stream)
        .filter(file -> !file.getName().matches("target|node_modules|\\..*"))
        .filter(file -> !top || file.isFile() || FOLDERS.contains(file.getName()))
        .flatMap(file -> file.isDirectory() ? list(file) : Stream.of(file.toPath()));
  }
}
