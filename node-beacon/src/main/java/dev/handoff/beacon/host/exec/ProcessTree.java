package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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

  private void refreshKnownProcesses() {
    if (leader.isAlive()) {
      ProcessHandle.of(leader.pid()).ifPresent(knownProcesses::add);
    }
    scanProcForMemberPids().forEach(pid -> ProcessHandle.of(pid).ifPresent(knownProcesses::add));
    for (ProcessHandle member : List.copyOf(knownProcesses)) {
      member.descendants().forEach(knownProcesses::add);
    }
    knownProcesses.removeIf(member -> !member.isAlive() || ProcessStat.isDead(member.pid()));
  }

  /**
   * Returns whether a process is in the leader's process group, or has inherited the leader's
   * {@link ProcessMark}. A process that is older than the leader cannot have inherited the mark.
   */
  private boolean belongsToTree(long pid, ProcessStat stat) {
    return (stat.processGroup() == leader.pid() && !leader.isReused())
        || (mark != null
            && stat.startedTicks() >= leader.startedTicks()
            && mark.isSetOnProcess(pid));
  }

  private List<Long> scanProcForMemberPids() {
    List<Long> members = new ArrayList<>();
    try (DirectoryStream<Path> pidDirectories = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path pidDirectory : pidDirectories) {
        long pid = Long.parseLong(pidDirectory.getFileName().toString());
        if (ProcessStat.read(pid).filter(stat -> belongsToTree(pid, stat)).isPresent()) {
          members.add(pid);
        }
      }
    } catch (IOException e) {
      // Return no pids if /proc cannot be read. The tree then consists only of the leader and its
      // descendants.
      return List.of();
    }
    return members;
  }
}
