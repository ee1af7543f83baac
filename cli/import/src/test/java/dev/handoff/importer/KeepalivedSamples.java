package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.importer.draft.ImportResult.Imported;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Sample keepalived clusters, modelled on public configurations. */
public final class KeepalivedSamples {
  static final Path FOLDER =
      Path.of("../../cli/import/src/test/resources/dev/handoff/importer/keepalived");

  private KeepalivedSamples() {}

  public static List<String> names() throws IOException {
    try (Stream<Path> folders = Files.list(FOLDER)) {
      return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
    }
  }

  public static Imported imported(String name) {
    Path first = FOLDER.resolve(name).resolve("a.conf");
    Path[] others =
        Stream.of("b.conf", "c.conf")
            .map(first::resolveSibling)
            .filter(Files::exists)
            .toArray(Path[]::new);
    return assertInstanceOf(
        Imported.class, new Importer(first.toString(), "spec", null).read(first, others));
  }
}
