package dev.handoff.beacon.loop.message;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the actions of one iteration of the loop, and issues task numbers that are unique across
 * iterations.
 */
public final class Outbox {

  private List<Action> actions = new ArrayList<>();
  private long lastTaskNumber;

  public void add(Action action) {
    actions.add(action);
  }

  /** Adds an action ahead of all actions that this iteration of the loop has collected so far. */
  public void addFirst(Action action) {
    actions.addFirst(action);
  }

  /** Logs a normal state change at level INFO. */
  public void log(String text) {
    actions.add(new Action.Log(Level.INFO, text));
  }

  /** Logs a fault that the beacon retries or works around. */
  public void warn(String text) {
    actions.add(new Action.Log(Level.WARNING, text));
  }

  /** Logs a fault that interrupts a service. */
  public void error(String text) {
    actions.add(new Action.Log(Level.ERROR, text));
  }

  /** Returns a new, unique task number. */
  public long nextTask() {
    return ++lastTaskNumber;
  }

  public List<Action> drainActions() {
    if (actions.isEmpty()) {
      return List.of();
    }
    List<Action> taken = actions;
    actions = new ArrayList<>();
    return taken;
  }
}
