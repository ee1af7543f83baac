package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** From which interfaces a private IP may be taken: IAM checks the tag of the new one only. */
@SuppressWarnings("NullAway.Init") // set before each test, or it is skipped
@Requires(Tool.MOTO)
class PrivateIpHoldersTest {

  private AwsFaults front;
  private Ec2Fixture world;
  private Ec2Client ec2;
  private Addresses addresses;

  @BeforeEach
  void start() {
    URI behind = AwsServer.require();
    front = AwsFaults.before(behind);
    world = new Ec2Fixture(behind);
    ec2 = Ec2Fixture.clientOfFunction(front.endpoint(), Ec2Timeouts.DEFAULT);
    addresses = Ec2Addresses.of(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "none");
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
  void anAddressIsNotTakenFromAnUntaggedInterfaceOutsideOfTheCluster() {
    String holder = world.strangerWith(world.privateIp());

    String detail = assertInstanceOf(Moved.Refused.class, move()).detail();

    assertTrue(detail.contains("create-tags --resources " + holder), detail);
    assertEquals(List.of(), front.calls("AssignPrivateIpAddresses"));
  }

  @Test
  void anAddressIsTakenFromAnInterfaceWithTheInstallationsTag() {
    world.tag(world.strangerWith(world.privateIp()));

    assertEquals(new Moved.Accepted(world.privateIp()), move());
    assertEquals(1, front.calls("AssignPrivateIpAddresses").size());
  }

  @Test
  void aFailoverDoesNotWaitUntilTheHolderCanBeRead() {
    front.always("DescribeNetworkInterfaces", AwsFaults.Fault.FORBID);

    assertEquals(new Moved.Accepted(world.privateIp()), move());
  }

  private Moved move() {
    return addresses
        .move(
            world.spec,
            Samples.moves(List.of(world.privateIp()), Samples.node(world.spec, "n1")),
            () -> true)
        .getFirst();
  }
}
