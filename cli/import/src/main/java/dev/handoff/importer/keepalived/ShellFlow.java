package dev.handoff.importer.keepalived;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the paths through a script. If a condition is not known, it follows both branches and
 * joins their states. A path that jumps waits until the trace reaches its target.
 */
final class ShellFlow {
  private static final int MAX_DEPTH = 250;
  private static final int MAX_STEPS = 200_000;

  /** A limit of depth or steps is exceeded. */
  static final class TooLong extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private record Jump(String target, ShellState state) {}

  private final List<Jump> jumps = new ArrayList<>();
  private final Map<Object, Boolean> choices = new HashMap<>();
  private ShellState state = new ShellState();
  private boolean running = true;
  private int openBranches;
  private int loops;
  private int scopes;
  private boolean canReturn;
  private int depth;
  private int steps;

  ShellState state() {
    return state;
  }

  /** Counts the reasons why the current command may not run. */
  int doubts() {
    return openBranches + jumps.size();
  }

  void spend(int amount) {
    steps += amount;
    if (steps > MAX_STEPS) {
      throw new TooLong();
    }
  }

  /** Takes one step, unless the current path has ended. All recursion goes through here. */
  void step(Runnable action) {
    if (running) {
      spend(1 + state.size() / 64);
      if (++depth > MAX_DEPTH) {
        throw new TooLong();
      }
      action.run();
      depth--;
    }
  }

  /** Continues by the status of the last command. */
  void branch(Runnable success, Runnable failure) {
    if (!running || state.status != Truth.UNKNOWN) {
      step(state.status == Truth.YES ? success : failure);
      return;
    }
    ShellState other = state.copy();
    state.status = Truth.YES;
    other.status = Truth.NO;
    int from = jumps.size();
    openBranches++;
    step(success);
    jump("join");
    resume(other);
    step(failure);
    openBranches--;
    land("join", from);
  }

  /** Like {@link #branch}, but notes which branch of this if or case each command lies in. */
  void choose(Object statement, Runnable success, Runnable failure) {
    if (state.status != Truth.UNKNOWN) {
      branch(success, failure);
      return;
    }
    branch(() -> within(statement, true, success), () -> within(statement, false, failure));
  }

  private void within(Object statement, boolean success, Runnable body) {
    choices.put(statement, success);
    body.run();
    choices.remove(statement);
  }

  Map<Object, Boolean> choices() {
    return choices;
  }

  /** Runs the passes of a loop, as the target of {@code break}. */
  void loop(Runnable passes) {
    int from = jumps.size();
    loops++;
    passes.run();
    land("break" + loops--, from);
  }

  /** Runs the body of a loop once, as the target of {@code continue}. */
  void pass(Runnable body) {
    int from = jumps.size();
    step(body);
    land("continue" + loops, from);
  }

  /** Repeats a body until the test fails or another pass would show nothing new. */
  void repeat(Runnable test, Runnable body) {
    int from = jumps.size();
    boolean changed = true;
    while (running && changed) {
      ShellState before = state.copy();
      pass(() -> {
        test.run();
        branch(body, () -> jump("done"));
      });
      if (jumps.size() > from) {
        state.join(before); // the number of passes is not known
      }
      changed = !state.hasVariablesOf(before);
    }
    land("done", from);
    state.status = Truth.UNKNOWN;
  }

  /** Runs a function or a sourced file, as the target of {@code return}. */
  void call(Runnable body) {
    int from = jumps.size();
    boolean outer = canReturn;
    canReturn = true;
    body.run();
    canReturn = outer;
    land("return", from);
  }

  /** Runs a body whose local variables end with it. */
  void scope(Runnable body) {
    scopes++;
    body.run();
    state.leave(scopes--);
  }

  void makeLocal(String name) {
    if (scopes > 0) {
      state.hide(name, scopes);
    }
  }

  /** Runs a body of which only the status remains. */
  void subshell(Runnable body) {
    step(() -> {
      ShellState outer = state.copy();
      int from = jumps.size();
      int outerLoops = loops;
      loops = 0;
      body.run();
      loops = outerLoops;
      land(".*", from);
      outer.status = state.status;
      state = outer;
    });
  }

  /** Runs another shell. */
  void process(Runnable body) {
    boolean outer = canReturn;
    canReturn = false;
    subshell(() -> {
      state.keepExported();
      body.run();
    });
    canReturn = outer;
  }

  /** Follows {@code break} or {@code continue}. Outside of a loop, the shell goes on. */
  void leaveLoop(String keyword, int levels) {
    if (loops > 0) {
      jump(keyword + Math.max(1, loops + 1 - levels));
    }
  }

  /** Follows {@code exit} or {@code return}. Without a caller, bash goes on after the latter. */
  void leave(String keyword) {
    if (canReturn || keyword.equals("exit")) {
      jump(keyword);
    }
  }

  private void jump(String target) {
    if (running) {
      jumps.add(new Jump(target, state.copy()));
      running = false;
    }
  }

  private void land(String targets, int from) {
    List<Jump> recent = jumps.subList(from, jumps.size());
    spend(recent.size() / 8);
    recent.stream()
        .filter(jump -> jump.target().matches(targets))
        .map(Jump::state)
        .forEach(this::resume);
    recent.removeIf(jump -> jump.target().matches(targets));
  }

  private void resume(ShellState other) {
    if (running) {
      state.join(other);
    } else {
      state = other;
      running = true;
    }
  }
}
