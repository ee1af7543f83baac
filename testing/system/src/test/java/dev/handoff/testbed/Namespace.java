package dev.handoff.testbed;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.handoff.testing.Program;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A network namespace. Its name has this process's ID, so that a later run can remove it. */
public final class Namespace {

  private static final Pattern OURS = Pattern.compile("ho([0-9]+)-\\S+");
  private static final AtomicInteger CREATED = new AtomicInteger();

  private static final MethodHandle OPEN =
      libc("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
  private static final MethodHandle SETNS =
      libc("setns", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
  private static final MethodHandle CLOSE = libc("close", FunctionDescriptor.ofVoid(JAVA_INT));

  private final String name;

  private Namespace(String name) {
    this.name = name;
  }

  /** Creates a namespace that has only its loopback interface. */
  public static Namespace create(String purpose) {
    String name =
        "ho%d-%d-%s".formatted(ProcessHandle.current().pid(), CREATED.incrementAndGet(), purpose);
    Program.shell("ip netns add %1$s && ip -n %1$s link set lo up".formatted(name)).run().orFail();
    return new Namespace(name);
  }

  /** Removes the namespaces that killed runs have left. */
  public static void removeAbandoned() {
    Matcher found = OURS.matcher(Program.of("ip", "netns", "list").run().orFail().output());
    while (found.find()) {
      if (ProcessHandle.of(Long.parseLong(found.group(1))).isEmpty()) {
        new Namespace(found.group()).remove();
      }
    }
  }

  public String name() {
    return name;
  }

  /** Returns a command line that runs a program in this namespace. */
  public List<String> command(String... program) {
    List<String> command = new ArrayList<>(List.of("nsenter", "--net=" + path()));
    command.addAll(List.of(program));
    return command;
  }

  /** Runs a script that must succeed, and returns its output. */
  public String sh(String script, String... arguments) {
    List<String> command = command("sh", "-ec", script);
    command.addAll(List.of(arguments));
    return Program.of(command).run().orFail().output().strip();
  }

  /**
   * Opens a socket of this process in the namespace. A namespace belongs to a thread, and a socket
   * stays where it was opened, so one thread enters for that moment and then ends.
   */
  public <T> T open(Callable<T> socket) throws IOException, InterruptedException {
    FutureTask<T> opening =
        new FutureTask<>(() -> {
          enter();
          return socket.call();
        });
    Thread.ofPlatform().start(opening);
    try {
      return opening.get();
    } catch (ExecutionException e) {
      throw new IOException("cannot open a socket in the namespace " + name, e);
    }
  }

  private void enter() throws IOException {
    int result;
    try (Arena arena = Arena.ofConfined()) {
      int file = (int) OPEN.invoke(arena.allocateFrom(path()), 0);
      result = (int) SETNS.invoke(file, 0);
      CLOSE.invoke(file);
    } catch (Throwable e) {
      throw new IOException(e);
    }
    if (result != 0) {
      throw new IOException("setns has failed for " + path());
    }
  }

  @SuppressWarnings("restricted")
  private static MethodHandle libc(String function, FunctionDescriptor signature) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(function), signature);
  }

  private String path() {
    return "/run/netns/" + name;
  }

  /** Removes the namespace, and kills its processes. */
  public void remove() {
    Program.of("ip", "netns", "pids", name)
        .run()
        .output()
        .lines()
        .filter(pid -> pid.matches("[0-9]+"))
        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
        .forEach(ProcessHandle::destroyForcibly);
    Program.of("ip", "netns", "del", name).run();
  }
}
