package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A process, its descendants, and the members of its process group. Orphans that left the group are
 * found by their {@link ProcessMark}.
 */
public final class ProcessTree {

  private static final Path PROC = Path.of("/proc");

  private final SupervisedPid leader;
  private final @Nullable ProcessMark mark;

  /**
   * The live processes found in this tree so far. They are remembered so that a process stays in
   * the tree after its parent exits.
   */
  private final Set<ProcessHandle> knownProcesses = new HashSet<>();

  public ProcessTree(SupervisedPid leader) {
    this(leader, null);
  }

  public ProcessTree(SupervisedPid leader, @Nullable ProcessMark mark) {
    this.leader = leader;
    this.mark = mark;
  }

  /** Sends SIGTERM to every process in the tree. */
  public void terminate() {
    signalAllProcesses(ProcessHandle::destroy);
  }

  /** Sends SIGKILL to every process in the tree. */
  public void kill() {
    signalAllProcesses(ProcessHandle::destroyForcibly);
  }

  /** Returns whether all processes in the tree have exited. */
  public synchronized boolean haveAllExited() {
    refreshKnownProcesses();
    return knownProcesses.isEmpty();
  }

  private synchronized void signalAllProcesses(Consumer<ProcessHandle> signal) {
    refreshKnownProcesses();
    knownProcesses.forEach(signal);
  }

  /**
   * Adds the tree's new processes, and forgets those that have exited. Reads {@code /proc} only
   * once, because {@link ProcessHandle#descendants} reads all of it for each process, which takes
   * seconds for a server with hundreds of workers.
   */
  private void refreshKnownProcesses() {
    if (leader.isAlive()) {
      ProcessHandle.of(leader.pid()).ifPresent(knownProcesses::add);
    }
    Map<Long, ProcessStat> processes = readAllProcesses();
    if (processes.isEmpty()) {
      // Without /proc, as in a lab on macOS, only the descendants can be found.
      List.copyOf(knownProcesses)
          .forEach(known -> known.descendants().forEach(knownProcesses::add));
    }
    // Forget exited processes before the search, because their pids may have been reused.
    knownProcesses.removeIf(known -> !known.isAlive());
    findMemberPids(processes).forEach(pid -> ProcessHandle.of(pid).ifPresent(knownProcesses::add));
    knownProcesses.removeIf(known -> ProcessStat.isDead(known.pid()));
  }

  /**
   * Returns the pids of the known processes, of the members of the leader's process group, of the
   * processes with the leader's mark, and of the descendants of all these.
   */
  private Set<Long> findMemberPids(Map<Long, ProcessStat> processes) {
    Set<Long> members = new HashSet<>();
    knownProcesses.forEach(known -> members.add(known.pid()));
    Map<Long, List<Long>> children = new HashMap<>();
    boolean hasOwnGroup = !leader.isReused();
    processes.forEach((pid, stat) -> {
      children.computeIfAbsent(stat.parent(), _ -> new ArrayList<>()).add(pid);
      if (!members.contains(pid)
          && ((hasOwnGroup && stat.processGroup() == leader.pid())
              || hasInheritedMark(pid, stat))) {
        members.add(pid);
      }
    });
    Deque<Long> toVisit = new ArrayDeque<>(members);
    while (!toVisit.isEmpty()) {
      for (long child : children.getOrDefault(toVisit.remove(), List.of())) {
        if (members.add(child)) {
          toVisit.add(child);
        }
      }
    }
    return members;
  }

  /**
   * Returns whether a process has inherited the leader's {@link ProcessMark}. A process that is
   * older than the leader cannot have inherited the mark.
   */
  private boolean hasInheritedMark(long pid, ProcessStat stat) {
    return mark != null && stat.startedTicks() >= leader.startedTicks() && mark.isSetOnProcess(pid);
  }

  /** Returns the status of every process by pid, or an empty map if /proc cannot be read. */
  private static Map<Long, ProcessStat> readAllProcesses() {
    Map<Long, ProcessStat> processes = new HashMap<>();
    try (DirectoryStream<Path> pidDirectories = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path pidDirectory : pidDirectories) {
        long pid = Long.parseLong(pidDirectory.getFileName().toString());
        ProcessStat.read(pid).ifPresent(stat -> processes.put(pid, stat));
      }
    } catch (IOException _) {
      return Map.of();
    }
    return Collections.unmodifiableMap(processes);
  }
}
