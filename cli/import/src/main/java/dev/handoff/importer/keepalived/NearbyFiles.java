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
public record NearbyFiles(List<Source> suppliedFiles) implements Source.Finder {
  private static final int MAX_BYTES = 1 << 20;

  @Override
  public List<Source> find(String referringFile, String path) {
    List<String> parts =
        Stream.of(path.split("/", -1))
            .filter(part -> !part.isEmpty() && !part.equals(".."))
            .toList();
    if (parts.isEmpty()) {
      return List.of();
    }
    // An included file may be in a subfolder of the configuration that includes it.
    Stream<String> enclosingFiles =
        suppliedFiles.stream()
            .map(Source::name)
            .filter(name -> isUnderDirectoryOf(referringFile, name));
    for (String configFile :
        Stream.concat(Stream.of(referringFile), enclosingFiles).distinct().toList()) {
      for (int i = 0; i < parts.size(); i++) {
        List<Source> found =
            readMatchingFiles(
                configFile,
                String.join("/", parts.subList(i, parts.size() - 1)),
                parts.getLast(),
                i == parts.size() - 1 && i > 0);
        if (!found.isEmpty()) {
          return found;
        }
      }
    }
    List<Source> candidates =
        suppliedFiles.stream()
            .filter(source -> ("/" + source.name()).endsWith("/" + parts.getLast()))
            .distinct()
            .toList();
    return candidates.size() > 1 ? selectFileForNode(referringFile, candidates) : candidates;
  }

  /**
   * Chooses among files of the same name: the one below the node's folder, or else by the order of
   * the nodes. Returns none if that is not clear, so that the caller reports the line.
   */
  private List<Source> selectFileForNode(String referringFile, List<Source> candidates) {
    List<String> configFiles =
        suppliedFiles.stream()
            .filter(s -> ConfReader.looksLikeKeepalivedConf(s.text()))
            .map(Source::name)
            .toList();
    List<String> nodeConfigFiles =
        configFiles.contains(referringFile)
            ? List.of(referringFile)
            : configFiles.stream()
                .filter(configFile -> isUnderDirectoryOf(referringFile, configFile))
                .toList();
    if (nodeConfigFiles.size() != 1) {
      return List.of();
    }
    List<Source> below =
        candidates.stream()
            .filter(s -> isUnderDirectoryOf(s.name(), nodeConfigFiles.getFirst()))
            .toList();
    if (below.size() == 1) {
      return below;
    }
    return candidates.size() == configFiles.size()
        ? List.of(candidates.get(configFiles.indexOf(nodeConfigFiles.getFirst())))
        : List.of();
  }

  private static boolean isUnderDirectoryOf(String file, String configFile) {
    return Path.of(file)
        .toAbsolutePath()
        .startsWith(Path.of(configFile).toAbsolutePath().resolveSibling(""));
  }

  private static List<Source> readMatchingFiles(
      String referringFile, String folder, String pattern, boolean folderWasStripped) {
    List<Source> found = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Path.of(referringFile).resolveSibling(folder), pattern)) {
      Path baseDirectory = Path.of(referringFile).toAbsolutePath().resolveSibling("").toRealPath();
      for (Path file : files) {
        if (folderWasStripped && file.equals(Path.of(referringFile))) {
          return List.of(); // conf.d/*.conf does not mean the files beside keepalived.conf
        }
        // A copy of another machine's folder may hold a link to a private file of this machine.
        if (Files.isRegularFile(file)
            && file.toRealPath().startsWith(baseDirectory)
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
