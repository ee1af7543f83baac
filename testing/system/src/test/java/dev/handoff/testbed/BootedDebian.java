package dev.handoff.testbed;

import static org.awaitility.Awaitility.await;

import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/**
 * A Debian tree that a real systemd has booted, as the first process of its own pid and mount
 * namespaces. Unless it is given a network of its own, it shares this machine's.
 */
public final class BootedDebian implements Machine {

  private static final long TIMEOUT_SECONDS = 120;

  static final String SYSTEMD = "systemd-sysv dbus";

  private final DebianTree tree;
  private final Process outside;
  private final Path console;

  private BootedDebian(DebianTree tree, Process outside, Path console) {
    this.tree = tree;
    this.outside = outside;
    this.console = console;
  }

  /** Boots a machine, or skips the test with a reason if that is impossible. */
  public static BootedDebian boot(String name, String... packages)
      throws IOException, InterruptedException {
    String all = (SYSTEMD + " " + String.join(" ", packages)).strip();
    BootedDebian machine = powerOn(DebianTree.with(DebianTree.suite(), all, name), List.of());
    machine.awaitBoot();
    return machine;
  }

  /**
   * Begins to boot a tree, also one that has run before.
   *
   * @param network a command that runs its arguments in a network namespace
   */
  static BootedDebian powerOn(DebianTree tree, List<String> network)
      throws IOException, InterruptedException {
    Path console = Path.of(tree.root() + ".console");
    List<String> command = new ArrayList<>(List.of("sh", "-c", script(), tree.root().toString()));
    command.addAll(network);
    Process outside =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(console.toFile())
            .start();
    return new BootedDebian(tree, outside, console);
  }

  private static String script() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(BootedDebian.class.getResourceAsStream("boot-systemd"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  void awaitBoot() throws IOException, InterruptedException {
    try {
      await()
          .atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
          .pollInterval(Duration.ofMillis(100))
          .failFast(() -> !outside.isAlive())
          .until(this::isUp);
    } catch (ConditionTimeoutException | TerminalFailureException e) {
      String jobs = outside.isAlive() ? run("systemctl", "list-jobs").output() : "";
      String output = Files.readString(console) + jobs;
      close();
      throw new AssertionError("systemd does not boot here: " + output, e);
    }
  }

  /** "Degraded" counts as up, because some Debian units may fail in a namespace. */
  private boolean isUp() throws IOException, InterruptedException {
    return outside.children().findAny().isPresent()
        && List.of("running", "degraded")
            .contains(run("systemctl", "is-system-running").output().strip());
  }

  @Override
  public Result run(String... command) throws IOException, InterruptedException {
    long first = outside.children().findAny().map(ProcessHandle::pid).orElse(0L);
    List<String> all = new ArrayList<>(List.of("nsenter", "--target", Long.toString(first)));
    all.addAll(
        List.of("--mount", "--pid", "--ipc", "--uts", "--cgroup", "--net", "--root", "--wd"));
    all.addAll(List.of("/usr/bin/env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin"));
    all.addAll(List.of(command));
    return Program.of(all).run();
  }

  @Override
  public Path file(String path) {
    return tree.file(path);
  }

  /** A file as the running machine sees it, also below {@code /run} and {@code /sys}. */
  public Path mounted(String path) {
    return process().resolve("root" + path);
  }

  /** Returns the folder in {@code /proc} of a process that has the machine's mounts and network. */
  Path process() {
    return Path.of("/proc/" + outside.pid());
  }

  /** Returns the kernel's list of the machine's addresses and routes. */
  Path routingTable() {
    return process().resolve("net/fib_trie");
  }

  public DebianTree tree() {
    return tree;
  }

  /** Returns whether its first process has ended, as it does at the end of a shutdown. */
  boolean isDown() {
    return !outside.isAlive();
  }

  /** Shuts it down as an operator does, and waits until it is off. */
  public void powerOff() throws IOException, InterruptedException {
    shutDown("poweroff");
  }

  /** Runs {@code systemctl poweroff} or {@code reboot}, and waits until the machine is down. */
  void shutDown(String verb) throws IOException, InterruptedException {
    run("systemctl", verb);
    if (!outside.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new AssertionError("it does not go down: " + Files.readString(console));
    }
  }

  /** Cuts its power, if it is still on. */
  public void close() throws InterruptedException {
    // The first process ends after all others of its namespace, and its parent waits for it.
    outside.children().forEach(ProcessHandle::destroyForcibly);
    if (!outside.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      outside.destroyForcibly().waitFor();
    }
  }
}
