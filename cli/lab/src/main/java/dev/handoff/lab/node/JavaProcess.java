package dev.handoff.lab.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds command lines with the lab's JVM and class path. */
public final class JavaProcess {

  private JavaProcess() {}

  /** Uses the lab's class path. */
  static List<String> command(List<String> flags, Class<?> main, String... arguments) {
    return command(flags, classPath(), main.getName(), arguments);
  }

  /** Uses the given class path. */
  private static List<String> command(
      List<String> flags, String classPath, String main, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    command.add("-cp");
    command.add(classPath);
    command.add(main);
    command.addAll(List.of(arguments));
    return command;
  }

  /**
   * Prepares a process that exits with the lab.
   *
   * @param extraClassPath prepended to the lab's class path
   */
  public static ProcessBuilder boundToLab(
      List<String> flags, String extraClassPath, String main, String... arguments) {
    List<String> args = new ArrayList<>(List.of(main));
    args.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(
            command(
                flags,
                extraClassPath + System.getProperty("path.separator") + classPath(),
                ParentBoundProcess.class.getName(),
                args.toArray(String[]::new)));
    builder.environment().put(DemoServer.LAB_PID, Long.toString(ProcessHandle.current().pid()));
    return builder;
  }

  private static String classPath() {
    return System.getProperty("java.class.path");
  }
}
