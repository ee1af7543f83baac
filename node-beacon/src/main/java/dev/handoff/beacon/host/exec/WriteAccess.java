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
 * <p>It follows the path name by name, as the kernel does (path_resolution(7)). Checking only the
 * real path would miss a link that lies in another user's folder and points to a file of root for
 * the moment.
 */
final class WriteAccess {

  private static final Path ROOT_DIRECTORY = Path.of("/");
  private static final int ROOT_UID = 0;

  /** If an access control list lets anyone write, the group's bit is set too (acl(5)). */
  private static final int GROUP_OR_OTHERS_WRITE = 0022;

  /** In a folder with this bit, such as /tmp, only an entry's owner can replace the entry. */
  private static final int STICKY_BIT = 01000;

  /** The kernel's limit for one path. */
  private static final int MAX_LINKS = 40;

  private WriteAccess() {}

  /**
   * Returns the first place on a path that another user can write, with the command that fixes it.
   * If there is none, only root and this user can change that.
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
      // What has been reached contains no link, so ".." is its parent.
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
