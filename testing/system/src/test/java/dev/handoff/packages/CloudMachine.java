package dev.handoff.packages;

import dev.handoff.testing.Program;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * A booted machine as a user has it before Handoff: HAProxy answers on port 8080 with the machine's
 * name, and the user {@code admin} can log in and use sudo. It has no beacon.
 */
public final class CloudMachine {

  private static final String PACKAGES =
      BootedDebian.SYSTEMD + " haproxy openssh-server sudo curl iproute2 python3";

  /** Arguments: the name, and the public key of admin. */
  private static final String PREPARE =
      """
      echo "$0" >/etc/hostname
      echo "127.0.0.1 localhost $0" >/etc/hosts
      printf 'frontend web\\n bind :8080\\n no log\\n http-request return status 200 content-type text/plain string %s\\n' "$0" >>/etc/haproxy/haproxy.cfg
      useradd --create-home --password '*' admin
      mkdir /home/admin/.ssh
      echo "$1" >/home/admin/.ssh/authorized_keys
      echo 'admin ALL=NOPASSWD: ALL' >/etc/sudoers.d/admin
      echo 'UsePAM no' >/etc/ssh/sshd_config.d/namespace.conf
      systemctl mask apt-daily.timer apt-daily-upgrade.timer fstrim.timer e2scrub_reap.service
      """;

  /** Arguments: the name of the units, and the address to listen on. */
  private static final String FORWARD =
      """
      mkdir /root/$0
      cd /etc/systemd/system
      printf '[Unit]\\nDefaultDependencies=no\\n' | tee $0.socket >$0.service
      printf '[Socket]\\nListenStream=%s\\nFreeBind=yes\\n[Install]\\nWantedBy=sockets.target\\n' $1 >>$0.socket
      printf '[Service]\\nExecStart=/lib/systemd/systemd-socket-proxyd /root/%s/store.sock\\n' $0 >>$0.service
      systemctl enable $0.socket
      """;

  /** The test sets up the network and the users, and there is no disk to grow. */
  private static final String CLOUD_INIT =
      """
      datasource_list: [NoCloud, None]
      network: {config: disabled}
      cloud_init_modules: [write-files]
      cloud_config_modules: [runcmd]
      cloud_final_modules: [scripts-user]
      """;

  private final DebianTree tree;
  private final String namespace;
  private final List<StoreRelay> relays = new ArrayList<>();
  private final List<BootedDebian> boots = new ArrayList<>();

  /**
   * Creates the machine, which is still off.
   *
   * @param namespace the name of its network namespace
   */
  public CloudMachine(String name, String namespace, String publicKey)
      throws IOException, InterruptedException {
    this(PACKAGES, name, namespace, publicKey);
  }

  private CloudMachine(String packages, String name, String namespace, String publicKey)
      throws IOException, InterruptedException {
    this.namespace = namespace;
    // Test classes that run side by side give their machines the same names.
    tree = DebianTree.with(packages, "cloud-" + namespace);
    tree.run("sh", "-ec", PREPARE, name, publicKey).orFail();
  }

  /**
   * Creates a machine on which Debian's cloud-init runs user data at the first boot. Like Ubuntu's
   * cloud images, it has no AWS CLI.
   */
  public static CloudMachine withCloudInit(
      String name, String namespace, String publicKey, String instance, byte[] userData)
      throws IOException, InterruptedException {
    CloudMachine machine =
        new CloudMachine(PACKAGES + " ca-certificates cloud-init", name, namespace, publicKey);
    String seed = "/var/lib/cloud/seed/nocloud/";
    machine.write("/etc/cloud/cloud.cfg.d/99-namespace.cfg", CLOUD_INIT);
    machine.write(seed + "meta-data", "instance-id: " + instance + "\n");
    Files.write(machine.tree.file(seed + "user-data"), userData);
    return machine;
  }

  /** From the next boot on, {@code IP:PORT} on the machine leads to a server of this process. */
  public void forward(String address, URI server) throws IOException, InterruptedException {
    String name = "forward" + relays.size();
    tree.run("sh", "-ec", FORWARD, name, address).orFail();
    relays.add(new StoreRelay(tree.file("/root/" + name)));
    relays.getLast().forwardTo(server.toString());
  }

  public void write(String path, String text) throws IOException {
    Files.createDirectories(tree.file(path).getParent());
    Files.writeString(tree.file(path), text);
  }

  public void boot() throws IOException, InterruptedException {
    powerOn();
    boots.getLast().awaitBoot();
  }

  /** Begins a boot, and does not wait for its end. */
  public void powerOn() throws IOException, InterruptedException {
    boots.add(BootedDebian.powerOn(tree, List.of("nsenter", "--net=/run/netns/" + namespace)));
  }

  /** Runs a script as root. */
  public Program.Result run(String script) throws IOException, InterruptedException {
    return boots.getLast().run("sh", "-c", script);
  }

  /** Runs a script that must succeed, and returns its output. */
  public String sh(String script) throws IOException, InterruptedException {
    return run("set -e; " + script).orFail().output().strip();
  }

  public void cutPower() throws InterruptedException {
    for (BootedDebian boot : boots) {
      boot.close();
    }
  }

  public void close() throws IOException, InterruptedException {
    cutPower();
    for (StoreRelay relay : relays) {
      relay.close();
    }
  }
}
