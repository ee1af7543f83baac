package dev.handoff.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.ec2.Ec2Fixture;
import dev.handoff.aws.sns.SubscribedQueue;
import dev.handoff.commands.LabRun;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.ec2.model.Route;

/**
 * Runs the AWS example scenario on moto. Then verifies the address location with an independent
 * client.
 */
@Requires(Tool.MOTO)
final class LabOnAwsTest {

  private static final String CLASS_PATH_FILE = "handoff.dynamodb-local";

  @TempDir private Path directory = Path.of("");
  private URI server = URI.create("http://127.0.0.1:1");

  @BeforeEach
  void findServer() throws IOException {
    server = MotoServer.shared().endpoint();
    Path classPath = directory.resolve("class-path");
    Files.writeString(classPath, System.getProperty("java.class.path"));
    System.setProperty(CLASS_PATH_FILE, classPath.toString());
  }

  @AfterEach
  void forget() {
    System.clearProperty(CLASS_PATH_FILE);
  }

  @Test
  void anElasticIpMoves() throws IOException {
    try (Ec2Fixture world = new Ec2Fixture(server)) {
      advance(world, "{type: elastic-ip, allocation: %s}".formatted(world.allocation));

      assertEquals(second(world).networkInterface(), world.interfaceOfElasticIp());
    }
  }

  @Test
  void aRouteMovesInTwoTables() throws IOException {
    try (Ec2Fixture world = new Ec2Fixture(server)) {
      advance(
          world, "{type: route, destination: 192.168.1.1/32, tables: %s}".formatted(world.tables));

      for (String table : world.tables) {
        Route route =
            world
                .ec2
                .describeRouteTables(r -> r.routeTableIds(table))
                .routeTables()
                .getFirst()
                .routes()
                .stream()
                .filter(each -> "192.168.1.1/32".equals(each.destinationCidrBlock()))
                .findFirst()
                .orElseThrow();
        assertEquals(second(world).networkInterface(), route.networkInterfaceId());
      }
    }
  }

  @Test
  void aPrivateIpMoves() throws IOException {
    try (Ec2Fixture world = new Ec2Fixture(server)) {
      String address = world.privateIp().address();
      advance(world, "{type: private-ip, address: %s}".formatted(address));

      var addresses =
          world
              .ec2
              .describeNetworkInterfaces(
                  r -> r.networkInterfaceIds(second(world).networkInterface()))
              .networkInterfaces()
              .getFirst()
              .privateIpAddresses();
      assertTrue(
          addresses.stream().anyMatch(each -> each.privateIpAddress().equals(address)),
          addresses::toString);
    }
  }

  private void advance(Ec2Fixture world, String address) throws IOException {
    try (SubscribedQueue queue = new SubscribedQueue(server)) {
      NodeSpec first = world.spec.nodes().getFirst();
      String spec =
          """
          cluster: on-aws
          heartbeat: {interval: 500ms, timeout: 2s}
          nodes:
            node-a: {instance: %s, interface: %s}
            node-b: {instance: %s, interface: %s}
          groups:
            web:
              migration-threshold: 2
              resource-stickiness: 200
              resources:
                address: %s
                httpd:
                  type: process
                  command: [handoff-demo-server]
                  port: 8080
                  stop-timeout: 2s
                  monitor: {http: "http://127.0.0.1:8080/", interval: 500ms, timeout: 400ms}
          alerts: {topic: "%s"}
          """
              .formatted(
                  first.instance(),
                  first.networkInterface(),
                  second(world).instance(),
                  second(world).networkInterface(),
                  address,
                  queue.topic());
      Files.writeString(directory.resolve("cluster.yaml"), spec);
      Path scenario = directory.resolve("scenario.yaml");
      Files.copy(Path.of("../../infra/examples/aws-elastic-ip/scenario.yaml"), scenario);

      LabRun run =
          new LabRun(
              Tools.commandLine(System.getenv()),
              directory,
              "lab",
              "--scenario",
              scenario.toString(),
              "--cloud",
              "aws",
              "--endpoint",
              server.toString());

      run.assertExitCode(ExitCode.DONE);
      LabRun.assertNoProcessIsLeft();
      List<String> subjects = queue.take().stream().map(each -> each.message()).toList();
      assertTrue(
          subjects.stream().anyMatch(message -> message.contains("node-b")), subjects::toString);
    }
  }

  private static NodeSpec second(Ec2Fixture world) {
    return world.spec.nodes().getLast();
  }
}
