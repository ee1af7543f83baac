package dev.handoff.lab.node;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;

/**
 * Runs a main class, and ends the process and its children when the lab exits. This lets the lab
 * run an unmodified beacon without leaving processes behind.
 */
public final class ParentBoundProcess {

  private ParentBoundProcess() {}

  /**
   * Runs the {@code main} method of the class that the first argument names, with the remaining
   * arguments.
   *
   * @throws ReflectiveOperationException if there is no such {@code main}
   * @throws IllegalStateException if that {@code main} throws
   */
  public static void main(String[] args) throws ReflectiveOperationException {
    exitWithLab();
    String[] rest = Arrays.copyOfRange(args, 1, args.length);
    try {
      Class.forName(args[0]).getMethod("main", String[].class).invoke(null, (Object) rest);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(args[0] + " failed", e.getCause());
    }
  }

  private static void killChildrenAndHalt() {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(0);
  }

  /** Ends this process and its children when the lab ends, if a lab started it. */
  static void exitWithLab() {
    String labPid = System.getenv(DemoServer.LAB_PID_ENV);
    if (labPid != null) {
      ProcessHandle parent = ProcessHandle.of(Long.parseLong(labPid)).orElse(null);
      Thread.ofPlatform()
          .daemon()
          .name("lab-watch")
          .start(() -> {
            if (parent != null) {
              parent.onExit().join();
            }
            killChildrenAndHalt();
          });
    }
  }
}
