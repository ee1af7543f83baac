package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.ec2.Ec2Fixture;
import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.commands.browser.Browser;
import dev.handoff.commands.installation.AwsAccess;
import dev.handoff.commands.installation.AwsDeployment;
import dev.handoff.commands.installation.AwsInstallation;
import dev.handoff.commands.installation.FakeNode;
import dev.handoff.commands.installation.InstallationClient;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import dev.handoff.testing.aws.AwsFaults.Fault;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.dashboard.DashboardServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the dashboard in a real browser while the store of an installation fails. The function is
 * the deployable zip, EC2 is moto, and the store is DynamoDB Local behind a proxy.
 */
@Requires({Tool.MOTO, Tool.CHROMIUM, Tool.CHROMEDRIVER})
@HostNetwork
final class DashboardOnAwsIT {
  private static final String TABLES = "dashboard";
  private static final String HEALTHY = "document.title === '✓ web · handoff'";
  private static final String NOT_LIVE = "document.title === 'Not live · web · handoff'";

  @Test
  void thePageIsNotLiveWhileTheStoreFails(@TempDir Path home) throws Exception {
    URI moto = AwsServer.require();
    try (Browser browser = new Browser();
        Ec2Fixture cloud = Ec2Fixture.withInstances(moto);
        LocalFunction function = LocalFunction.start(moto, TABLES);
        TestInstallation world = new TestInstallation(home, TABLES);
        AwsFaults store = AwsFaults.before(DynamoDbLocalServer.shared().endpoint())) {
      world.environment.put("AWS_ENDPOINT_URL_EC2", moto.toString());
      world.front.function(call -> call.returns(function.invoke(call.event()).body()));
      assertEquals(ExitCode.DONE, world.handoff("apply", writeSpec(home, cloud)), world::err);
      startNodes(function, cloud);
      world.environment.put("AWS_ENDPOINT_URL_DYNAMODB", store.endpoint().toString());

      try (DashboardServer server = serve(world)) {
        browser.open(server.address(), 1280, 900);
        browser.await(HEALTHY);
        assertEquals("front is served by n1.", browser.text("#title"));

        store.always("GetItem", Fault.FORBID_JSON);
        browser.await(NOT_LIVE);
        browser.await("document.querySelector('#stale').innerText.includes('AccessDenied')");
        assertTrue(browser.text("#headline").contains("Last known state"));
        browser.screenshot(Path.of("target", "dashboard", "store-refuses.png"));

        store.heal();
        browser.await(HEALTHY + " && document.querySelector('#stale').hidden");

        store.always("GetItem", Fault.HANG);
        browser.await(NOT_LIVE);

        browser.open(server.address(), 1280, 900);
        browser.await("!document.querySelector('#stale').hidden");
        assertTrue(browser.evaluate("document.title").startsWith("Not live"), "after a reload");
      }
    }
  }

  private static DashboardServer serve(TestInstallation world) throws Exception {
    var installation =
        new AwsInstallation(
            AwsDeployment.parse(world.deployment()),
            AwsAccess.of(world.environment),
            new SystemTime());
    return DashboardServer.open(new InstallationClient(installation, "web"), 0, new SystemTime());
  }

  /** Writes a spec with a long heartbeat timeout, because the nodes beat only for their orders. */
  private static String writeSpec(Path home, Ec2Fixture cloud) throws IOException {
    StringBuilder text =
        new StringBuilder("cluster: web\nheartbeat: {interval: 2s, timeout: 2m}\nnodes:\n");
    for (NodeSpec node : cloud.spec.nodes()) {
      text.append(
          "  %s: {instance: %s, interface: %s}\n"
              .formatted(node.name(), node.instance(), node.networkInterface()));
    }
    text.append(
        "groups: {front: {resources: {eip: {type: elastic-ip, allocation: %s}}}}\n"
            .formatted(cloud.allocation));
    return Files.writeString(home.resolve("cluster.yaml"), text).toString();
  }

  /** Delivers the nodes' urgent heartbeats to the function until there are no more. */
  private static void startNodes(LocalFunction function, Ec2Fixture cloud) throws Exception {
    List<FakeNode> nodes =
        List.of(function.node(cloud.spec, "n1"), function.node(cloud.spec, "n2"));
    nodes.forEach(node -> node.beat(false));
    for (int quiet = 0, turn = 0; quiet < 3 && turn < 30; turn++) {
      Optional<String> event = function.pump().poll();
      event.ifPresent(function::invoke);
      nodes.forEach(FakeNode::obey);
      quiet = event.isPresent() ? 0 : quiet + 1;
    }
  }
}
