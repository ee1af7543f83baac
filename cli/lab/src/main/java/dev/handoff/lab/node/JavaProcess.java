package dev.handoff.lab.node;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds command lines with the lab's JVM and class path. */
public final class JavaProcess {

  private JavaProcess() {}

  /** Returns the command line that runs a main class with the lab's class path. */
  static List<String> buildCommand(List<String> jvmFlags, Class<?> mainClass, String... arguments) {
    return buildCommand(jvmFlags, classPath(), mainClass.getName(), arguments);
  }

  /** Returns the command line that runs a main class with the given class path. */
  private static List<String> buildCommand(
      List<String> jvmFlags, String classPath, String mainClass, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmFlags);
    command.add("-cp");
    command.add(classPath);
    command.add(mainClass);
    command.addAll(List.of(arguments));
    return command;
  }

  /**
   * Returns a builder for a Java process that exits when the lab exits.
   *
   * @param extraClassPath the entries to prepend to the lab's class path, or an empty string
   */
  public static ProcessBuilder newLabChildProcess(
      List<String> jvmFlags, String extraClassPath, String mainClass, String... arguments) {
    List<String> args = new ArrayList<>(List.of(mainClass));
    args.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(
            buildCommand(
                jvmFlags,
                extraClassPath.isEmpty()
                    ? classPath()
                    : extraClassPath + File.pathSeparator + classPath(),
                ParentBoundProcess.class.getName(),
                args.toArray(String[]::new)));
    builder.environment().put(DemoServer.LAB_PID_ENV, Long.toString(ProcessHandle.current().pid()));
    return builder;
  }

  private static String classPath() {
    return System.getProperty("java.class.path");
  }
}
