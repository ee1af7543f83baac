package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.FaultyFront;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** From which interfaces a private IP may be taken: IAM checks the tag of the new one only. */
@SuppressWarnings("NullAway.Init") // set before each test, or it is skipped
@Requires(Tool.MOTO)
class PrivateIpHoldersTest {

  private FaultyFront front;
  private Ec2Fixture world;
  private Ec2Query query;
  private Ec2Addresses addresses;

  @BeforeEach
  void start() {
    URI behind = AwsServer.require();
    front = FaultyFront.before(behind);
    world = new Ec2Fixture(behind);
    query =
        new Ec2Query(
            Ec2Fixture.settings(front.endpoint()),
            DynamoDbLocalServer.CREDENTIALS,
            Ec2Timeouts.DEFAULT.attempt());
    addresses = new Ec2Addresses(query, Ec2Timeouts.DEFAULT, new SystemTime());
  }

  @AfterEach
  void stop() {
    if (front != null) {
      query.close();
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
    front.always("DescribeNetworkInterfaces", FaultyFront.Fault.FORBID);

    assertEquals(new Moved.Accepted(world.privateIp()), move());
  }

  private Moved move() {
    return addresses
        .move(world.spec, List.of(world.privateIp()), Samples.node(world.spec, "n1"), () -> true)
        .getFirst();
  }
}
