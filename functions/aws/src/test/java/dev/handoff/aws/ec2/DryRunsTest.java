package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.record.Phase;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.dispatch.ScheduledChecks.Findings;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.testing.aws.AwsFaults;
import dev.handoff.testing.aws.AwsFaults.Call;
import dev.handoff.testing.aws.AwsFaults.Fault;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;

class DryRunsTest {

  private static final List<String> CALLS =
      List.of(
          "AssociateAddress",
          "CreateRoute",
          "DeleteRoute",
          "DescribeAddresses",
          "DescribeNetworkInterfaces",
          "DescribeRouteTables",
          "ReplaceRoute",
          "StopInstances");

  /** EC2's service model (2016-11-15) has no DryRun for these: it may carry them out. */
  private static final List<String> WITHOUT_DRY_RUN =
      List.of(
          "AssignIpv6Addresses",
          "AssignPrivateIpAddresses",
          "UnassignIpv6Addresses",
          "UnassignPrivateIpAddresses");

  private final AwsFaults front = AwsFaults.before(URI.create("http://127.0.0.1:1"));
  private final Ec2Client ec2 = Ec2Fixture.clientOfFunction(front.endpoint(), Ec2Timeouts.DEFAULT);
  private final DryRuns dryRuns =
      new DryRuns(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "prod");

  @BeforeEach
  void permitAll() {
    CALLS.forEach(call -> front.always(call, Fault.DRY_RUN));
  }

  @AfterEach
  void stop() {
    ec2.close();
    front.close();
  }

  private static ClusterSpec spec(Fencing fence, Resource... resources) {
    ClusterSpec plain =
        Samples.spec(
            "web",
            List.of(
                NodeSpec.declared("n1", "i-1", "eni-1", Map.of()),
                NodeSpec.declared("n2", "i-2", "eni-2", Map.of())),
            List.of(resources));
    return new ClusterSpec(
        plain.cluster(),
        plain.beat(),
        plain.selfFencing(),
        fence,
        plain.limits(),
        plain.symmetric(),
        plain.nodes(),
        plain.groups(),
        plain.constraints(),
        plain.probes(),
        List.of(),
        plain.topic(),
        List.of());
  }

  private static ClusterSpec everything() {
    return spec(
        Fencing.STOP,
        new Address.ElasticIp("eip", "eipalloc-1", null, Map.of()),
        Samples.route("route", "192.168.1.1/32", List.of("rtb-1", "rtb-2")),
        Address.PrivateIp.inboundOnly("ip", "10.0.0.9", null),
        Address.PrivateIp.inboundOnly("ip6", "fd00::9", null));
  }

  @Test
  void triesEveryCallThatHasADryRunAndCarriesOutNone() {
    List<Permission> permissions = dryRuns.checkPermissions(everything());

    assertEquals(
        Set.copyOf(CALLS),
        permissions.stream()
            .filter(p -> p.decision() == Decision.PERMITTED)
            .map(Permission::call)
            .collect(Collectors.toSet()));
    for (String call : CALLS) {
      List<Call> made = front.calls(call);
      assertFalse(made.isEmpty(), call + " was not tried");
      assertTrue(
          made.stream()
              .allMatch(c -> call.startsWith("Describe") || c.body().contains("DryRun=true")),
          made::toString);
    }
    assertEquals(2, front.calls("AssociateAddress").size(), "once for the interface of each node");
    assertEquals(2, front.calls("ReplaceRoute").size(), "once for each table");
  }

  @Test
  void neverSendsACallWithoutDryRunAndReportsItAsNotTried() {
    List<Permission> permissions = dryRuns.checkPermissions(everything());

    for (String call : WITHOUT_DRY_RUN) {
      assertEquals(List.of(), front.calls(call));
      assertTrue(
          permissions.stream().anyMatch(p -> p.call().equals(call)), () -> call + " is concealed");
    }
    assertEquals(
        Set.copyOf(WITHOUT_DRY_RUN),
        permissions.stream()
            .filter(p -> p.decision() == Decision.NOT_TRIED)
            .map(Permission::call)
            .collect(Collectors.toSet()));
  }

  @Test
  void triesOnlyCallsThatSpecNeeds() {
    dryRuns.checkPermissions(
        spec(Fencing.NONE, Samples.route("route", "10.9.0.0/16", List.of("rtb-1"))));

    assertTrue(front.calls("StopInstances").isEmpty());
    assertTrue(front.calls("AssociateAddress").isEmpty());
    assertTrue(front.calls("DescribeAddresses").isEmpty());
  }

  @Test
  void reportsRefusedCalls() {
    front.always("ReplaceRoute", Fault.FORBID);

    List<Permission> refused =
        dryRuns.checkPermissions(everything()).stream()
            .filter(p -> p.decision() == Decision.REFUSED)
            .toList();

    assertEquals(
        List.of("192.168.1.1/32 in rtb-1", "192.168.1.1/32 in rtb-2"),
        refused.stream().map(Permission::on).toList());
    assertTrue(refused.getFirst().detail().contains("UnauthorizedOperation"));
  }

  @Test
  void reportsInconclusiveRepliesAsUnclear() {
    front.always("AssociateAddress", Fault.THROTTLE);

    List<Permission> unclear =
        dryRuns.checkPermissions(everything()).stream()
            .filter(p -> p.decision() == Decision.UNCLEAR)
            .toList();

    assertEquals(2, unclear.size());
    assertTrue(unclear.getFirst().detail().contains("RequestLimitExceeded"));
  }

  @Test
  void theScheduleLearnsWhichCallsOfAFailoverAreDenied() {
    front.always("AssociateAddress", Fault.FORBID);
    front.always("ReplaceRoute", Fault.FORBID);

    assertEquals(
        Optional.of(
            List.of(
                new DeniedCall("eip", "n1", "AssociateAddress of eipalloc-1 to n1"),
                new DeniedCall("route", null, "ReplaceRoute of 192.168.1.1/32 in rtb-1"),
                new DeniedCall("route", null, "ReplaceRoute of 192.168.1.1/32 in rtb-2"),
                new DeniedCall("eip", "n2", "AssociateAddress of eipalloc-1 to n2"))),
        deniedInTheSchedule());
  }

  @Test
  void anInterfaceThatIsGoneCountsAsDenied() {
    front.always("AssociateAddress", Fault.NO_INTERFACE);

    assertEquals(
        new DeniedCall("eip", "n2", "AssociateAddress of eipalloc-1 to n2 (not found)"),
        deniedInTheSchedule().orElseThrow().getLast());
  }

  @Test
  void aThrottledDryRunProvesNothing() {
    front.always("StopInstances", Fault.THROTTLE);

    assertEquals(Optional.empty(), deniedInTheSchedule());
  }

  private Optional<List<DeniedCall>> deniedInTheSchedule() {
    front.always("DescribeRouteTables", Fault.EMPTY_LIST);
    return dryRuns.checkFailover(servedByN1()).map(Findings::deniedCalls);
  }

  private static ClusterRecord servedByN1() {
    ClusterSpec spec =
        everything().withEachGroup(group -> group.withResources(group.resources().subList(0, 2)));
    var settled =
        TestRecords.assignment(1, "n1", "boot-1", new Phase.Settled(), null, List.of(), null);
    return TestRecords.cluster(spec, Map.of(), Map.of(), List.of(), false, null, null, 1, List.of())
        .withEachGroup(_ -> settled);
  }
}
