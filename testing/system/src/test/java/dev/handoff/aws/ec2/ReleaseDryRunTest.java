package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** The dry run of the call that only {@code destroy --addresses release} needs. */
@SuppressWarnings("NullAway.Init") // set before each test, or it is skipped
@Requires(Tool.MOTO)
class ReleaseDryRunTest {

  private AwsFaults front;
  private Ec2Fixture world;
  private Ec2Client ec2;

  @BeforeEach
  void start() {
    URI behind = AwsServer.require();
    front = AwsFaults.before(behind);
    world = new Ec2Fixture(behind);
    ec2 = Ec2Fixture.clientOfFunction(front.endpoint(), Ec2Timeouts.DEFAULT);
  }

  @AfterEach
  void stop() {
    if (front != null) {
      ec2.close();
      world.close();
      front.close();
    }
  }

  @Test
  void dryRunDoesNotReleaseAddress() {
    atNode();

    assertEquals(List.of(Decision.PERMITTED), results());

    String body = front.calls("DisassociateAddress").getFirst().body();
    assertTrue(body.contains("DryRun=true"), body);
    assertTrue(body.contains("AssociationId=eipassoc-"), body);
    assertEquals(world.spec.nodes().getFirst().networkInterface(), world.interfaceOfElasticIp());
  }

  @Test
  void refusalIsMarkedAsReleaseOnly() {
    atNode();
    front.always("DisassociateAddress", AwsFaults.Fault.FORBID);

    assertEquals(List.of(Decision.RELEASE_REFUSED), results());
  }

  @Test
  void anAddressOutsideOfTheClusterIsNotTried() {
    world.pointElsewhere(world.eip());

    assertEquals(List.of(), results());
    assertEquals(List.of(), front.calls("DisassociateAddress"));
  }

  private void atNode() {
    Ec2Addresses.of(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "none")
        .move(
            world.spec,
            Samples.moves(List.of(world.eip()), Samples.node(world.spec, "n1")),
            () -> true);
  }

  private List<Decision> results() {
    ClusterSpec spec = Samples.spec("web", world.spec.nodes(), List.of(world.eip()));
    return new DryRuns(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "prod")
        .checkPermissions(spec).stream()
            .filter(permission -> permission.call().equals("DisassociateAddress"))
            .map(Permission::decision)
            .toList();
  }
}
