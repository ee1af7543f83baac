package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Asks systemd for the boot of a machine on which every unit of the beacon's package is enabled.
 */
@Requires({Tool.SYSTEMD, Tool.NFTABLES, Tool.CONNTRACKD})
final class UnitOrderTest {
  private static final Path PACKAGE =
      Path.of("../../infra/release/src/main/beacon/package").toAbsolutePath();

  /** Arguments: the package's sources, and an edit of Debian's nftables.service. */
  private static final String BOOT =
      """
      find "$0" -name '*.service' -exec cp {} . ';' -o -name '*.target' -exec cp {} . ';'
      for file in $(find "$0" -name '*-unit.conf'); do
        install -D -m 644 $file $(basename $file -unit.conf).service.d/handoff.conf
      done
      sed "$1" /lib/systemd/system/nftables.service >nftables.service
      sed -i -E 's,^(Exec[A-Za-z]*=).+,\\1/bin/true,' *.service */*.conf
      units=$(echo *.service *.target conntrackd.service | sed 's/@/@relay/')
      printf '[Unit]\\nWants=multi-user.target %s\\n' "$units" >boot.target
      SYSTEMD_UNIT_PATH=$PWD: systemd-analyze verify --man=no boot.target
      """;

  /**
   * Debian's firewall starts early in the boot. That of Red Hat's family is an ordinary service.
   */
  @ParameterizedTest
  @ValueSource(strings = {"", "/^DefaultDependencies=/d"})
  void thereIsNoOrderingCycle(String firewall, @TempDir Path folder) {
    String output =
        Program.of("sh", "-ec", BOOT, PACKAGE.toString(), firewall).run(folder).orFail().output();

    assertFalse(output.contains("ordering cycle"), output);
  }
}
