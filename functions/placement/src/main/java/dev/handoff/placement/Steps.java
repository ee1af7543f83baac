package dev.handoff.placement;

import java.util.Arrays;

/**
 * The steps of a transition: a stop and a start for each member, and four pseudo-steps for each
 * group that orderings can refer to. A step that nothing requires is optional; an impossible one is
 * not runnable. Steps only change from optional to required, and from runnable to not runnable.
 */
final class Steps {

  private final ScoreTable table;

  /** Whether each step exists. */
  final boolean[] exists;

  private final boolean[] required;
  private final boolean[] runnable;
  private final boolean[] shown;

  Steps(ScoreTable table) {
    this.table = table;
    int count = 2 * table.memberCount + 4 * table.unitCount();
    exists = new boolean[count];
    required = new boolean[count];
    runnable = new boolean[count];
    shown = new boolean[count];
    Arrays.fill(runnable, true);
    Arrays.fill(exists, 2 * table.memberCount, count, true);
  }

  int count() {
    return exists.length;
  }

  static int stop(int member) {
    return 2 * member;
  }

  static int start(int member) {
    return 2 * member + 1;
  }

  int groupStart(int unit) {
    return 2 * table.memberCount + 4 * unit;
  }

  int groupStarted(int unit) {
    return groupStart(unit) + 1;
  }

  int groupStop(int unit) {
    return groupStart(unit) + 2;
  }

  int groupStopped(int unit) {
    return groupStart(unit) + 3;
  }

  boolean isOfGroup(int step) {
    return step >= 2 * table.memberCount;
  }

  /** The member of a step that is not a group's. */
  int member(int step) {
    return step / 2;
  }

  int unit(int step) {
    return isOfGroup(step) ? (step - 2 * table.memberCount) / 4 : table.unitOf[member(step)];
  }

  boolean isStart(int step) {
    return isOfGroup(step) ? (step - 2 * table.memberCount) % 4 < 2 : step % 2 == 1;
  }

  /** Whether a group's step is a start or stop, which members share, and not its completion. */
  boolean isShared(int step) {
    return (step - 2 * table.memberCount) % 2 == 0;
  }

  /** The member's step that makes up the group's. */
  int part(int groupStep, int member) {
    return isStart(groupStep) ? start(member) : stop(member);
  }

  void create(int step, boolean isRequired, boolean isRunnable) {
    exists[step] = true;
    required[step] = isRequired;
    runnable[step] = isRunnable;
  }

  /** Creates a step that is not planned and cannot run, so that it blocks what must follow it. */
  void createUnrunnable(int step) {
    exists[step] = true;
    required[step] = false;
    runnable[step] = false;
  }

  boolean isRequired(int step) {
    return required[step];
  }

  boolean isRunnable(int step) {
    return runnable[step];
  }

  /** Adds an optional step to the graph, so that others wait for it. */
  void show(int step) {
    shown[step] = true;
  }

  boolean isShown(int step) {
    return shown[step];
  }

  /** Marks a step as required, and returns whether it was optional before. */
  boolean require(int step) {
    boolean changes = !required[step];
    required[step] = true;
    return changes;
  }

  /** Marks a step as not runnable, and returns whether it was runnable before. */
  boolean forbid(int step) {
    boolean changes = runnable[step];
    runnable[step] = false;
    return changes;
  }

  /** Whether others see the step as required: a group's is as soon as one of its members' is. */
  boolean countsAsRequired(int step) {
    if (!isOfGroup(step)) {
      return required[step];
    }
    int unit = unit(step);
    for (int member = table.firstOf[unit]; member < table.firstOf[unit + 1]; member++) {
      int part = part(step, member);
      if (exists[part] && required[part]) {
        required[step] = true;
        return true;
      }
    }
    return false;
  }

  /** Whether others see the step as runnable: a group has started only when all its members can. */
  boolean countsAsRunnable(int step) {
    if (!isOfGroup(step)) {
      return runnable[step];
    }
    int unit = unit(step);
    for (int member = table.firstOf[unit]; member < table.firstOf[unit + 1]; member++) {
      int part = part(step, member);
      if (exists[part] ? !isShared(step) && !runnable[part] : isStart(step)) {
        runnable[step] = false;
        return false;
      }
    }
    return true;
  }

  /** Returns the steps of the members that a step of a group consists of, or the step itself. */
  int[] parts(int step) {
    if (!isOfGroup(step)) {
      return new int[] {step};
    }
    int unit = unit(step);
    int[] parts = new int[table.firstOf[unit + 1] - table.firstOf[unit]];
    int count = 0;
    for (int member = table.firstOf[unit]; member < table.firstOf[unit + 1]; member++) {
      int part = part(step, member);
      if (exists[part]) {
        parts[count++] = part;
      }
    }
    return Arrays.copyOf(parts, count);
  }

  /** Whether enough instances of a clone can run for what is ordered after it. */
  boolean canRunClone(int head) {
    return table.instances(head).stream()
            .map(instance -> start(table.lastMember(instance)))
            .filter(step -> exists[step] && runnable[step])
            .count()
        >= Math.max(1, table.cloneOptions(head).minimum());
  }

  /** Creates a clone's start. A starting instance restarts what is ordered after the clone. */
  void createCloneStart(int head) {
    boolean starts =
        table.instances(head).stream()
            .anyMatch(instance -> required[start(table.lastMember(instance))]);
    create(start(head), starts, true);
  }
}
