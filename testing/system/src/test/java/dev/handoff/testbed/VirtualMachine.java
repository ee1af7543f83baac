package dev.handoff.testbed;

import dev.handoff.testing.Program;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A Debian with its own systemd, processes and network, in a {@link Vpc}. It shares this machine's
 * kernel. Its disk outlasts a boot, and the state of its network does not.
 */
public final class VirtualMachine {

  /** What a cloud's image of Debian brings, as far as the tests need it. */
  private static final String IMAGE = BootedDebian.SYSTEMD + " iproute2 procps curl";

  /** Arguments: the host name and the resolver. */
  private static final String PREPARE =
      """
      echo $0 >/etc/hostname
      echo "127.0.0.1 localhost $0" >/etc/hosts
      echo "nameserver $1" >/etc/resolv.conf
      systemctl mask apt-daily.timer apt-daily-upgrade.timer fstrim.timer e2scrub_reap.service
      """;

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final Vpc vpc;
  private final Host host;
  private final DebianTree disk;
  private final Map<Integer, Supplier<URI>> forwards = new HashMap<>();
  private final List<Relay> relays = new ArrayList<>();
  private List<String> launcher = List.of();
  private @Nullable SharedDisk sharedDisk;
  private volatile @Nullable BootedDebian running;

  /**
   * Creates the machine, which is still off.
   *
   * @param packages Debian's, separated by blanks; they are left as their scripts leave them
   */
  public VirtualMachine(Vpc vpc, Host host, String packages)
      throws IOException, InterruptedException {
    this(vpc, host, DebianTree.suite(), packages);
  }

  /** Creates a machine with a release of Debian, such as {@code trixie}. */
  public VirtualMachine(Vpc vpc, Host host, String suite, String packages)
      throws IOException, InterruptedException {
    this.vpc = vpc;
    this.host = host;
    disk =
        DebianTree.with(
            suite, (IMAGE + " " + packages).strip(), vpc.router().name() + "-" + host.name());
    prepare(PREPARE, host.name(), Vpc.RESOLVER);
  }

  /** Runs a script on the disk before the first boot. The first argument is {@code $0}. */
  public void prepare(String script, String... arguments) throws IOException, InterruptedException {
    Stream<String> command = Stream.concat(Stream.of("sh", "-ec", script), Stream.of(arguments));
    disk.run(command.toArray(String[]::new)).orFail();
  }

  public Host host() {
    return host;
  }

  public String name() {
    return host.name();
  }

  /** Returns the folder of this machine that holds its disk. */
  public Path root() {
    return disk.root();
  }

  public boolean isOn() {
    return running != null;
  }

  /** From the next boot on, a port of its loopback interface leads to a server of this process. */
  public void forward(int port, Supplier<URI> server) {
    forwards.put(port, server);
  }

  /** From the next boot on, the machine is started by a command that runs its arguments. */
  synchronized void setLauncher(List<String> command) {
    launcher = List.copyOf(command);
  }

  /** From now on, a power loss also loses what the machine has not written to this disk. */
  synchronized void attach(SharedDisk attached) {
    sharedDisk = attached;
  }

  /** Returns the folder that has the control group of each service. */
  Path systemSlice() {
    return system().mounted("/sys/fs/cgroup/system.slice");
  }

  /** Plugs the machine in, and waits for the end of its boot. */
  public void boot() throws IOException, InterruptedException {
    powerOn();
    system().awaitBoot();
  }

  /** Begins a boot, and does not wait for its end. */
  public synchronized void powerOn() throws IOException, InterruptedException {
    Namespace network = vpc.plugIn(host);
    for (var forward : forwards.entrySet()) {
      relays.add(new Relay(network, "127.0.0.1", forward.getKey(), _ -> forward.getValue().get()));
    }
    running = BootedDebian.powerOn(disk, network.command(launcher.toArray(String[]::new)));
  }

  /** Runs {@code systemctl reboot}, and waits until the machine is down. {@link #boot} goes on. */
  public void goDownForReboot() throws IOException, InterruptedException {
    system().shutDown("reboot");
    cutPower();
  }

  /** Runs {@code systemctl poweroff} if the machine is on, and waits until it is off. */
  void shutDown() throws IOException, InterruptedException {
    if (isOn()) {
      system().shutDown("poweroff");
      cutPower();
    }
  }

  /** Returns whether the machine has gone down by itself, and then begins its next boot. */
  public synchronized boolean powerOnIfRebooting() throws IOException, InterruptedException {
    BootedDebian system = running;
    if (system == null || !system.isDown()) {
      return false;
    }
    cutPower();
    powerOn();
    return true;
  }

  /** Ends all processes at once, and no peer gets a reset. */
  public synchronized void cutPower() throws IOException, InterruptedException {
    BootedDebian system = running;
    if (system != null) {
      running = null;
      if (sharedDisk != null) {
        sharedDisk.dropWrites(this, system);
      }
      vpc.unplug(host);
      system.close();
      if (sharedDisk != null) {
        sharedDisk.awaitRelease(this);
      }
      while (!relays.isEmpty()) {
        relays.removeLast().close();
      }
    }
  }

  /**
   * Stops all services for some time, including the beacon, as a snapshot of a virtual machine
   * does. The kernel keeps running, so it accepts connections that nothing answers.
   */
  public void pauseServices(Duration time) throws IOException, InterruptedException {
    setServicesPaused(true);
    try {
      Thread.sleep(time);
    } finally {
      setServicesPaused(false);
    }
  }

  /** Begins or ends a pause like that of {@link #pauseServices}. A power loss ends it too. */
  public void setServicesPaused(boolean isPaused) throws IOException {
    Files.writeString(systemSlice().resolve("cgroup.freeze"), isPaused ? "1" : "0");
  }

  /** Runs a script as root. It stops at the first command that fails. */
  public Program.Result run(String script) throws IOException, InterruptedException {
    return system().run("sh", "-ec", script);
  }

  /** Runs a script that must succeed, and returns its output. */
  public String sh(String script) throws IOException, InterruptedException {
    return run(script).orFail().output().strip();
  }

  /** Returns a property of a unit. */
  public String show(String unit, String property) throws IOException, InterruptedException {
    return sh("systemctl show --value -p " + property + " " + unit);
  }

  /** Returns whether an interface has an address. It starts no process, so it can be sampled. */
  public boolean hasAddress(String address) {
    return kernelSays(BootedDebian::routingTable, "|-- " + address + "\n");
  }

  /** Returns whether a control group below {@code system.slice} has a process. */
  public boolean isPopulated(String group) {
    String events = "/sys/fs/cgroup/system.slice/" + group + "/cgroup.events";
    return kernelSays(system -> system.mounted(events), "populated 1");
  }

  private boolean kernelSays(Function<BootedDebian, Path> file, String text) {
    BootedDebian system = running;
    try {
      return system != null && Files.readString(file.apply(system)).contains(text);
    } catch (IOException _) {
      return false;
    }
  }

  /** Waits for a condition, and fails with the end of the journal. */
  public void await(String what, Callable<Boolean> condition) throws Exception {
    try {
      Awaitility.await(what).atMost(PATIENCE).pollInterval(Duration.ofMillis(100)).until(condition);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "\n" + run("journalctl --lines=40").output(), e);
    }
  }

  /**
   * Writes a file, also while the machine is off. Files below /run and /tmp are not on its disk.
   */
  public void write(String path, String text) throws IOException {
    write(path, text.getBytes(StandardCharsets.UTF_8));
  }

  public void write(String path, byte[] content) throws IOException {
    Files.createDirectories(Objects.requireNonNull(disk.file(path).getParent()));
    Files.write(disk.file(path), content);
  }

  /** Installs a package file of this machine. */
  public void install(Path deb) throws IOException, InterruptedException {
    sh("dpkg -i " + disk.copyPackage(deb));
  }

  private BootedDebian system() {
    return Objects.requireNonNull(running, () -> name() + " is off");
  }

  /** Cuts the power, and deletes the disk. */
  public void delete() throws IOException, InterruptedException {
    cutPower();
    Program.of("rm", "-rf", disk.root().toString(), disk.root() + ".console").run();
  }
}
