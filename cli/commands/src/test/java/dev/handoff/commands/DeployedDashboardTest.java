package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.commands.installation.AwsAccess;
import dev.handoff.commands.installation.AwsDeployment;
import dev.handoff.commands.installation.AwsInstallation;
import dev.handoff.commands.installation.FakeNode;
import dev.handoff.commands.installation.InstallationClient;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.dashboard.DashboardServer;
import dev.handoff.ui.status.BeatSnapshot;
import java.io.BufferedReader;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests the dashboard and report of an installation, read from its tables with user credentials.
 */
@SuppressWarnings("NullAway.Init") // set before each test
final class DeployedDashboardTest {

  private static final ClusterSpec WEB = Samples.spec("web", 2);

  @TempDir private Path home = Path.of("");
  private TestInstallation world;

  @BeforeEach
  void start() {
    world = new TestInstallation(home);
    world.addCluster(WEB);
  }

  @AfterEach
  void stop() {
    world.close();
  }

  @Test
  void printsUrlThatServesTheState() throws Exception {
    world.node(WEB, "n1").beat(false);
    CommandLine line = Handoff.commandLine(world.environment);
    try (PipedReader printed = new PipedReader();
        BufferedReader lines = new BufferedReader(printed)) {
      line.setOut(new PrintWriter(new PipedWriter(printed), true));
      Thread command =
          Thread.ofPlatform()
              .start(() ->
                  line.execute("dashboard", "--port", "0", "--deployment", world.file.toString()));
      URI page = URI.create(lines.readLine());

      JsonObject state = JsonParser.parseString(get(page, "state")).getAsJsonObject();

      assertEquals(
          "installation %s in %s, account %s"
              .formatted(world.tables, DynamoDbLocalServer.REGION, DynamoDbLocalServer.ACCOUNT),
          state.get("where").getAsString());
      assertEquals("web", state.getAsJsonObject("view").get("cluster").getAsString());
      assertTrue(get(page, "explain/front").contains("\"group\":\"front\""));
      assertFalse(state.toString().contains(TestInstallation.SECRET));
      assertTrue(world.front.invoked().isEmpty(), "looking invoked the function");
      command.interrupt();
      command.join();
    }
  }

  @Test
  void severalClustersBeginWithAListThatLeadsToEach() throws Exception {
    ClusterSpec api = Samples.spec("api", 2);
    world.addCluster(api.withNodesAndGroups(api.nodes(), List.of()));
    ClusterClient client =
        new InstallationClient(
            new AwsInstallation(
                AwsDeployment.parse(world.deployment()),
                AwsAccess.of(world.environment),
                new SystemTime()),
            null);
    try (DashboardServer server = DashboardServer.open(client, 0, new SystemTime())) {
      URI page = server.address();

      assertTrue(get(page, "").contains("list.js"));
      String list = get(page, "clusters");
      assertTrue(
          list.matches(".*\"web\",\"level\":\"moving\".*\"api\",\"level\":\"degraded\".*"), list);
      assertTrue(get(page, "cluster/api/").contains("page.js"));
      assertTrue(get(page, "cluster/api/state").contains("\"cluster\":\"api\""));
    }
  }

  @Test
  void snapshotReportsBeatsAndChangesWithoutCallingEc2() throws Exception {
    FakeNode node = world.node(WEB, "n1");
    world.environment.put("AWS_ENDPOINT_URL_EC2", "http://127.0.0.1:1");
    try (InstallationClient contact =
        new InstallationClient(
            new AwsInstallation(
                AwsDeployment.parse(world.deployment()),
                AwsAccess.of(world.environment),
                new SystemTime()),
            null)) {
      BeatSnapshot unreachable = contact.newestBeats();
      node.beat(false);
      BeatSnapshot first = contact.newestBeats();
      node.beat(false);
      BeatSnapshot second = contact.newestBeats();
      node.beat(true);
      BeatSnapshot leaving = contact.newestBeats();

      assertEquals(0, unreachable.nodes().getFirst().sequence());
      assertNotEquals(unreachable.revision(), first.revision());
      assertEquals(1, first.nodes().getFirst().sequence());
      assertEquals(2, second.nodes().getFirst().sequence());
      assertEquals(first.revision(), second.revision(), "one more heartbeat is nothing to read");
      assertNotEquals(second.revision(), leaving.revision());
      assertEquals(WEB.beat(), first.beat());
    }
  }

  @Test
  void writesNoReportWithoutAHandover() {
    assertEquals(ExitCode.FAILED, world.handoff("report", "front"));
    assertTrue(world.err().contains("the journal has no handover of front"), world.err());

    assertEquals(ExitCode.FAILED, world.handoff("report", "fornt"));
    assertTrue(world.err().contains("there is no group or resource 'fornt'"), world.err());
  }

  @Test
  void reportsPortInUse() throws Exception {
    try (java.net.ServerSocket taken =
        new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());

      assertEquals(ExitCode.UNREACHABLE, world.handoff("dashboard", "--port", port));

      assertTrue(world.err().contains("port " + port + " of 127.0.0.1"), world.err());
    }
  }

  private static String get(URI page, String path) throws Exception {
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(page.resolve(path)).build(), BodyHandlers.ofString())
        .body();
  }
}
