package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Built;
import dev.handoff.testbed.DebianTree;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Runs the package for all architectures on Debian 13's Java for arm64. QEMU emulates the JVM's
 * process; the shell and the services around it are this machine's.
 */
@OnDemand
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.QEMU_ARM64})
class PortableOnArmTest {

  /**
   * Lets apt choose the dependencies of the package $1 for an empty arm64 system, and unpacks them
   * into /arm64. A script then takes the place of binfmt_misc, which is a setting of the machine.
   */
  private static final String INSTALL_ARM_JAVA =
      """
      echo "deb $0 trixie main" >/tmp/sources.list
      mkdir -p /tmp/lists/partial /tmp/debs/partial /arm64/usr/lib /usr/lib/jvm/arm/bin
      touch /tmp/status
      apt="apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures::=arm64
        -o Dir::State::status=/tmp/status -o Dir::State::lists=/tmp/lists -o Dir::Cache::archives=/tmp/debs
        -o Dir::Etc::sourcelist=/tmp/sources.list -o Dir::Etc::sourceparts=/nowhere"
      $apt update
      $apt install --download-only --no-install-recommends --yes "$1"
      for name in openjdk-25-jre-headless libc6 libstdc++6 libgcc-s1 zlib1g; do
        dpkg-deb --extract /tmp/debs/"$name"_*.deb /arm64
      done
      ln -s usr/lib /arm64/lib
      cp -a /arm64/etc/java-25-openjdk /etc
      jdk=/arm64/usr/lib/jvm/java-25-openjdk-arm64
      cp $jdk/release /usr/lib/jvm/arm
      printf '#!/bin/sh\\nexec /qemu -L /arm64 %s/bin/java "$@"\\n' $jdk >/usr/lib/jvm/arm/bin/java
      chmod +x /usr/lib/jvm/arm/bin/java /qemu
      """;

  @Test
  void theBeaconSendsBeatsAndStartsAService() throws Exception {
    DebianTree tree = DebianTree.clean("arm-tree");
    String deb = tree.copyPackage(Built.portable("deb"));
    // Without a Java the installation also skips the class archive, which takes QEMU a minute.
    tree.run("dpkg", "--install", "--force-depends", deb).orFail();
    Result withoutJava = tree.run("handoff-beacon", "--version");
    assertTrue(withoutJava.output().contains("there is no Java 25"), withoutJava.output());
    Files.copy(Tool.QEMU_ARM64.path().toRealPath(), tree.file("/qemu"));
    tree.run("sh", "-ec", INSTALL_ARM_JAVA, DebianTree.mirror(), deb).orFail();
    tree.installFakeSystemctl();
    LiveBeacon beacon = new LiveBeacon(tree);
    // Under QEMU, and without the class archive, the beacon takes half a minute to start.
    beacon.setPatience(Duration.ofMinutes(3));

    try {
      beacon.start();

      assertTrue(beacon.isAlive(beacon.service()), "no process");
      Path program = Files.readSymbolicLink(Path.of("/proc/" + beacon.pid() + "/exe"));
      assertEquals(tree.file("/qemu"), program);
    } finally {
      beacon.close();
    }
  }
}
