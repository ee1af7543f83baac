package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.InstallationClient;
import dev.handoff.commands.installation.OciAccess;
import dev.handoff.commands.installation.OciDeployment;
import dev.handoff.commands.installation.OciInstallation;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.local.LocalInstallation;
import dev.handoff.testing.Slow;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.Principal;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests acceptance failovers with the function's image and real beacons on the fake Oracle server.
 * It has no network, so the client always gets responses.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Slow
final class FailoverOnOracleIT {

  @TempDir private Path home = Path.of("");
  private LocalInstallation site;
  private OciInstallation installation;

  @BeforeEach
  void install() throws Exception {
    Path image = Path.of(System.getProperty("handoff.image"));
    site = new LocalInstallation("acceptance", List.of("node1", "node2"), image, home);
    Principal ann = site.oci.user("ann");
    Path config =
        Files.writeString(
            home.resolve("config"),
            "[DEFAULT]\ntenancy=%s\nuser=%s\nfingerprint=%s\nkey_file=%s\nregion=%s\n"
                .formatted(
                    Principal.TENANCY,
                    ann.ocid(),
                    ann.fingerprint(),
                    site.key(ann, "ann.pem"),
                    LocalOci.REGION));
    Map<String, String> environment =
        Map.of(
            "OCI_CLI_CONFIG_FILE", config.toString(),
            "HANDOFF_OCI_ENDPOINT", site.oci.endpoint().toString());
    installation =
        new OciInstallation(
            (OciDeployment) Deployment.parse(site.deployment()),
            OciAccess.loadCredentials(environment),
            environment,
            new SystemTime());
    site.apply(100);
    site.powerOn("node1");
    site.powerOn("node2");
  }

  @AfterEach
  void remove() {
    installation.close();
    site.close();
  }

  /** Nodes are processes, and one of them loses its power. */
  private final class ProcessTestbed implements Testbed {
    private final ClusterClient client = new InstallationClient(installation, "acceptance");

    @Override
    public String site() {
      return "the emulator";
    }

    @Override
    public ClusterSpec spec() {
      throw new UnsupportedOperationException("the installation has applied its spec");
    }

    @Override
    public Map<AcceptanceCheck, String> manualChecks() {
      return Map.of();
    }

    @Override
    public ClusterClient controller() {
      return client;
    }

    @Override
    public Map<String, Client> clients() {
      return Map.of("Cluster_VIP", new AbsentClient());
    }

    @Override
    public Instant cause(AcceptanceCheck failure, String node) {
      site.process(node).losePower();
      return Instant.now();
    }

    @Override
    public void repair(AcceptanceCheck failure, String node) throws ClusterClientException {
      try {
        site.process(node).boot();
      } catch (IOException e) {
        throw new ClusterClientException("no boot: " + e, false);
      }
    }

    @Override
    public Failover.AcceptedCalls acceptedCalls() {
      return (address, from, until) -> Optional.empty();
    }

    @Override
    public Optional<List<ReceivedAlert>> alerts() {
      return Optional.empty();
    }

    @Override
    public void checkCloud(Consumer<CheckResult> results) {}

    @Override
    public void close() {}
  }

  private record AbsentClient() implements Testbed.Client {
    @Override
    public void mark() {}

    @Override
    public boolean isServed() {
      return true;
    }

    @Override
    public Duration waited() {
      return Duration.ZERO;
    }

    @Override
    public Optional<Instant> resumed() {
      return Optional.empty();
    }

    @Override
    public String place() {
      return "nowhere";
    }
  }

  private Failover played(FailoverPlayer player, AcceptanceCheck check) {
    try {
      return player.run(check);
    } catch (ClusterClientException e) {
      throw new AssertionError(e.getMessage() + "\n" + site.logs(), e);
    }
  }

  @Test
  void aMoveAndALostNodeAreMeasured() throws Exception {
    FailoverPlayer player = new FailoverPlayer(new ProcessTestbed(), new SystemTime());

    Failover move = played(player, AcceptanceCheck.OPERATOR_MOVE);
    String owner = move.to();
    assertEquals(site.vnic(owner), site.vnicOfAddress());
    Failover lost = played(player, AcceptanceCheck.NODE_STOPPED);

    assertEquals(owner, lost.from());
    assertEquals(site.vnic(lost.to()), site.vnicOfAddress());
    Duration timeout = Duration.ofSeconds(5);
    assertTrue(lost.decided().compareTo(timeout.minusSeconds(1)) > 0, lost::toString);
    assertTrue(lost.arrivals().getFirst().seen().compareTo(lost.decided()) >= 0, lost::toString);
  }
}
