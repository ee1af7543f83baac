package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Monitor;
import dev.handoff.testing.OnDemand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Kills Debian's MariaDB under write load, and compares its downtime under the beacon with that
 * under systemd alone. Both recover the same files. It takes minutes and 3 GB of disk.
 */
@OnDemand
class CrashRecoveryBenchmarkTest extends SingleNodeCase {
  private static final int ROUNDS = 3;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(3);

  /** With a large log there is no checkpoint, so a recovery must apply all of the load. */
  private static final String SETTINGS =
      """
      [mysqld]
      innodb_use_native_aio=0
      innodb_log_file_size=1G
      innodb_buffer_pool_size=1G
      """;

  /**
   * Writes until 700 MB of the log await a checkpoint. Then it freezes the server, and copies it.
   */
  private static final String LOAD =
      """
      mariadb -e 'CREATE OR REPLACE DATABASE shop; USE shop;
        CREATE TABLE stock (id INT PRIMARY KEY, n INT) SELECT seq id, 0 n FROM seq_1_to_50000'
      while mariadb -e 'UPDATE shop.stock SET n = n + 1'; do :; done &
      age() { mariadb -Ne "SHOW STATUS LIKE 'Innodb_checkpoint_age'" | cut -f 2; }
      while [ "$(age)" -lt 700000000 ]; do sleep 1; done
      systemctl kill --signal=STOP mariadb
      cp -a /var/lib/mysql /var/lib/crashed
      sync
      """;

  @BeforeAll
  void boots() throws Exception {
    install("mariadb-server");
    node.write("/etc/mysql/mariadb.conf.d/90-test.cnf", SETTINGS);
    node.write("/root/load", LOAD);
    node.sh("systemctl restart mariadb");
  }

  @Test
  void aRecoveryThatOutlastsTheTimeoutTakesAboutAsLongAsUnderSystemd() throws Exception {
    List<Double> ratios = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      beginAsLastNode("mariadb", START_TIMEOUT, Plans.monitor(new Monitor.Check.Own()));
      await(Progress.ACTIVE);
      node.sh("systemd-run --unit load sh /root/load");
      Awaitility.await()
          .atMost(Duration.ofMinutes(10))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> !node.isPopulated("load.service"));
      double withBeacon = measureSecondsToAnswer("systemctl kill --signal=KILL mariadb");
      assertTrue(failures() >= ResourceReport.FATAL, "the recovery did not outlast the timeout");

      removesTheBeaconsState();
      opensTheStore();
      node.sh("rm -r /var/lib/mysql; mv /var/lib/crashed /var/lib/mysql; sync");
      // This leaves out the five seconds that the unit's RestartSec= would add.
      double alone = measureSecondsToAnswer("systemctl start --no-block mariadb");
      System.out.printf("beacon %.1f s, systemd alone %.1f s%n", withBeacon, alone);
      ratios.add(withBeacon / alone);
    }

    Collections.sort(ratios);
    assertTrue(ratios.get(ROUNDS / 2) <= 1.3, ratios::toString);
  }

  private double measureSecondsToAnswer(String command) throws Exception {
    long beganNanos = System.nanoTime();
    node.sh(command);
    node.await(
        "an answer",
        () -> node.sh("mariadb -Ne 'SELECT COUNT(*) FROM shop.stock' || :").contains("50000"));
    return (System.nanoTime() - beganNanos) / 1e9;
  }
}
