package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.change.SpecSteps;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Tag;

/** What the schedule asks EC2 about private IPs and routes. n1 owns them. */
@Requires(Tool.MOTO)
final class ScheduledDryRunsTest {

  private static final Tag TAG = Tag.builder().key("handoff").value("prod").build();

  private final Ec2Fixture world = new Ec2Fixture(AwsServer.require());
  private final AwsFaults front = AwsFaults.before(AwsServer.require());
  private final Ec2Client ec2 = Ec2Fixture.clientOfFunction(front.endpoint(), Ec2Timeouts.DEFAULT);
  private final DryRuns dryRuns =
      new DryRuns(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "prod");

  @AfterEach
  void stop() {
    ec2.close();
    front.close();
    world.close();
  }

  private ClusterRecord serving(Address address) {
    front.always("ReplaceRoute", AwsFaults.Fault.DRY_RUN);
    world.ec2.createTags(r -> r.resources(world.tables).tags(TAG));
    world.ec2.createTags(r -> r.resources(interfaceOf("n1"), interfaceOf("n2")).tags(TAG));
    ClusterSpec spec = Samples.spec("web", world.spec.nodes(), List.of(address));
    var settled =
        TestRecords.assignment(1, "n1", "boot-1", new Phase.Settled(), null, List.of(), null);
    return TestRecords.cluster(spec, Map.of(), Map.of(), List.of(), false, null, null, 1, List.of())
        .withEachGroup(_ -> settled);
  }

  private String interfaceOf(String node) {
    return Objects.requireNonNull(world.spec.node(node).orElseThrow().networkInterface());
  }

  private void untag(String resource) {
    world.ec2.deleteTags(r -> r.resources(resource).tags(TAG));
  }

  private ClusterRecord schedule(ClusterRecord record) {
    return dryRuns.checkFailover(record).orElseThrow().applyTo(record);
  }

  private static List<DeniedCall> towardsN2(ClusterRecord record) {
    return record.deniedCalls(record.spec().groups().getFirst(), "n2");
  }

  @Test
  void aPrivateIpCannotFailOverToAnInterfaceThatHasLostItsTag() {
    ClusterRecord record = schedule(serving(world.privateIp()));
    assertEquals(List.of(), towardsN2(record));

    untag(interfaceOf("n2"));

    assertTrue(towardsN2(schedule(record)).getFirst().detail().contains("has no tag handoff"));
  }

  @Test
  void onlyAnIpv6AddressAlsoNeedsTheTagOfItsOwner() {
    ClusterRecord v4 = serving(world.privateIp());
    ClusterRecord v6 = serving(Address.PrivateIp.inboundOnly("ip", "fd00::9", null));

    untag(interfaceOf("n1"));

    assertEquals(List.of(), towardsN2(schedule(v4)));
    assertEquals(1, towardsN2(schedule(v6)).size());
  }

  @Test
  void aRouteIsTriedOnceAfterEachApply() {
    ClusterRecord record = schedule(schedule(serving(world.route())));
    assertEquals(world.tables.size(), front.calls("ReplaceRoute").size());

    schedule(schedule(new SpecSteps(record, Instant.EPOCH).applyInOneStep(record.spec(), null)));

    assertEquals(2 * world.tables.size(), front.calls("ReplaceRoute").size());
  }

  @Test
  void aRouteIsTriedWhileATableLacksItsTagAndUntilItHasPassed() {
    ClusterRecord record = schedule(serving(world.route()));
    untag(world.tables.getFirst());
    front.always("ReplaceRoute", AwsFaults.Fault.FORBID);
    ClusterRecord denied = schedule(record);
    assertEquals(1, towardsN2(denied).size());

    serving(world.route());

    assertEquals(List.of(), towardsN2(schedule(denied)));
  }

  @Test
  void aSourceCheckIsFoundUntilItIsTurnedOffAgain() {
    ClusterRecord record = schedule(serving(world.route()));

    world.setSourceCheck(interfaceOf("n2"), true);
    ClusterRecord on = schedule(record);
    world.setSourceCheck(interfaceOf("n2"), false);

    assertEquals(List.of(interfaceOf("n2")), sourceChecked(on));
    assertEquals(List.of(), sourceChecked(schedule(on)));
  }

  @Test
  void aSourceCheckIsNoFindingWithoutARoute() {
    world.setSourceCheck(interfaceOf("n2"), true);

    assertEquals(List.of(), sourceChecked(schedule(serving(world.privateIp()))));
  }

  @Test
  void aSourceCheckDoesNotRepeatTheDryRunOfTheRoute() {
    world.setSourceCheck(interfaceOf("n2"), true);

    schedule(schedule(serving(world.route())));

    assertEquals(world.tables.size(), front.calls("ReplaceRoute").size());
  }

  @Test
  void theSourceCheckOfAPoolMemberCountsOnlyAfterItsPreparation() {
    world.setSourceCheck(interfaceOf("n2"), true);
    PoolMember joining = PoolMember.joining("pool", Instant.EPOCH, false);
    ClusterRecord record = serving(world.route());

    ClusterRecord early = schedule(record.withMember("n2", joining));
    ClusterRecord late =
        schedule(record.withMember("n2", joining.withStage(PoolMember.Stage.READY)));

    assertEquals(List.of(), sourceChecked(early));
    assertEquals(List.of(interfaceOf("n2")), sourceChecked(late));
  }

  @Test
  void unreadableInterfacesKeepTheLastSourceCheckAndDoNotHideADeniedRoute() {
    world.setSourceCheck(interfaceOf("n2"), true);
    ClusterRecord record = schedule(serving(world.route()));
    untag(world.tables.getFirst());
    front.always("ReplaceRoute", AwsFaults.Fault.FORBID);
    front.always("DescribeNetworkInterfaces", AwsFaults.Fault.THROTTLE);

    ClusterRecord next = schedule(record);

    assertEquals(List.of(interfaceOf("n2")), sourceChecked(next));
    assertEquals(1, towardsN2(next).size());
  }

  @Test
  void aRouteCannotFailOverToAnInterfaceThatWasDeleted() {
    ClusterRecord record = schedule(serving(world.route()));

    world.ec2.deleteNetworkInterface(r -> r.networkInterfaceId(interfaceOf("n2")));

    assertTrue(towardsN2(schedule(record)).getFirst().detail().contains("not found"));
  }

  @Test
  void theDeletedInterfaceOfANodeThatIsGoneDeniesNoFailover() {
    ClusterRecord record = serving(world.route());
    NodeRecord gone = record.node("n2").withPresence(Presence.UNREACHABLE);

    world.ec2.deleteNetworkInterface(r -> r.networkInterfaceId(interfaceOf("n2")));

    assertEquals(List.of(), towardsN2(schedule(record.withNode("n2", gone))));
  }

  @Test
  void aDeletedInterfaceDoesNotRepeatTheDryRunOfTheRoute() {
    ClusterRecord record = serving(world.route());
    world.ec2.deleteNetworkInterface(r -> r.networkInterfaceId(interfaceOf("n2")));

    schedule(schedule(record));

    assertEquals(world.tables.size(), front.calls("ReplaceRoute").size());
  }

  @Test
  void aDeletedTableDeniesNoFailoverWhileTheRouteHasAnother() {
    ClusterRecord record = serving(world.route());
    front.heal();

    world.ec2.deleteRouteTable(r -> r.routeTableId(world.tables.getLast()));

    assertEquals(List.of(), towardsN2(schedule(record)));
  }

  @Test
  void aRouteCannotFailOverAfterAllOfItsTablesWereDeleted() {
    ClusterRecord record = serving(world.route());
    front.heal();

    world.tables.forEach(table -> world.ec2.deleteRouteTable(r -> r.routeTableId(table)));

    assertTrue(towardsN2(schedule(record)).getFirst().detail().contains("not found"));
  }

  private static List<String> sourceChecked(ClusterRecord record) {
    return record.observations().sourceCheckedInterfaces();
  }
}
