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

  /** The unified hierarchy, and systemd's own on a system that has the old ones. */
  private static final List<String> CGROUP_ROOTS =
      List.of("/sys/fs/cgroup", "/sys/fs/cgroup/systemd");

  private static final String SOCKET_LINK_PREFIX = "socket:[";

  private UnitSockets() {}

  /** Returns the inodes of the sockets of a unit, including the groups below its own. */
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
      // The process has ended.
    }
  }

  private static String readLinkTarget(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException _) {
      return ""; // It was closed meanwhile.
    }
  }
}
