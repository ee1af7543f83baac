package dev.handoff.beacon.loop;

import java.util.ArrayList;
import java.util.List;

/** Collects the actions of one step, and numbers the tasks of all steps. */
final class Outbox {

  private List<Action> actions = new ArrayList<>();
  private long tasks;

  void add(Action action) {
    actions.add(action);
  }

  void log(String text) {
    actions.add(new Action.Log(text));
  }

  /** Returns a new, unique task number. */
  long nextTask() {
    return ++tasks;
  }

  List<Action> take() {
    if (actions.isEmpty()) {
      return List.of();
    }
    List<Action> taken = actions;
    actions = new ArrayList<>();
    return taken;
  }
}
