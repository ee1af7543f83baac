package dev.handoff.beacon.host.exec;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out whether another user can change which file a path names, or what that file contains.
 *
 * <p>The check follows the path one component at a time, as the kernel does (path_resolution(7)).
 * Checking only the real path would miss a symbolic link in another user's folder that currently
 * points to a file owned by root.
 */
final class WriteAccess {

  private static final Path ROOT_DIRECTORY = Path.of("/");
  private static final int ROOT_UID = 0;

  /**
   * The mode bits that let the group or other users write. They also cover access control lists,
   * because the group's bit is set if an ACL lets anyone write (acl(5)).
   */
  private static final int GROUP_OR_OTHERS_WRITE = 0022;

  /**
   * The sticky bit of a file mode. In a folder with this bit, such as /tmp, other users cannot
   * replace an entry that they do not own.
   */
  private static final int STICKY_BIT = 01000;

  /** The maximum number of symbolic links that the kernel follows when it resolves one path. */
  private static final int MAX_LINKS = 40;

  private WriteAccess() {}

  /**
   * Returns a message that names the first component of the path that an untrusted user can modify,
   * and the command that fixes it. Returns empty if only root and the trusted user can modify the
   * path.
   *
   * @param path an absolute path
   * @param trustedUid the user who is trusted besides root
   * @throws IOException if a part of the path is missing or cannot be examined
   */
  static Optional<String> findUntrustedAccess(Path path, int trustedUid) throws IOException {
    Deque<Path> names = new ArrayDeque<>();
    prependPathComponents(path, names);
    Path resolved = ROOT_DIRECTORY;
    int links = 0;
    while (!names.isEmpty()) {
      // Normalizing ".." is safe here, because the path resolved so far contains no symbolic link.
      Path next = resolved.resolve(names.pop()).normalize();
      Map<String, Object> stat =
          Files.readAttributes(next, "unix:uid,mode,isSymbolicLink,isDirectory", NOFOLLOW_LINKS);
      int owner = (int) stat.getOrDefault("uid", -1);
      int mode = (int) stat.getOrDefault("mode", -1);
      boolean isStickyDirectory =
          Boolean.TRUE.equals(stat.get("isDirectory")) && (mode & STICKY_BIT) != 0;
      if (owner != ROOT_UID && owner != trustedUid) {
        String name = Files.getOwner(next, NOFOLLOW_LINKS).getName();
        return Optional.of("%s belongs to %s (chown -h root %s)".formatted(next, name, next));
      } else if (Boolean.TRUE.equals(stat.get("isSymbolicLink"))) {
        if (++links > MAX_LINKS) {
          throw new FileSystemLoopException(path.toString());
        }
        prependPathComponents(Files.readSymbolicLink(next), names);
      } else if ((mode & GROUP_OR_OTHERS_WRITE) != 0 && !isStickyDirectory) {
        return Optional.of("other users can write %s (chmod go-w %s)".formatted(next, next));
      } else {
        resolved = next;
      }
    }
    return Optional.empty();
  }

  private static void prependPathComponents(Path path, Deque<Path> names) {
    for (int i = path.getNameCount() - 1; i >= 0; i--) {
      names.push(path.getName(i));
    }
    if (path.isAbsolute()) {
      names.push(ROOT_DIRECTORY);
    }
  }
}
