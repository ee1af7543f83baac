package dev.handoff.packages.network;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.lab.cloud.EmbeddedFence;
import dev.handoff.packages.Built;
import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One machine: a network namespace with two interfaces, and a mount namespace. The package's files
 * and a fake systemctl overlay the system, and /mnt is the machine's folder. A sleeping process
 * holds both namespaces, and other processes join them.
 */
final class Node implements EmbeddedFence.Machine {

  /** Zombies are still listed. */
  private static final Pattern DEAD = Pattern.compile("(?m)^State:\\s*[ZX]");

  /** Where the machine reaches the store: without TLS a beacon talks to loopback only. */
  private static final String STORE = "http://127.0.0.1:8079";

  private static final String MOUNTS =
      """
      mount -t overlay overlay -o "lowerdir=$0:$1:/usr" /usr && mount --bind "$2" /mnt &&
        exec sleep infinity
      """;

  private final String name;
  private final String namespace;
  private final Path folder;
  private final String config;
  private final Process holder;
  private @Nullable Process beacon;
  private int boots;
  private volatile boolean off;

  private Node(String name, String namespace, Path folder, String config, Process holder) {
    this.name = name;
    this.namespace = namespace;
    this.folder = folder;
    this.config = config;
    this.holder = holder;
  }

  /**
   * Makes a machine on which nothing runs yet.
   *
   * @param folder its own, which does not exist
   * @param transport the transport's part of the beacon's configuration
   */
  static Node make(String name, String namespace, Path folder, Map<String, String> transport)
      throws IOException, InterruptedException {
    Path own = Files.createDirectories(folder.resolve("mnt"));
    Files.createDirectories(own.resolve("tmp"));
    Path programs = Files.createDirectories(folder.resolve("usr/bin"));
    Path systemctl = Files.writeString(programs.resolve("systemctl"), resource("systemctl"));
    Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwxr-xr-x"));
    Process holder =
        new ProcessBuilder(
                List.of(
                    "ip",
                    "netns",
                    "exec",
                    namespace,
                    "sh",
                    "-c",
                    MOUNTS,
                    folder.resolve("usr").toString(),
                    Built.staged("usr").toString(),
                    own.toString()))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("holder.log").toFile())
            .start();
    Files.writeString(
        own.resolve("store.conf"),
        resource("store.conf").replace("@STORE@", transport.getOrDefault("url", "")));
    Node node = new Node(name, namespace, own, config(name, transport), holder);
    await("the mounts of " + name).until(() -> !holder.isAlive() || node.comm().equals("sleep"));
    assertTrue(
        holder.isAlive(),
        () -> "nothing can be mounted here: " + read(folder.resolve("holder.log")));
    node.clearFaults();
    return node;
  }

  private static String config(String name, Map<String, String> transport) {
    return """
    cluster: netns
    node: %s
    key: %s
    state-directory: /mnt/state
    allow: {commands: [/usr/sbin/nginx]}
    transport: {type: %s, url: "%s", token: %s}
    """
        .formatted(
            name, transport.get("key"), transport.get("type"), STORE, transport.get("token"));
  }

  String name() {
    return name;
  }

  /** Returns the kernel file that lists this machine's addresses. */
  Path addresses() {
    return Path.of("/proc/" + holder.pid() + "/net/fib_trie");
  }

  /** Boots it, and starts the packaged beacon. */
  void boot() throws IOException, InterruptedException {
    boots++;
    off = false;
    clearFaults();
    start("store.log", "/usr/sbin/nginx", "-c", "/mnt/store.conf", "-e", "/mnt/store.log");
    startBeacon();
  }

  /** Starts the packaged beacon as the unit does. */
  void startBeacon() throws IOException {
    Files.writeString(folder.resolve("beacon.yaml"), config + "boot: boot-" + boots + "\n");
    // A real node does not share its processors with a build.
    beacon =
        start(
            "beacon.log",
            "nice",
            "-n",
            "-15",
            "/usr/bin/handoff-beacon",
            "run",
            "--config",
            "/mnt/beacon.yaml");
  }

  private Process start(String log, String... command) throws IOException {
    return new ProcessBuilder(beside(command))
        .directory(new File("/"))
        .redirectErrorStream(true)
        .redirectInput(new File("/dev/null"))
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(log).toFile()))
        .start();
  }

  void killBeacon() throws InterruptedException {
    Process running = Objects.requireNonNull(beacon, "no beacon");
    running.destroyForcibly();
    running.waitFor();
  }

  void signalBeacon(String signal) throws IOException, InterruptedException {
    signal(signal, Long.toString(Objects.requireNonNull(beacon, "no beacon").pid()));
  }

  /** The master process of the web server; zero: the beacon runs none. */
  long web() throws IOException {
    Path file = folder.resolve("state/services/web.pid");
    return Files.exists(file) ? Long.parseLong(Files.readString(file).split("\\s", 2)[0]) : 0;
  }

  /** Whether the web server really runs. */
  boolean serves() throws IOException {
    Path status = Path.of("/proc/" + web() + "/status");
    return Files.exists(status) && !DEAD.matcher(read(status)).find();
  }

  /** The main process of the unit. */
  String unit() throws IOException, InterruptedException {
    return run("systemctl", "show", "admin").output();
  }

  /** As a restart of systemd-networkd does. */
  boolean hasAddress() throws IOException {
    return Sampler.hasAddress(addresses());
  }

  void removeAddress() throws IOException, InterruptedException {
    Namespaces.ip("-n", namespace, "addr", "del", Namespaces.VIP + "/24", "dev", "data");
  }

  void killWeb() throws IOException, InterruptedException {
    signal("KILL", Long.toString(web()));
  }

  /** Pauses the server and all its workers. */
  void hangWeb() throws IOException, InterruptedException {
    signal("STOP", "-" + web());
  }

  void failWeb() throws IOException {
    Files.writeString(folder.resolve("web.fails"), "");
  }

  /** Makes the server listen elsewhere, like a bad configuration rollout. */
  void misconfigureWeb() throws IOException, InterruptedException {
    configure("web", 81);
    signal("HUP", Long.toString(web()));
  }

  void deletePidFile() throws IOException {
    Files.delete(folder.resolve("web.pid"));
  }

  void stopUnit() throws IOException, InterruptedException {
    run("systemctl", "stop", "admin").orFail();
  }

  /** Makes packets to the gateway go unanswered. */
  void loseGateway() throws IOException, InterruptedException {
    Namespaces.ip(
        "-n",
        namespace,
        "neigh",
        "replace",
        Namespaces.GATEWAY,
        "lladdr",
        "02:77:00:00:00:01",
        "dev",
        "data",
        "nud",
        "permanent");
  }

  /** Drops the packets to the web server's port that match this expression of nftables. */
  void drop(String match) throws IOException, InterruptedException {
    String chain =
        "add table inet firewall; add chain inet firewall in { type filter hook input priority 0; }; ";
    run("nft", chain + "add rule inet firewall in " + match + " tcp dport 80 drop").orFail();
  }

  void openFirewall() throws IOException, InterruptedException {
    run("nft", "flush ruleset").orFail();
  }

  void connectStore(boolean connected) throws IOException, InterruptedException {
    Namespaces.ip("-n", namespace, "link", "set", "mgmt", connected ? "up" : "down");
  }

  /** Restores the initial state, even after an aborted test. */
  void recover() throws IOException, InterruptedException {
    clearFaults();
    if (off) {
      boot();
    } else if (beacon == null || !beacon.isAlive()) {
      startBeacon();
    } else {
      signalBeacon("CONT");
    }
  }

  /** Clears all injected faults, without starting or stopping processes. */
  private void clearFaults() throws IOException, InterruptedException {
    Files.deleteIfExists(folder.resolve("web.fails"));
    configure("web", 80);
    configure("admin", 8081);
    connectStore(true);
    Namespaces.ip("-n", namespace, "link", "set", "data", "up");
    Program.of("ip", "-n", namespace, "neigh", "del", Namespaces.GATEWAY, "dev", "data").run();
  }

  private void configure(String server, int port) throws IOException {
    Files.writeString(
        folder.resolve(server + ".conf"),
        resource("nginx.conf")
            .replace("@NAME@", server)
            .replace("@PORT@", Integer.toString(port))
            .replace("@NODE@", name));
  }

  /** Stops all processes and removes all cluster addresses. */
  @Override
  public void powerOff() {
    off = true;
    try {
      killAll();
      Namespaces.ip("-n", namespace, "link", "set", "data", "down");
      Namespaces.ip("-n", namespace, "link", "set", "mgmt", "down");
      Program.of("ip", "-n", namespace, "addr", "del", Namespaces.VIP + "/24", "dev", "data").run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void killAll() throws IOException, InterruptedException {
    String all = Program.of("ip", "netns", "pids", namespace).run().orFail().output();
    for (String pid : all.lines().filter(line -> !line.isBlank()).toList()) {
      if (Long.parseLong(pid) != holder.pid()) {
        ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
      }
    }
  }

  String log() {
    return read(folder.resolve("beacon.log"));
  }

  private Result run(String... command) throws IOException, InterruptedException {
    return Program.of(beside(command)).run();
  }

  private List<String> beside(String... command) {
    List<String> all = new ArrayList<>(List.of("nsenter", "--net", "--mount", "--target"));
    all.add(Long.toString(holder.pid()));
    all.addAll(Arrays.asList(command));
    return all;
  }

  private String comm() {
    return read(Path.of("/proc/" + holder.pid() + "/comm")).strip();
  }

  private static void signal(String signal, String pid) throws IOException, InterruptedException {
    Program.of("sh", "-c", "kill -s \"$0\" -- \"$1\"", signal, pid).run().orFail();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return String.valueOf(e);
    }
  }

  static String resource(String name) throws IOException {
    try (InputStream in = Objects.requireNonNull(Node.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
