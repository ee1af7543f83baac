package dev.handoff.importer.keepalived;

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
 * on; then by its name among the given files. Nothing else is read, not even through a link: the
 * configuration may come from another machine.
 */
public record NearbyFiles(List<Source> given) implements Source.Finder {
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
    Stream<String> outer = given.stream().map(Source::name).filter(name -> isBelow(from, name));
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
    List<Source> named =
        given.stream()
            .filter(source -> ("/" + source.name()).endsWith("/" + parts.getLast()))
            .distinct()
            .toList();
    return named.size() > 1 ? ofNode(from, named) : named;
  }

  /**
   * Chooses among files of the same name: the one below the node's folder, or else by the order of
   * the nodes. Returns none if that is not clear, so that the caller reports the line.
   */
  private List<Source> ofNode(String from, List<Source> named) {
    List<String> confs =
        given.stream().filter(s -> ConfReader.recognizes(s.text())).map(Source::name).toList();
    List<String> own =
        confs.contains(from)
            ? List.of(from)
            : confs.stream().filter(conf -> isBelow(from, conf)).toList();
    if (own.size() != 1) {
      return List.of();
    }
    List<Source> below = named.stream().filter(s -> isBelow(s.name(), own.getFirst())).toList();
    if (below.size() == 1) {
      return below;
    }
    return named.size() == confs.size()
        ? List.of(named.get(confs.indexOf(own.getFirst())))
        : List.of();
  }

  private static boolean isBelow(String file, String conf) {
    return Path.of(file)
        .toAbsolutePath()
        .startsWith(Path.of(conf).toAbsolutePath().resolveSibling(""));
  }

  private static List<Source> matching(
      String from, String folder, String pattern, boolean withoutFolder) {
    List<Source> found = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Path.of(from).resolveSibling(folder), pattern)) {
      Path home = Path.of(from).toAbsolutePath().resolveSibling("").toRealPath();
      for (Path file : files) {
        if (withoutFolder && file.equals(Path.of(from))) {
          return List.of(); // conf.d/*.conf does not mean the files beside keepalived.conf
        }
        // A copy of another machine's folder may hold a link to a private file of this machine.
        if (Files.isRegularFile(file)
            && file.toRealPath().startsWith(home)
            && Files.size(file) <= MAX_BYTES) {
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
