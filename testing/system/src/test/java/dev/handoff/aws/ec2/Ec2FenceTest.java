package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.port.Fence;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.port.FenceContract;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

@SuppressWarnings("NullAway.Init") // set before each test, or it is skipped
@Requires(Tool.MOTO)
class Ec2FenceTest extends FenceContract {

  private final Map<String, Duration> beatAges = new HashMap<>();
  private AwsFaults front;
  private Ec2Fixture world;
  private Ec2Client ec2;
  private Fence fence;

  @BeforeEach
  void start() {
    URI behind = AwsServer.require();
    front = AwsFaults.before(behind);
    world = new Ec2Fixture(behind);
    ec2 = Ec2Fixture.clientOfFunction(front.endpoint(), Ec2Timeouts.DEFAULT);
    fence =
        new Ec2Fence(
            new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()),
            instance -> Optional.ofNullable(beatAges.get(instance)));
  }

  @AfterEach
  void stop() {
    if (front != null) {
      ec2.close();
      world.close();
      front.close();
    }
  }

  @Override
  protected Fence fence() {
    return fence;
  }

  @Override
  protected NodeSpec running() {
    return world.running();
  }

  @Override
  protected NodeSpec unknown() {
    return NodeSpec.declared("gone", "i-00000000000000000", null, Map.of());
  }

  @Override
  protected boolean runs(NodeSpec node) {
    return world.stateOf(String.valueOf(node.instance())) == InstanceStateName.RUNNING;
  }

  @Test
  void skipsOsShutdown() {
    fence.powerOff(running(), () -> true);

    List<AwsFaults.Call> calls = front.calls("StopInstances");
    assertEquals(1, calls.size(), calls::toString);
    assertTrue(calls.getFirst().body().contains("SkipOsShutdown=true"), calls::toString);
  }

  @Test
  void anInstanceThatHangsInStoppingIsStoppedByForce() {
    NodeSpec node = running();
    front.next("StopInstances", AwsFaults.Fault.STOPPING);

    assertEquals(new Fenced.Off(), fence.powerOff(node, () -> true));

    String body = front.calls("StopInstances").getLast().body();
    assertTrue(body.contains("Force=true"), body);
    assertFalse(runs(node));
  }

  @Test
  void missingPermissionIsRefused() {
    front.always("StopInstances", AwsFaults.Fault.FORBID);

    String detail =
        assertInstanceOf(Fenced.Refused.class, fence.powerOff(running(), () -> true)).detail();
    assertTrue(detail.contains("not permitted"), detail);
  }

  @Test
  void aTerminatedMachineIsOff() {
    NodeSpec node = running();
    world.ec2.terminateInstances(r -> r.instanceIds(node.instance()));
    front.next("StopInstances", AwsFaults.Fault.WRONG_STATE);

    assertEquals(new Fenced.Off(), fence.powerOff(node, () -> true));
  }

  @Test
  void aSpotInstanceThatEc2HasReclaimedIsOff() {
    NodeSpec node = running();
    world.ec2.terminateInstances(r -> r.instanceIds(node.instance()));
    front.always("StopInstances", AwsFaults.Fault.UNSUPPORTED);

    assertEquals(new Fenced.Off(), fence.powerOff(node, () -> true));
  }

  @Test
  void aSpotInstanceThatRunsIsRefusedWithAdvice() {
    front.always("StopInstances", AwsFaults.Fault.UNSUPPORTED);

    String detail =
        assertInstanceOf(Fenced.Refused.class, fence.powerOff(running(), () -> true)).detail();
    assertTrue(detail.endsWith("terminate it"), detail);
  }

  @Test
  void aStoppedMachineIsOffEvenWithoutThePermission() {
    NodeSpec node = running();
    world.ec2.stopInstances(r -> r.instanceIds(node.instance()));
    front.always("StopInstances", AwsFaults.Fault.FORBID);

    assertEquals(new Fenced.Off(), fence.powerOff(node, () -> true));
  }

  @Test
  void aVanishedInstanceWhoseLastBeatIsOldIsOff() {
    beatAges.put(String.valueOf(unknown().instance()), Ec2Fence.ASSUME_TERMINATED_AFTER);

    assertEquals(new Fenced.Off(), fence.powerOff(unknown(), () -> true));
  }

  @Test
  void anUnlistedInstanceThatBeatRecentlyIsNotOff() {
    beatAges.put(
        String.valueOf(unknown().instance()), Ec2Fence.ASSUME_TERMINATED_AFTER.minusSeconds(1));

    assertInstanceOf(Fenced.Refused.class, fence.powerOff(unknown(), () -> true));
  }

  @Test
  void anUnreadableStateIsNotTakenForAVanishedInstance() {
    NodeSpec node = running();
    beatAges.put(String.valueOf(node.instance()), Duration.ofDays(1));
    front.always("StopInstances", AwsFaults.Fault.WRONG_STATE);
    front.always("DescribeInstances", AwsFaults.Fault.FORBID);

    assertInstanceOf(Fenced.NotYet.class, fence.powerOff(node, () -> true));
  }

  /** Only a call that names its instances works while another zone is disrupted. */
  @Test
  void readsTheStateByIdAndNotByFilter() {
    NodeSpec node = running();

    fence.powerOff(node, () -> true);

    String body = front.calls("DescribeInstances").getFirst().body();
    assertTrue(body.contains("InstanceId.1=" + node.instance()), body);
  }

  @Test
  void aNodeWithoutInstanceIsRefused() {
    assertInstanceOf(
        Fenced.Refused.class,
        fence.powerOff(NodeSpec.declared("n", null, null, Map.of()), () -> true));
  }
}
