package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** The dry run before a switchover. */
@SuppressWarnings("NullAway.Init") // set before each test, or it is skipped
@Requires(Tool.MOTO)
class MoveDryRunTest {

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

  @ParameterizedTest
  @ValueSource(strings = {"AssociateAddress", "ReplaceRoute"})
  void aMissingPermissionIsFoundWithoutAChange(String call) {
    Addresses cloud =
        Ec2Addresses.of(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "none");
    List<Address> all = world.spec.addresses().toList();
    cloud.move(world.spec, all, Samples.node(world.spec, "n1"), () -> true);
    front.heal();
    front.always(call, AwsFaults.Fault.FORBID);

    List<Moved> results = cloud.dryRun(world.spec, all, Samples.node(world.spec, "n2"));

    assertTrue(results.stream().anyMatch(Moved.Refused.class::isInstance), results::toString);
    assertTrue(front.calls(call).stream().allMatch(sent -> sent.body().contains("DryRun=true")));
  }
}
