package dev.handoff.pacemaker.importer;

import dev.handoff.pacemaker.keepalived.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds scripts and included files. A path such as {@code /etc/keepalived/bin/up.sh} is looked for
 * below the folder of the configuration, as a whole, then as {@code keepalived/bin/up.sh}, and so
 * on; then by its name among the given files. Nothing else is read: the configuration may come from
 * another machine.
 */
record NearbyFiles(List<Source> given) implements Source.Finder {
  private static final int MAX_BYTES = 1 << 20;

  @Override
  public List<Source> find(String from, String path) {
    List<String> parts =
        Stream.of(path.split("/", -1))
            .filter(part -> !part.isEmpty() && !part.equals(".."))
            .toList();
    if (parts.isEmpty()) {
      return List.of();
    }
    // An included file may be in a subfolder of the configuration that includes it.
    Path file = Path.of(from).toAbsolutePath();
    Stream<String> outer =
        given.stream()
            .map(Source::name)
            .filter(name -> file.startsWith(Path.of(name).toAbsolutePath().resolveSibling("")));
    for (String conf : Stream.concat(Stream.of(from), outer).distinct().toList()) {
      for (int i = 0; i < parts.size(); i++) {
        List<Source> found =
            matching(
                conf,
                String.join("/", parts.subList(i, parts.size() - 1)),
                parts.getLast(),
                i == parts.size() - 1 && i > 0);
        if (!found.isEmpty()) {
          return found;
        }
      }
    }
    return given.stream()
        .filter(source -> ("/" + source.name()).endsWith("/" + parts.getLast()))
        .limit(1)
        .toList();
  }

  private static List<Source> matching(
      String from, String folder, String pattern, boolean withoutFolder) {
    List<Source> found = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Path.of(from).resolveSibling(folder), pattern)) {
      for (Path file : files) {
        if (withoutFolder && file.equals(Path.of(from))) {
          return List.of(); // conf.d/*.conf does not mean the files beside keepalived.conf
        }
        if (Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES) {
          found.add(
              new Source(
                  file.toString(), new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      return List.of(); // the caller reports the line that names the file
    }
    found.removeIf(source -> source.text().indexOf(0) >= 0);
    found.sort(Comparator.comparing(Source::name));
    return found;
  }
}
