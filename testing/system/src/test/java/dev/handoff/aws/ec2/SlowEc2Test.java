package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Move;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** EC2 carries out and answers every call, but later than the usual timeout. */
@SuppressWarnings("NullAway.Init") // set before each test
@Requires(Tool.MOTO)
class SlowEc2Test {

  private AwsFaults front;
  private Ec2Fixture world;
  private Ec2Client quick;
  private Ec2Client patient;
  private Addresses addresses;

  @BeforeEach
  void start() {
    URI behind = AwsServer.require();
    front = AwsFaults.before(behind);
    world = new Ec2Fixture(behind);
    var clients =
        new AwsClients(Ec2Fixture.settings(front.endpoint()), DynamoDbLocalServer.CREDENTIALS);
    quick = clients.ec2(Ec2Timeouts.DEFAULT.attemptTimeout());
    patient = clients.ec2(AttemptTimeout.LONGEST);
    var calls = new Ec2Calls(quick, patient, Ec2Timeouts.DEFAULT, new SystemTime());
    addresses = Ec2Addresses.of(calls, "none");
    world.pointElsewhere(world.eip());
  }

  @AfterEach
  void stop() {
    quick.close();
    patient.close();
    world.close();
    front.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8})
  void aMoveThatTimesOutIsLookedUpInsteadOfRepeated(int seconds) {
    front.delayAll(Duration.ofSeconds(seconds));

    List<Moved> moved =
        addresses.move(
            world.spec,
            List.of(new Move(world.eip(), Samples.node(world.spec, "n1"), true)),
            () -> true);

    assertEquals(List.of(new Moved.Accepted(world.eip())), moved);
    assertEquals(1, front.calls("AssociateAddress").size());
  }

  @Test
  void onlyTheFirstReadMeetsTheShortTimeout() {
    front.delayAll(Duration.ofSeconds(4));
    List<Address> eip = List.of(world.eip());

    assertInstanceOf(
        Place.Elsewhere.class, addresses.locateForDriftCheck(world.spec, eip).getFirst().place());
    assertInstanceOf(Place.Elsewhere.class, addresses.locate(world.spec, eip).getFirst().place());
    assertEquals(3, front.calls("DescribeAddresses").size());
  }
}
