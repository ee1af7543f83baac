package dev.handoff.packages.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files of a package, sorted by path. Owners, timestamps, the umask and the directory order of
 * the build machine have no effect. Paths are relative, and parent folders are added as needed.
 */
public final class PackageContents {

  sealed interface Entry {
    int mode();
  }

  record Folder(int mode) implements Entry {}

  record RegularFile(Path source, int mode) implements Entry {}

  record Link(String target, int mode) implements Entry {}

  private final Map<String, Entry> entries = new TreeMap<>();

  /**
   * Adds a file, or all files below a folder. The mode is 755 for programs, and otherwise 644.
   *
   * @throws IOException if the source is missing or cannot be listed
   */
  public PackageContents add(String path, Path source) throws IOException {
    try (Stream<Path> all = Files.walk(source)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        boolean program =
            Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE);
        file(
            Path.of(path).resolve(source.relativize(file)).toString(), file, program ? 0755 : 0644);
      }
    }
    return this;
  }

  /** Adds or replaces one file. */
  public PackageContents file(String path, Path source, int mode) {
    return put(path, new RegularFile(source, mode));
  }

  /** Adds a folder, which may stay empty. */
  public PackageContents folder(String path, int mode) {
    return put(path, new Folder(mode));
  }

  /** Adds a symbolic link. */
  public PackageContents link(String path, String target) {
    return put(path, new Link(target, 0777));
  }

  /** Removes a folder with its contents. */
  public PackageContents remove(String folder) {
    entries.keySet().removeIf(path -> Path.of(path).startsWith(folder));
    return this;
  }

  private PackageContents put(String path, Entry entry) {
    entries.put(path, entry);
    for (Path parent = Path.of(path).getParent(); parent != null; parent = parent.getParent()) {
      entries.putIfAbsent(parent.toString(), new Folder(0755));
    }
    return this;
  }

  Set<Map.Entry<String, Entry>> entries() {
    return entries.entrySet();
  }
}
