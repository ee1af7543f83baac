package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.port.Pools;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import dev.handoff.testing.aws.AwsFaults.Fault;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Runs against moto's Auto Scaling. Its hooks never wait, so their answers are scripted. */
@SuppressWarnings("NullAway.Init") // set before each test
@Requires(Tool.MOTO)
class Ec2PoolsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Ec2Timeouts PATIENT = new Ec2Timeouts(LONG, LONG, LONG, LONG);

  private AwsFaults front;
  private Ec2Fixture world;
  private Ec2Client ec2;
  private Ec2Calls calls;
  private Pools pools;
  private PoolSpec pool;

  @BeforeEach
  void start() {
    URI behind = AwsServer.require();
    front = AwsFaults.before(behind);
    world = new Ec2Fixture(behind);
    ec2 = Ec2Fixture.clientOfFunction(front.endpoint(), PATIENT);
    calls = new Ec2Calls(ec2, PATIENT, new SystemTime());

    pools =
        new Ec2Pools(
            calls,
            () ->
                CallLimits.singleAttempt(LONG)
                    .configure(
                        AutoScalingClient.builder(),
                        DynamoDbLocalServer.REGION,
                        front.endpoint(),
                        DynamoDbLocalServer.CREDENTIALS)
                    .build(),
            "ours");
    try (AutoScalingClient scaling = administrator()) {
      pool = world.pool(scaling, "ours");
    }
  }

  private static AutoScalingClient administrator() {
    return CallLimits.singleAttempt(Duration.ofMinutes(3))
        .configure(
            AutoScalingClient.builder(),
            DynamoDbLocalServer.REGION,
            AwsServer.require(),
            DynamoDbLocalServer.TEST)
        .build();
  }

  @AfterEach
  void stop() {
    ec2.close();
    world.close();
    front.close();
  }

  private List<Pools.Instance> listed(Pools port) {
    return assertInstanceOf(Pools.Listed.Running.class, port.list(pool)).instances();
  }

  private NodeSpec member() {
    Pools.Instance only = listed(pools).getFirst();
    return pool.createMember(only.id(), only.networkInterface(), only.zone());
  }

  @Test
  void listsOnlyTheInstancesOfTheGroupThatHaveTheInstallationsTag() {
    world.running();
    Pools ofOthers =
        new Ec2Pools(
            calls,
            () -> {
              throw new AssertionError("no hook is completed");
            },
            "theirs");

    assertEquals(1, listed(pools).size());
    assertEquals(List.of(), listed(ofOthers));
  }

  @Test
  void listsThePrivateIpOfAMember() {
    world.running();
    Pools.Instance only = listed(pools).getFirst();

    var described =
        ec2.describeNetworkInterfaces(r -> r.networkInterfaceIds(only.networkInterface()));
    assertEquals(described.networkInterfaces().getFirst().privateIpAddress(), only.ip());
  }

  /** Moto terminates an instance at once, so only the request can show this. */
  @Test
  void asksForInstancesThatAreShuttingDownToo() {
    listed(pools);

    assertTrue(front.calls("DescribeInstances").getLast().body().contains("=shutting-down"));
  }

  @Test
  void turnsTheSourceDestinationCheckOff() {
    Pools.Instance instance = listed(pools).getFirst();

    assertEquals(new Pools.Result.Done(), pools.allowForwarding(instance));

    assertEquals(
        false,
        world
            .ec2
            .describeNetworkInterfaces(r -> r.networkInterfaceIds(instance.networkInterface()))
            .networkInterfaces()
            .getFirst()
            .sourceDestCheck());
  }

  @Test
  void theFenceTerminatesAMember() {
    NodeSpec member = member();
    assertEquals(Pools.State.EXISTS, pools.instanceState(member));

    assertEquals(
        new Fenced.Off(), new Ec2Fence(calls, _ -> Optional.empty()).powerOff(member, () -> true));

    assertEquals(Pools.State.TERMINATED, pools.instanceState(member));
    assertTrue(front.calls("TerminateInstances").getFirst().body().contains("SkipOsShutdown=true"));
  }

  @Test
  void anUnknownIdIsToldFromNoAnswer() {
    NodeSpec gone = pool.createMember("i-00000000000000000", "eni-0", "a");
    front.next("DescribeInstances", Fault.SERVER_ERROR);

    assertEquals(
        List.of(Pools.State.UNKNOWN, Pools.State.UNLISTED),
        List.of(pools.instanceState(gone), pools.instanceState(gone)));
  }

  @Test
  void aHookThatDoesNotWaitIsNeitherDoneNorFailed() {
    NodeSpec member = member();
    front.next("CompleteLifecycleAction", Fault.HOOK_COMPLETED, Fault.NO_HOOK, Fault.SERVER_ERROR);

    assertEquals(new Pools.Result.Done(), pools.completeHook(pool, member, Pools.Hook.LAUNCH));
    assertEquals(
        new Pools.Result.NoHookWaiting(), pools.completeHook(pool, member, Pools.Hook.TERMINATE));
    assertInstanceOf(
        Pools.Result.Failed.class, pools.completeHook(pool, member, Pools.Hook.LAUNCH));
    assertTrue(
        front
            .calls("CompleteLifecycleAction")
            .getFirst()
            .body()
            .contains("LifecycleHookName=handoff-launch"));
  }

  @Test
  void removesItsOwnHooksAndNoOthers() {
    try (AutoScalingClient scaling = administrator()) {
      var launch = Ec2Pools.buildPutHookRequest(pool, Pools.Hook.LAUNCH);
      scaling.putLifecycleHook(launch);
      scaling.putLifecycleHook(launch.toBuilder().lifecycleHookName("theirs").build());
      scaling.putLifecycleHook(Ec2Pools.buildPutHookRequest(pool, Pools.Hook.TERMINATE));

      assertEquals(new Pools.Result.Done(), pools.removeHooks(pool));

      assertEquals(
          List.of("theirs"),
          scaling
              .describeLifecycleHooks(r -> r.autoScalingGroupName(pool.autoScalingGroup()))
              .lifecycleHooks()
              .stream()
              .map(hook -> hook.lifecycleHookName())
              .toList());
    }
  }
}
