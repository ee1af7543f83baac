package dev.handoff.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All orderings of a transition: from constraints, and within resources and groups. */
final class Orderings {

  private final ScoreTable table;
  private final Links links;
  private final Steps steps;
  private final List<Ordering> all = new ArrayList<>();
  private final Map<Long, Integer> kinds = new HashMap<>();

  private Orderings(ScoreTable table, Links links, Steps steps) {
    this.table = table;
    this.links = links;
    this.steps = steps;
  }

  static List<Ordering> of(ScoreTable table, Links links, Steps steps, int[] chosen) {
    Orderings orderings = new Orderings(table, links, steps);
    orderings.fromConstraints(chosen);
    for (int unit = 0; unit < table.unitCount(); unit++) {
      if (table.unit(unit).group()) {
        orderings.withinGroup(unit);
      } else {
        orderings.withinMember(table.firstOf[unit]);
      }
    }
    return orderings.all;
  }

  private void fromConstraints(int[] chosen) {
    for (PlacementConstraint constraint : table.problem.constraints()) {
      if (constraint instanceof PlacementConstraint.Order order) {
        int first = table.ends.indexOf(order.first());
        int then = table.ends.indexOf(order.then());
        if (first >= 0 && then >= 0) {
          for (int instance : table.instances(then)) {
            if (table.interleaves(then, first)
                && table.cloneOptions(first).minimum() == 0
                && !table.cloneOptions(first).anyInstanceOrders().contains(order.id())) {
              onSameNode(first, instance, order, chosen);
            } else {
              order(first, instance, order);
            }
          }
        }
      }
    }
    for (Link link : links.apart()) {
      add(stopped(link.dependent()), start(link.primary()), Ordering.APART);
      add(stopped(link.primary()), start(link.dependent()), Ordering.APART);
    }
  }

  private void order(int first, int then, PlacementConstraint.Order order) {
    int forth = Ordering.IN_TURN;
    int back = Ordering.IN_TURN;
    if (order.mandatory()) {
      back |= Ordering.IMPLIES_FIRST;
      forth |=
          order.symmetrical()
              ? Ordering.IMPLIES_THEN | Ordering.RUNNABLE_LEFT
              : Ordering.ASYMMETRICAL;
    }
    add(started(first), start(then), forth);
    if (order.symmetrical()) {
      for (int instance : table.instances(first)) {
        add(stopped(then), stop(instance), back);
      }
    }
  }

  /** An instance of an interleaved clone waits for the other clone's instance on its node. */
  private void onSameNode(int head, int then, PlacementConstraint.Order order, int[] chosen) {
    for (int first : table.instances(head)) {
      if (chosen[table.firstMember(first)] == chosen[table.firstMember(then)]) {
        order(first, then, order);
        return;
      }
    }
    if (order.mandatory() && order.symmetrical()) {
      steps.forbid(Steps.start(table.firstMember(then)));
    }
  }

  private int start(int end) {
    return table.isGroup(end) ? steps.groupStart(end - table.memberCount) : Steps.start(end);
  }

  private int started(int end) {
    return table.isGroup(end) ? steps.groupStarted(end - table.memberCount) : Steps.start(end);
  }

  private int stop(int end) {
    return table.isGroup(end) ? steps.groupStop(end - table.memberCount) : Steps.stop(end);
  }

  private int stopped(int end) {
    return table.isGroup(end) ? steps.groupStopped(end - table.memberCount) : Steps.stop(end);
  }

  private void withinMember(int member) {
    if (table.managed[member]) {
      add(
          Steps.stop(member),
          Steps.start(member),
          Ordering.IN_TURN | Ordering.IMPLIES_THEN | Ordering.RESTART);
    }
  }

  private void withinGroup(int unit) {
    int start = steps.groupStart(unit);
    int started = steps.groupStarted(unit);
    int stop = steps.groupStop(unit);
    int stopped = steps.groupStopped(unit);
    add(stop, stopped, Ordering.RUNNABLE_LEFT);
    add(stopped, start, Ordering.IN_TURN);
    add(start, started, Ordering.RUNNABLE_LEFT);
    int first = table.firstOf[unit];
    int lastActive = -1;
    for (int member = first; member < table.firstOf[unit + 1]; member++) {
      withinMember(member);
      add(
          stop,
          Steps.stop(member),
          member == first ? Ordering.IN_TURN | Ordering.SHOWS_FIRST : Ordering.SHOWS_FIRST);
      add(
          Steps.stop(member),
          stopped,
          member == first ? Ordering.IMPLIES_THEN : Ordering.SHOWS_THEN);
      add(start, Steps.start(member), Ordering.SHOWS_FIRST);
      add(
          Steps.start(member),
          started,
          Ordering.RUNNABLE_LEFT | Ordering.IMPLIES_THEN | Ordering.SHOWS_THEN);
      if (member > first) {
        add(
            Steps.start(member - 1),
            Steps.start(member),
            Ordering.IMPLIES_THEN | Ordering.RUNNABLE_LEFT);
        add(Steps.stop(member), Steps.stop(member - 1), Ordering.IN_TURN | Ordering.RESTART);
      }
      if (table.current[member] >= 0) {
        if (lastActive >= 0 && lastActive < member - 1) {
          add(Steps.stop(member), Steps.stop(lastActive), Ordering.IN_TURN);
        }
        lastActive = member;
      }
    }
  }

  /**
   * A missing stop needs no wait; a missing start blocks the steps after it. As in Pacemaker, an
   * ordering is skipped if it shares a kind with an earlier one of the same two steps. So a
   * mandatory order after an optional one has no effect.
   */
  private void add(int first, int then, int kind) {
    if (!steps.exists[first]) {
      if (!steps.isStart(first)) {
        return;
      }
      steps.createUnrunnable(first);
    }
    if (steps.exists[then] && first != then) {
      long pair = (long) first * steps.count() + then;
      int known = kinds.getOrDefault(pair, 0);
      if ((known & kind) == 0) {
        kinds.put(pair, known | kind);
        all.add(new Ordering(first, then, kind));
      }
    }
  }
}
