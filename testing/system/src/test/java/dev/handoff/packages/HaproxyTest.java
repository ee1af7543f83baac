package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaged beacon with Debian's HAProxy, and the times that {@code init} writes for it. */
class HaproxyTest extends SingleNodeCase {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final String STATS = "stats socket /run/haproxy/admin.sock";

  private static final Service HAPROXY =
      new Service(
          "haproxy",
          new ServiceType.Systemd("haproxy"),
          List.of(
              new Monitor(
                  new Monitor.Check.Haproxy(null),
                  SECOND,
                  SECOND,
                  Monitor.OnFail.RESTART,
                  null,
                  new Monitor.Retry(3, SECOND))),
          Duration.ofSeconds(20),
          Duration.ofSeconds(2),
          Service.Runs.EVERYWHERE,
          null,
          List.of());

  /** Its only frontend speaks TLS, and its only backend is dead. */
  private static final String CONFIGURATION =
      """
      global
        maxconn 2
        SOCKET
      defaults
        mode http
        timeout connect 1s
        timeout client 1m
        timeout server 1m
      listen web
        bind :443 ssl crt /root/web.pem
        server dead 127.0.0.1:1 check
      """;

  @BeforeAll
  void boots() throws Exception {
    install("haproxy openssl");
    node.sh(
        "openssl req -x509 -newkey ed25519 -nodes -subj /CN=web -keyout /root/web.pem.key -out /root/web.pem");
  }

  @Test
  void deadBackendsTlsAndAFullMaxconnAreNoFailure() throws Exception {
    serveWith(STATS);

    node.sh("bash -ec 'exec 3<>/dev/tcp/127.0.0.1/443 4<>/dev/tcp/127.0.0.1/443; sleep 4.5'");

    assertHasNeverFailed();
  }

  @Test
  void reloadsRestartsAndAReinstallationAreNoFailure() throws Exception {
    serveWith(STATS);

    node.sh("for i in 1 2 3; do systemctl reload haproxy; systemctl restart haproxy; done");
    node.sh("DEBIAN_FRONTEND=noninteractive apt-get install -y --reinstall haproxy");

    assertHasNeverFailed();
  }

  /** The master is frozen too. A stop wakes it, and it then waits for its worker. */
  @ParameterizedTest
  @ValueSource(strings = {STATS, "# Only the master has a socket."})
  void aFrozenProxyFailsAndIsReplaced(String socket) throws Exception {
    serveWith(socket);
    String master = node.show("haproxy", "MainPID");

    node.sh("systemctl kill --signal=STOP haproxy");

    awaitDetail("no answer within its timeout of 1");
    await(Progress.ACTIVE);
    assertEquals(1, failures());
    assertNotEquals(master, node.show("haproxy", "MainPID"));
  }

  @Test
  void inAShutdownTheProxyRunsUntilItsAddressHasLeft() throws Exception {
    serve(new Address.ElasticIp("address", "eipalloc-1", null, Map.of()), HAPROXY);
    FutureTask<Void> shutdown =
        new FutureTask<>(() -> {
          node.goDownForReboot();
          return null;
        });

    Thread.ofPlatform().start(shutdown);
    try {
      cloud.await("the request for a handover", beat -> beat.beacon().shuttingDown());
      assertHasNeverFailed();
      assertTrue(node.isPopulated("haproxy.service"));
      assertFalse(hasLeft());
    } finally {
      order(Role.BACKUP);
      shutdown.get();
      node.boot();
    }
    assertTrue(hasLeft());
  }

  private void serveWith(String socket) throws Exception {
    node.write("/etc/haproxy/haproxy.cfg", CONFIGURATION.replace("SOCKET", socket));
    node.sh("systemctl restart haproxy");
    serve(HAPROXY);
  }

  /** Waits for two further beats, which leaves time for a check after the disturbance. */
  private void assertHasNeverFailed() throws InterruptedException {
    await(Progress.ACTIVE);
    assertEquals(
        List.of(ResourceReport.basic("haproxy", ResourceReport.State.RUNNING, 0, null)),
        await(Progress.ACTIVE).resources());
  }
}
