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

  /** Known members. They stay members after their parent exits. */
  private final Set<ProcessHandle> seen = new HashSet<>();

  public ProcessTree(SupervisedPid leader) {
    this(leader, null);
  }

  public ProcessTree(SupervisedPid leader, @Nullable ProcessMark mark) {
    this.leader = leader;
    this.mark = mark;
  }

  /** Sends SIGTERM to every member. */
  public void terminate() {
    each(ProcessHandle::destroy);
  }

  /** Sends SIGKILL to every member. */
  public void kill() {
    each(ProcessHandle::destroyForcibly);
  }

  /** Returns whether all members have exited. */
  public synchronized boolean isGone() {
    refresh();
    return seen.isEmpty();
  }

  private synchronized void each(Consumer<ProcessHandle> signal) {
    refresh();
    seen.forEach(signal);
  }

  private void refresh() {
    if (leader.isAlive()) {
      ProcessHandle.of(leader.pid()).ifPresent(seen::add);
    }
    members().forEach(pid -> ProcessHandle.of(pid).ifPresent(seen::add));
    for (ProcessHandle member : List.copyOf(seen)) {
      member.descendants().forEach(seen::add);
    }
    seen.removeIf(member -> !member.isAlive() || ProcessStat.isDead(member.pid()));
  }

  /** Only a process that is not older than the leader can have inherited its mark. */
  private boolean isMember(long pid, ProcessStat stat) {
    return (stat.group() == leader.pid() && !leader.isReused())
        || (mark != null && stat.startedTicks() >= leader.started() && mark.isOn(pid));
  }

  private List<Long> members() {
    List<Long> members = new ArrayList<>();
    try (DirectoryStream<Path> numbers = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path number : numbers) {
        long pid = Long.parseLong(number.getFileName().toString());
        if (ProcessStat.of(pid).filter(stat -> isMember(pid, stat)).isPresent()) {
          members.add(pid);
        }
      }
    } catch (IOException e) {
      // Without /proc there are only the descendants.
      return List.of();
    }
    return members;
  }
}
