package dev.handoff.beacon.host.systemd;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the sockets that the processes of a control group have open, as {@code ss -p} does. */
final class UnitSockets {

  /**
   * The mount points at which to look for a unit's control group: cgroup v2, and systemd's
   * hierarchy under cgroup v1.
   */
  private static final List<String> CGROUP_ROOTS =
      List.of("/sys/fs/cgroup", "/sys/fs/cgroup/systemd");

  private static final String SOCKET_LINK_PREFIX = "socket:[";

  private UnitSockets() {}

  /**
   * Returns the inodes of the sockets that a unit's processes have open, including processes in
   * nested control groups.
   */
  static Set<Long> socketInodes(UnitProperties unit) throws IOException {
    Set<Long> inodes = new HashSet<>();
    String group = unit.property("ControlGroup");
    for (String root : CGROUP_ROOTS) {
      if (!group.isEmpty() && Files.isDirectory(Path.of(root, group))) {
        for (Path procsFile : findCgroupProcsFiles(Path.of(root, group))) {
          Files.readAllLines(procsFile).forEach(pid -> collectSocketInodes(pid, inodes));
        }
      }
    }
    return inodes;
  }

  private static List<Path> findCgroupProcsFiles(Path cgroupDirectory) throws IOException {
    try (Stream<Path> files = Files.walk(cgroupDirectory)) {
      return files.filter(file -> file.endsWith("cgroup.procs")).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void collectSocketInodes(String pid, Set<Long> inodes) {
    try (DirectoryStream<Path> descriptors =
        Files.newDirectoryStream(Path.of("/proc", pid, "fd"))) {
      for (Path descriptor : descriptors) {
        String target = readLinkTarget(descriptor);
        if (target.startsWith(SOCKET_LINK_PREFIX)) {
          inodes.add(Long.parseLong(target, SOCKET_LINK_PREFIX.length(), target.length() - 1, 10));
        }
      }
    } catch (IOException | DirectoryIteratorException _) {
      // Skip the process, because it has exited since it was listed.
    }
  }

  private static String readLinkTarget(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException _) {
      return ""; // Skip the file descriptor, because it was closed after it was listed.
    }
  }
}
