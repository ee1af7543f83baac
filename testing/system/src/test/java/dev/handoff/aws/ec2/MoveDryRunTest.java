package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.SourceCheck;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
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
    Addresses cloud = cloud();
    List<Address> all = world.spec.addresses().toList();
    cloud.move(world.spec, Samples.moves(all, Samples.node(world.spec, "n1")), () -> true);
    front.heal();
    front.always(call, AwsFaults.Fault.FORBID);

    List<Moved> results = cloud.dryRun(world.spec, all, Samples.node(world.spec, "n2"));

    assertTrue(results.stream().anyMatch(Moved.Refused.class::isInstance), results::toString);
    assertTrue(front.calls(call).stream().allMatch(sent -> sent.body().contains("DryRun=true")));
  }

  @Test
  void aRouteIsRefusedForANodeWhoseSourceCheckIsOn() {
    world.setSourceCheck(interfaceOf("n2"), true);

    var refused = assertInstanceOf(Moved.Refused.class, dryRunRoute(world.spec, "n2"));

    assertEquals(new SourceCheck("n2", interfaceOf("n2")).describe(), refused.detail());
  }

  @Test
  void aRouteMayLeaveAnOwnerWhoseSourceCheckIsOn() {
    world.setSourceCheck(interfaceOf("n1"), true);

    assertInstanceOf(Moved.Accepted.class, dryRunRoute(world.spec, "n2"));
  }

  @Test
  void theSourceCheckOfAPoolMemberOnlyDelaysTheSwitchover() {
    world.setSourceCheck(interfaceOf("n2"), true);
    PoolSpec pool = new PoolSpec("pool", "group");
    ClusterSpec spec =
        world.spec.withNodes(
            List.of(
                Samples.node(world.spec, "n1"), pool.createMember("i-2", interfaceOf("n2"), "a")));

    assertInstanceOf(Moved.Unknown.class, dryRunRoute(spec, "i-2"));
  }

  @ParameterizedTest
  @EnumSource(names = {"FORBID", "THROTTLE"})
  void anUnreadableInterfaceDoesNotPreventASwitchover(AwsFaults.Fault fault) {
    front.always("DescribeNetworkInterfaces", fault);

    assertInstanceOf(Moved.Accepted.class, dryRunRoute(world.spec, "n2"));
  }

  @Test
  void aRealMoveDoesNotAskForTheSourceCheck() {
    world.setSourceCheck(interfaceOf("n2"), true);

    assertInstanceOf(Moved.Accepted.class, moveRouteTo("n2"));
    assertEquals(List.of(), front.calls("DescribeNetworkInterfaces"));
  }

  private Addresses cloud() {
    return Ec2Addresses.of(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "none");
  }

  private Moved moveRouteTo(String node) {
    return cloud()
        .move(
            world.spec,
            Samples.moves(List.of(world.route()), Samples.node(world.spec, node)),
            () -> true)
        .getFirst();
  }

  /** Points the route to n1, and returns the dry run of its move to the target. */
  private Moved dryRunRoute(ClusterSpec spec, String target) {
    moveRouteTo("n1");
    return cloud().dryRun(spec, List.of(world.route()), Samples.node(spec, target)).getFirst();
  }

  private String interfaceOf(String node) {
    return Objects.requireNonNull(Samples.node(world.spec, node).networkInterface());
  }
}
