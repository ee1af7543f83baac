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
  private final boolean[] included;

  Steps(ScoreTable table) {
    this.table = table;
    int count = 2 * table.memberCount + 4 * table.unitCount();
    exists = new boolean[count];
    required = new boolean[count];
    runnable = new boolean[count];
    included = new boolean[count];
    Arrays.fill(runnable, true);
    Arrays.fill(exists, 2 * table.memberCount, count, true);
  }

  int count() {
    return exists.length;
  }

  static int stopOf(int member) {
    return 2 * member;
  }

  static int startOf(int member) {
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

  boolean isGroupStep(int step) {
    return step >= 2 * table.memberCount;
  }

  /** The member of a step that is not a group's. */
  int memberOf(int step) {
    return step / 2;
  }

  int unitOf(int step) {
    return isGroupStep(step) ? (step - 2 * table.memberCount) / 4 : table.unitOf[memberOf(step)];
  }

  boolean isStart(int step) {
    return isGroupStep(step) ? (step - 2 * table.memberCount) % 4 < 2 : step % 2 == 1;
  }

  /** Whether a group's step is a start or stop, which members share, and not its completion. */
  boolean propagatesToMembers(int step) {
    return (step - 2 * table.memberCount) % 2 == 0;
  }

  /** The member's step that makes up the group's. */
  int memberStepOf(int groupStep, int member) {
    return isStart(groupStep) ? startOf(member) : stopOf(member);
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
  void includeInGraph(int step) {
    included[step] = true;
  }

  boolean isIncludedInGraph(int step) {
    return included[step];
  }

  /** Marks a step as required, and returns whether it was optional before. */
  boolean markRequired(int step) {
    boolean changed = !required[step];
    required[step] = true;
    return changed;
  }

  /** Marks a step as not runnable, and returns whether it was runnable before. */
  boolean markUnrunnable(int step) {
    boolean changed = runnable[step];
    runnable[step] = false;
    return changed;
  }

  /** Whether others see the step as required: a group's is as soon as one of its members' is. */
  boolean resolveIsRequired(int step) {
    if (!isGroupStep(step)) {
      return required[step];
    }
    int unit = unitOf(step);
    for (int member = table.firstMemberOf[unit]; member < table.firstMemberOf[unit + 1]; member++) {
      int memberStep = memberStepOf(step, member);
      if (exists[memberStep] && required[memberStep]) {
        required[step] = true;
        return true;
      }
    }
    return false;
  }

  /** Whether others see the step as runnable: a group has started only when all its members can. */
  boolean resolveIsRunnable(int step) {
    if (!isGroupStep(step)) {
      return runnable[step];
    }
    int unit = unitOf(step);
    for (int member = table.firstMemberOf[unit]; member < table.firstMemberOf[unit + 1]; member++) {
      int memberStep = memberStepOf(step, member);
      if (exists[memberStep]
          ? !propagatesToMembers(step) && !runnable[memberStep]
          : isStart(step)) {
        runnable[step] = false;
        return false;
      }
    }
    return true;
  }

  /** Returns the steps of the members that a step of a group consists of, or the step itself. */
  int[] memberStepsOf(int step) {
    if (!isGroupStep(step)) {
      return new int[] {step};
    }
    int unit = unitOf(step);
    int[] memberSteps = new int[table.firstMemberOf[unit + 1] - table.firstMemberOf[unit]];
    int count = 0;
    for (int member = table.firstMemberOf[unit]; member < table.firstMemberOf[unit + 1]; member++) {
      int memberStep = memberStepOf(step, member);
      if (exists[memberStep]) {
        memberSteps[count++] = memberStep;
      }
    }
    return Arrays.copyOf(memberSteps, count);
  }

  /** Whether enough instances of a clone can run for what is ordered after it. */
  boolean hasEnoughRunnableInstances(int cloneHead) {
    return table.instances(cloneHead).stream()
            .map(instance -> startOf(table.lastMember(instance)))
            .filter(step -> exists[step] && runnable[step])
            .count()
        >= Math.max(1, table.cloneOptions(cloneHead).minInstances());
  }

  /** Creates a clone's start. A starting instance restarts what is ordered after the clone. */
  void createCloneStart(int cloneHead) {
    boolean starts =
        table.instances(cloneHead).stream()
            .anyMatch(instance -> required[startOf(table.lastMember(instance))]);
    create(startOf(cloneHead), starts, true);
  }
}
