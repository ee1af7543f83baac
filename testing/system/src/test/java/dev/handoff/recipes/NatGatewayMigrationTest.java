package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Follows the NAT recipe's migration from a managed NAT gateway, which is a fake, and its way back.
 * Each test continues from the one before.
 *
 * <p>The client only opens connections, because the page says that open ones break.
 */
@OnDemand
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({
  Tool.ROOT,
  Tool.DEBOOTSTRAP,
  Tool.IPROUTE2,
  Tool.NFTABLES,
  Tool.MOTO,
  Tool.SOCAT,
  Tool.AWS_CLI
})
final class NatGatewayMigrationTest {
  private static final Path RECIPE = Path.of("../../infra/examples/nat");
  private static final String IP_OF_NODES = AwsAccount.ELASTIC_IP;
  private static final String IP_OF_GATEWAY = AwsAccount.SECOND_ELASTIC_IP;
  private static final int PORT = 443;

  /** The source address of the last connection that the server on the internet has accepted. */
  private final AtomicReference<String> lastSource = new AtomicReference<>("");

  private TestBed bed;

  @BeforeAll
  void prepareTheNodesAndTheSpec() throws Exception {
    bed =
        TestBed.boot(
            List.of(Host.NODE_A, Host.NODE_B), "nftables conntrack conntrackd haproxy socat");
    bed.addNatGateway();
    ServerSocket server = bed.own(bed.vpc().of(Host.INTERNET).open(() -> new ServerSocket(PORT)));
    Thread.ofPlatform().daemon().start(() -> recordSources(server));
    bed.deploy(Build.OWN);
    bed.enroll("nat", Files.readString(RECIPE.resolve("allow.yaml")));
    for (VirtualMachine node : bed.nodes()) {
      bed.vpc().turnOffSourceCheck(node.host());
      node.sh(Files.readString(RECIPE.resolve("setup.sh")));
    }
    String spec =
        Files.readString(RECIPE.resolve("cluster.yaml"))
            .replaceFirst(" +default: .*", Excerpt.NAT_MIGRATION_ROUTE.lines().getLast());
    Files.writeString(bed.folder().resolve("cluster.yaml"), bed.account().withIds(spec));
  }

  @AfterAll
  void closeTheBed() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  @Order(1)
  void theMigrationLosesNoNewConnectionEvenIfTheElasticIpIsSlow() throws Exception {
    bed.api().setElasticIpLag(Duration.ofSeconds(3));
    Requests client = startClient();
    try (client) {
      awaitConnectionFrom(IP_OF_GATEWAY);

      runCommands(Excerpt.NAT_MIGRATION);

      awaitConnectionFrom(IP_OF_NODES);
    } finally {
      bed.api().setElasticIpLag(Duration.ZERO);
    }
    assertEquals(0, client.failed());
  }

  @Test
  @Order(2)
  void theBackupServesWithin45SecondsOfAPowerCut() throws Exception {
    VirtualMachine owner = bed.node(bed.vpc().holderOf(IP_OF_NODES).orElseThrow());
    StoredCluster cluster = bed.stored("nat");
    Requests client = startClient();
    try (client) {
      awaitConnectionFrom(IP_OF_NODES);

      owner.cutPower();

      bed.await("the failover", () -> cluster.servesOn("gateway", bed.peerOf(owner)));
      awaitConnectionFrom(IP_OF_NODES);
    }
    System.out.println("downtime after the power cut: " + client.gap());
    assertTrue(client.gap().compareTo(Duration.ofSeconds(45)) <= 0, client.gap()::toString);
  }

  @Test
  @Order(3)
  void theWayBackLosesNoNewConnection() throws Exception {
    Requests client = startClient();
    try (client) {
      awaitConnectionFrom(IP_OF_NODES);

      runCommands(Excerpt.NAT_WAY_BACK);

      awaitConnectionFrom(IP_OF_GATEWAY);
    }
    assertEquals(0, client.failed());
  }

  /** Runs the schedule after each command, because a person may pause between the steps. */
  private void runCommands(Excerpt commands) throws Exception {
    String prefix =
        "PATH=%s:$PATH AWS_DEFAULT_REGION=%s "
            .formatted(Tool.AWS_CLI.path().getParent(), DynamoDbLocalServer.REGION);
    for (String command : commands.lines()) {
      String output = bed.shell(prefix + bed.account().withIds(command)).orFail().output();
      System.out.println("$ " + command + "\n" + output);
      bed.lambda().runSchedule();
      bed.await("the packets", () -> !bed.api().isMoving());
    }
  }

  /** Returns a client that gives up before TCP's first retransmission, so each lost SYN counts. */
  private Requests startClient() {
    String server = "TCP:%s:%d,connect-timeout=0.9".formatted(Host.INTERNET.primary(), PORT);
    return new Requests(
        bed.vpc()
            .of(Host.CLIENTS)
            .command(Tool.SOCAT.path().toString(), "-u", "/dev/null", server));
  }

  private void awaitConnectionFrom(String source) throws Exception {
    lastSource.set("");
    bed.await("a connection from " + source, () -> source.equals(lastSource.get()));
  }

  private void recordSources(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket connection = server.accept()) {
        lastSource.set(connection.getInetAddress().getHostAddress());
      } catch (IOException e) {
        lastSource.set("");
      }
    }
  }
}
