package dev.handoff.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A booted machine with a network of its own and the packaged beacon. The property {@code
 * handoff.deb} names another package than the one that was built.
 */
public final class InstalledNode {

  /** Real servers, with the tools that update and restart them. */
  public static final String SERVERS =
      BootedDebian.SYSTEMD
          + " libpam-systemd kmod iproute2 procps psmisc curl busybox-static needrestart resource-agents"
          + " mariadb-server postgresql redis-server haproxy nginx ^docker(.io|-cli)$";

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /**
   * The way to the store outlasts the beacon in a shutdown, and Docker leaves the network alone.
   */
  private static final String PREPARE =
      """
      mkdir -p /etc/docker /etc/needrestart/conf.d
      echo '{"bridge": "none", "iptables": false, "ip6tables": false, "ip-forward": false, "storage-driver": "vfs"}' >/etc/docker/daemon.json
      echo '$nrconf{override_rc}->{qr(^store)} = 0;' >/etc/needrestart/conf.d/store.conf
      echo node >/etc/hostname
      echo '127.0.0.1 localhost node' >/etc/hosts
      cd /etc/systemd/system
      printf '[Unit]\\nDefaultDependencies=no\\n' | tee store.socket >store.service
      printf '[Socket]\\nListenStream=127.0.0.1:8079\\n[Install]\\nWantedBy=sockets.target\\n' >>store.socket
      printf '[Service]\\nExecStart=/lib/systemd/systemd-socket-proxyd /root/store.sock\\n' >>store.service
      systemctl enable store.socket
      systemctl mask apt-daily.timer apt-daily-upgrade.timer fstrim.timer e2scrub_reap.service
      """;

  private final DebianTree tree;
  private final List<String> network;
  private final StoreRelay relay;
  private volatile BootedDebian machine;

  /**
   * Installs and boots it. The beacon has no configuration yet.
   *
   * @param network a command that runs its arguments in a network namespace
   */
  public InstalledNode(String name, String packages, List<String> network) throws Exception {
    this.network = List.copyOf(network);
    tree = DebianTree.with(packages, name);
    tree.run("sh", "-ec", PREPARE).orFail();
    String deb = System.getProperty("handoff.deb");
    tree.run("dpkg", "-i", tree.copyPackage(deb == null ? Built.only("deb") : Path.of(deb)))
        .orFail();
    relay = new StoreRelay(tree.file("/root"));
    machine = BootedDebian.powerOn(tree, network);
    machine.awaitBoot();
  }

  /**
   * Configures the beacon and starts it.
   *
   * @param identity the lines of the configuration that name cluster and node
   */
  public void join(String identity, String url, String token) throws Exception {
    relay.forwardTo(url);
    write(
        LiveBeacon.CONFIG,
        """
        %s
        state-directory: /var/lib/handoff
        allow: {commands: any, agents: any}
        transport: {type: http, url: "http://127.0.0.1:8079", token: %s}
        """
            .formatted(identity, token));
    sh("systemctl restart handoff-beacon");
  }

  /** Runs a script that must succeed, and returns its output. */
  public String sh(String script) throws IOException, InterruptedException {
    return machine.run("sh", "-ec", script).orFail().output().strip();
  }

  /** A property of a unit. */
  public String show(String unit, String property) throws IOException, InterruptedException {
    return sh("systemctl show --value -p " + property + " " + unit);
  }

  public void write(String path, String text) throws IOException {
    Files.createDirectories(Objects.requireNonNull(tree.file(path).getParent()));
    Files.writeString(tree.file(path), text);
  }

  /** Whether the kernel has a process in a control group below {@code system.slice}. */
  public boolean isPopulated(String group) {
    try {
      Path events = machine.mounted("/sys/fs/cgroup/system.slice/" + group + "/cgroup.events");
      return Files.readString(events).contains("populated 1");
    } catch (IOException _) {
      return false;
    }
  }

  /** Waits for a condition, and fails with the end of the journal. */
  public void await(String what, Callable<Boolean> condition) throws Exception {
    try {
      Awaitility.await(what).atMost(TIMEOUT).pollInterval(Duration.ofMillis(100)).until(condition);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          e.getMessage() + "\n" + machine.run("journalctl", "-n", "40").output(), e);
    }
  }

  public void shutDown() throws IOException, InterruptedException {
    machine.powerOff();
  }

  public void cutPower() throws InterruptedException {
    machine.close();
  }

  /** Boots it again. It has booted before, so a failure is no reason to skip a test. */
  public void boot() throws IOException, InterruptedException {
    machine = BootedDebian.powerOn(tree, network);
    machine.awaitBoot();
  }

  public void close() throws IOException, InterruptedException {
    machine.close();
    relay.close();
  }
}
