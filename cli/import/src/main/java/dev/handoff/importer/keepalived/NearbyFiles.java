package dev.handoff.importer.keepalived;

import dev.handoff.config.TextFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds local copies of the scripts and included files that a keepalived.conf refers to.
 *
 * <p>For example, {@code /etc/keepalived/bin/up.sh} is searched under the configuration's
 * directory: first with its whole path, then as {@code keepalived/bin/up.sh}, and so on. Finally,
 * it is searched by file name among the files that the user supplied. No other file is read, even
 * through a symbolic link, because the configuration may come from another machine.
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
    // Also search from the supplied files in parent directories, because the referring file may
    // have been included from a subdirectory of the main configuration.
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
   * Chooses which of several files with the same name belongs to the referring file's node. Prefers
   * the file under that node's directory, and otherwise pairs files and nodes in the order in which
   * they were supplied.
   *
   * @return the chosen file, or an empty list if the choice is ambiguous, in which case the caller
   *     reports the reference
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
          // Discard the matches if the pattern, stripped of its directory, matches the referring
          // file itself. For example, conf.d/*.conf does not mean the files beside keepalived.conf.
          return List.of();
        }
        // Skip files whose real path is outside the configuration's directory. A directory copied
        // from another machine may contain a symbolic link to a private file of this machine.
        if (Files.isRegularFile(file)
            && file.toRealPath().startsWith(baseDirectory)
            && Files.size(file) <= MAX_BYTES) {
          found.add(new Source(file.toString(), TextFiles.read(file)));
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      // Treat the file as not found. The caller then reports the line that refers to the file.
      return List.of();
    }
    found.removeIf(source -> source.text().indexOf(0) >= 0);
    found.sort(Comparator.comparing(Source::name));
    return List.copyOf(found);
  }
}
