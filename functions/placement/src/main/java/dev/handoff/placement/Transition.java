package dev.handoff.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Applies the ordering constraints after {@code Allocation} has chosen the nodes. A resource stops
 * if its predecessor will not run. A resource that cannot stop keeps its predecessors from
 * stopping. Nothing starts without quorum.
 *
 * <p>This step never changes a score.
 */
final class Transition {

  private final ScoreTable table;
  private final Links links;
  private final int[] chosen;
  private final Steps steps;
  private final List<Ordering> orderings;
  private final List<List<Ordering>> touching = new ArrayList<>();
  private final ArrayDeque<Integer> changed = new ArrayDeque<>();

  /** For each step that is not runnable, the step that blocks it. */
  private final int[] obstacle;

  Transition(ScoreTable table, Links links, int[] chosen) {
    this.table = table;
    this.links = links;
    this.chosen = chosen;
    this.steps = new Steps(table);
    InitialSteps initial = new InitialSteps(table, steps);
    for (int member = 0; member < table.memberCount; member++) {
      initial.plan(member, chosen);
    }
    table.cloneHeads().forEach(steps::createCloneStart);
    this.orderings = Orderings.of(table, links, steps, chosen);
    for (int step = 0; step < steps.count(); step++) {
      touching.add(new ArrayList<>(4));
    }
    for (Ordering ordering : orderings) {
      touching.get(ordering.first()).add(ordering);
      touching.get(ordering.then()).add(ordering);
    }
    this.obstacle = new int[steps.count()];
    Arrays.fill(obstacle, -1);
    settle();
  }

  /** The node of each member when all is done, -1 for none. */
  int[] outcome() {
    boolean[] happens = Execution.of(table, steps, orderings, chosen);
    int[] result = new int[table.memberCount];
    for (int member = 0; member < table.memberCount; member++) {
      result[member] =
          happens[Steps.start(member)]
              ? chosen[member]
              : happens[Steps.stop(member)] ? -1 : table.current[member];
    }
    return result;
  }

  /** Returns the member that blocks this member's start; -1 if no other member does. */
  int obstacle(int member) {
    int step = obstacle[Steps.start(member)];
    if (step >= 0 && steps.isOfGroup(step)) {
      int unit = steps.unit(step);
      for (int i = table.firstOf[unit]; i < table.firstOf[unit + 1]; i++) {
        int part = Steps.start(i);
        if (!steps.exists[part] || !steps.isRunnable(part)) {
          return i;
        }
      }
    }
    return step < 0 || steps.isOfGroup(step) ? -1 : steps.member(step);
  }

  private void settle() {
    for (int member = 0; member < table.memberCount; member++) {
      int start = Steps.start(member);
      if (steps.exists[start] && !steps.isRunnable(start)) {
        blockFollowers(member);
      }
    }
    for (Ordering ordering : orderings) {
      apply(ordering);
    }
    table.cloneHeads().forEach(this::checkClone);
    while (!changed.isEmpty()) {
      for (Ordering ordering : touching.get(changed.poll())) {
        apply(ordering);
      }
    }
  }

  private void apply(Ordering ordering) {
    int first = ordering.first();
    int then = ordering.then();
    boolean required = steps.countsAsRequired(first);
    boolean runnable = steps.countsAsRunnable(first);
    if (ordering.has(Ordering.IMPLIES_THEN) && required) {
      require(then);
    }
    if (ordering.has(Ordering.RESTART)) {
      restart(first, then);
    }
    if (ordering.has(Ordering.RUNNABLE_LEFT) && !runnable) {
      forbid(then, first);
    }
    if (ordering.has(Ordering.ASYMMETRICAL) && !steps.isRunnable(first)) {
      afterUnrunnable(first, then);
    }
    if (ordering.has(Ordering.IMPLIES_THEN | Ordering.IMPLIES_FIRST | Ordering.RESTART)
        && isStuck(first)) {
      forbidAlone(then, first);
    }
    if (ordering.has(Ordering.SHOWS_THEN) && steps.isRunnable(first) && required) {
      steps.show(then);
    }
    if (ordering.has(Ordering.SHOWS_FIRST) && steps.countsAsRequired(then)) {
      steps.show(first);
    }
  }

  /** A stop that is blocked: nothing that has to wait for it can be done. */
  private boolean isStuck(int step) {
    return !steps.isOfGroup(step)
        && !steps.isStart(step)
        && table.blocked[steps.member(step)]
        && !steps.isRunnable(step);
  }

  /**
   * Orders a resource's stop before its start, or a later member's stop before an earlier one's. A
   * resource that should start but cannot is still stopped.
   */
  private void restart(int stop, int then) {
    boolean sameResource = steps.member(stop) == steps.member(then);
    boolean cannotStart =
        sameResource && !steps.isRunnable(then) && table.managed[steps.member(then)];
    if (!steps.isRequired(then) && !cannotStart) {
      return;
    }
    if (steps.isRunnable(stop) || steps.isRequired(then)) {
      require(stop);
    }
    if (steps.isRequired(stop) && !steps.isRunnable(stop)) {
      forbid(then, stop);
    }
  }

  /** An asymmetrical order does not touch what is already where it should be. */
  private void afterUnrunnable(int first, int then) {
    for (int step : steps.parts(then)) {
      int member = steps.member(step);
      boolean inPlace =
          table.current[member] >= 0
              && !steps.isRequired(step)
              && table.activeOn[member] == 1
              && chosen[member] == table.current[member];
      if (!inPlace) {
        require(step);
        forbid(step, first);
      }
    }
  }

  private void require(int step) {
    if (steps.require(step)) {
      note(step);
    }
    if (steps.isOfGroup(step) && steps.isShared(step)) {
      for (int part : steps.parts(step)) {
        require(part);
      }
    }
  }

  /** Makes only this step not runnable, and not the steps of a group's members. */
  private void forbidAlone(int step, int because) {
    if (steps.forbid(step)) {
      obstacle[step] = because;
      note(step);
      if (!steps.isOfGroup(step) && steps.isStart(step)) {
        blockFollowers(steps.member(step));
        checkClone(table.cloneHeadOf(steps.member(step)));
      }
    }
  }

  private void forbid(int step, int because) {
    forbidAlone(step, because);
    if (steps.isOfGroup(step) && steps.isShared(step)) {
      for (int part : steps.parts(step)) {
        forbid(part, because);
      }
    }
  }

  private void note(int step) {
    changed.add(step);
    if (!steps.isOfGroup(step) && table.unit(steps.unit(step)).group()) {
      int unit = steps.unit(step);
      changed.add(steps.isStart(step) ? steps.groupStart(unit) : steps.groupStop(unit));
      changed.add(steps.isStart(step) ? steps.groupStarted(unit) : steps.groupStopped(unit));
    }
  }

  /** Blocks the mandatory dependents of a lone resource that cannot start. */
  private void blockFollowers(int member) {
    if (table.unit(table.unitOf[member]).group() || table.cloneHeadOf(member) >= 0) {
      return;
    }
    for (Link link : links.withThis(member)) {
      if (link.mandatory()) {
        for (int end : table.instances(link.dependent())) {
          for (int i = table.firstMember(end); i <= table.lastMember(end); i++) {
            if (steps.exists[Steps.start(i)]) {
              forbid(Steps.start(i), Steps.start(member));
            }
          }
        }
      }
    }
  }

  private void checkClone(int head) {
    if (head >= 0 && !steps.canRunClone(head)) {
      forbidAlone(Steps.start(head), -1);
    }
  }
}
