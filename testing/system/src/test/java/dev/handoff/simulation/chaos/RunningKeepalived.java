package dev.handoff.simulation.chaos;

import static org.awaitility.Awaitility.await;

import dev.handoff.importer.KeepalivedPair;
import dev.handoff.testbed.Namespace;
import dev.handoff.testing.Program;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The real keepalived on both nodes of a {@link KeepalivedPair}, each in a network namespace. */
final class RunningKeepalived implements AutoCloseable {

  /** Fails while a file exists for the node and the check. Logs one byte for each finished run. */
  private static final String CHECK =
      """
      #!/bin/sh
      cd "${0%/*}" || exit
      test ! -e "$NODE.$1.fails"
      result=$?
      echo >>"$NODE.$1.runs"
      exit $result
      """;

  /** A backup takes over after at most four advertisement intervals, which are 1.6 seconds. */
  private static final Duration ELECTION = Duration.ofMillis(2500);

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final KeepalivedPair pair;
  private final Path folder;
  private final Map<String, Namespace> namespaces = new LinkedHashMap<>();

  /** Prepares to run the configurations that the pair has written into the folder. */
  RunningKeepalived(KeepalivedPair pair, Path folder) {
    this.pair = pair;
    this.folder = folder;
  }

  /** Connects the nodes, and starts b once a has the address. */
  void start() throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("check"), CHECK),
        PosixFilePermissions.fromString("rwx------"));
    KeepalivedPair.NODES.forEach(node -> namespaces.put(node, Namespace.create(node)));
    namespaceOf("a")
        .sh("ip link add eth0 type veth peer name eth0 netns " + namespaceOf("b").name());
    namespaceOf("a").sh("ip address add 10.0.0.11/24 dev eth0; ip link set eth0 up");
    namespaceOf("b").sh("ip address add 10.0.0.12/24 dev eth0; ip link set eth0 up");
    for (String node : KeepalivedPair.NODES) {
      startIn(namespaceOf(node), folder, node);
      await().atMost(PATIENCE).until(() -> holders().equals(List.of("a")));
    }
  }

  private static void startIn(Namespace namespace, Path folder, String node, String... options)
      throws IOException {
    String files = folder.resolve(node).toString();
    // Raise the priority, because a master that a busy machine delays would lose the address.
    ProcessBuilder builder =
        new ProcessBuilder(
            namespace.command(
                "nice",
                "--adjustment=-15",
                Tool.KEEPALIVED.path().toString(),
                "--vrrp",
                "--dont-fork",
                "--log-console",
                "--no-syslog",
                "--use-file=" + files + ".conf",
                "--pid=" + files + ".pid",
                "--vrrp_pid=" + files + "-vrrp.pid"));
    builder.command(Stream.concat(builder.command().stream(), Stream.of(options)).toList());
    builder.environment().put("NODE", node);
    builder.redirectErrorStream(true).redirectOutput(Path.of(files + ".log").toFile()).start();
  }

  /**
   * Lets exactly these checks fail, and returns the node that has the address after the election.
   *
   * @param failures each is a node and a check, as in {@code a.x}
   */
  String ownerWith(Set<String> failures) throws IOException {
    Map<String, Long> runsBefore = new LinkedHashMap<>();
    for (String node : KeepalivedPair.NODES) {
      for (String check : pair.checks()) {
        String name = node + "." + check;
        Path flag = folder.resolve(name + ".fails");
        if (failures.contains(name)) {
          Files.writeString(flag, "");
        } else {
          Files.deleteIfExists(flag);
        }
        runsBefore.put(name, countRuns(name));
      }
    }
    // Wait for two runs, because the first one may have looked for the file before it changed.
    runsBefore.forEach((name, runs) ->
        await("two runs of " + name).atMost(PATIENCE).until(() -> countRuns(name) >= runs + 2));
    AtomicReference<List<String>> last = new AtomicReference<>(List.of());
    await("one node that keeps the address")
        .during(ELECTION)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(250))
        .until(this::holders, now -> now.equals(last.getAndSet(now)) && now.size() == 1);
    return Objects.requireNonNull(last.get()).getFirst();
  }

  /**
   * Stops all processes of a for a while, and returns whether b has taken the address meanwhile.
   */
  boolean failsOverDuringPauseOfA(Duration pause) throws InterruptedException {
    String signal = "kill -%s $(ip netns pids " + namespaceOf("a").name() + ")";
    Program.shell(signal.formatted("STOP")).run().orFail();
    try {
      Thread.sleep(pause);
      return holders().contains("b");
    } finally {
      Program.shell(signal.formatted("CONT")).run().orFail();
    }
  }

  private long countRuns(String name) {
    return folder.resolve(name + ".runs").toFile().length();
  }

  private List<String> holders() {
    return KeepalivedPair.NODES.stream()
        .filter(node -> namespaceOf(node).sh("ip address").contains(KeepalivedPair.ADDRESS + "/"))
        .toList();
  }

  private Namespace namespaceOf(String node) {
    return Objects.requireNonNull(namespaces.get(node));
  }

  /** Runs keepalived as the host a with this configuration, and returns its dump of it. */
  static String dumpConfiguration(String conf, Path folder) throws IOException {
    Files.writeString(folder.resolve("a.conf"), conf);
    Namespace namespace = Namespace.create("dump");
    try {
      namespace.sh("ip link add eth0 type veth peer name eth1");
      startIn(namespace, folder, "a", "--dump-conf", "--config-id=a");
      return await("the dump")
          .atMost(PATIENCE)
          .until(
              () -> Files.readString(folder.resolve("a.log")),
              log -> log.contains("------< Interfaces >------"));
    } finally {
      namespace.remove();
    }
  }

  /** Ends both daemons, and removes their network. */
  @Override
  public void close() {
    namespaces.values().forEach(Namespace::remove);
  }
}
