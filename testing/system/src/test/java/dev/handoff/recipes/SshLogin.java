package dev.handoff.recipes;

import dev.handoff.testbed.Namespace;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;

/** Lets an operator log in to the nodes of a test bed, as a user whose sudo needs no password. */
public final class SshLogin {

  /** What the nodes need for SSH and Ansible. Tests with the same list share their disk image. */
  public static final String PACKAGES = " openssh-server sudo python3-apt nftables";

  private static final String USER =
      """
      useradd --create-home --password '*' admin
      install -D /root/key.pub /home/admin/.ssh/authorized_keys
      echo 'admin ALL=NOPASSWD: ALL' >/etc/sudoers.d/admin
      echo 'UsePAM no' >/etc/ssh/sshd_config.d/namespace.conf
      systemctl restart ssh
      """;

  private static final String SETTINGS =
      """
      User admin
      IdentityFile key
      StrictHostKeyChecking no
      UserKnownHostsFile /dev/null
      LogLevel ERROR
      ServerAliveInterval 15
      """;

  private SshLogin() {}

  /**
   * Creates the user, and a program {@code ssh} in the bed's folder that knows the nodes by name.
   */
  public static void allow(TestBed bed) throws IOException, InterruptedException {
    bed.shell("ssh-keygen -q -t ed25519 -N '' -f key").orFail();
    StringBuilder settings = new StringBuilder(SETTINGS);
    for (VirtualMachine node : bed.nodes()) {
      node.write("/root/key.pub", Files.readString(bed.folder().resolve("key.pub")));
      node.sh(USER);
      settings.append("Host %s\nHostName %s\n".formatted(node.name(), node.host().primary()));
    }
    Files.writeString(bed.folder().resolve("ssh_config"), settings);
    writeClient(bed, "ssh", bed.vpc().router());
  }

  /** Writes a program into the bed's folder that runs ssh in a part of the network. */
  static void writeClient(TestBed bed, String name, Namespace from) throws IOException {
    String ssh = String.join(" ", from.command(Tool.SSH.path().toString()));
    Files.writeString(
        bed.folder().resolve(name), "#!/bin/sh\nexec " + ssh + " -F ssh_config \"$@\"\n");
    bed.shell("chmod +x " + name).orFail();
  }
}
