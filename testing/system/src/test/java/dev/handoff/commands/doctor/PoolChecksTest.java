package dev.handoff.commands.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.commands.doctor.Check.Outcome;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.autoscaling.model.Tag;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Reads groups and gateways from moto, with an operator's credentials. */
@Requires(Tool.MOTO)
final class PoolChecksTest {
  private static final ClusterSpec WEB = Samples.spec("web", 2);

  private final URI server = AwsServer.require();
  private final StaticCredentialsProvider operator =
      StaticCredentialsProvider.create(AwsBasicCredentials.create("operator", "secret"));
  private final CallLimits limits = CallLimits.singleAttempt(Duration.ofMinutes(3));

  private List<Check> check(String group) {
    try (AutoScalingClient scaling =
        limits
            .configure(AutoScalingClient.builder(), DynamoDbLocalServer.REGION, server, operator)
            .build()) {
      return new PoolChecks(WEB, new PoolSpec("web", group), "prod").run(scaling);
    }
  }

  /** Creates a group without instances. */
  private AutoScalingClient administrator() {
    return limits
        .configure(
            AutoScalingClient.builder(),
            DynamoDbLocalServer.REGION,
            server,
            DynamoDbLocalServer.TEST)
        .build();
  }

  private void create(String name, String tag, boolean hooks) {
    try (AutoScalingClient scaling = administrator()) {
      scaling.createLaunchConfiguration(
          r -> r.launchConfigurationName(name).imageId("ami-12c6146b").instanceType("t3.micro"));
      scaling.createAutoScalingGroup(r ->
          r.autoScalingGroupName(name)
              .launchConfigurationName(name)
              .minSize(0)
              .maxSize(0)
              .availabilityZones("eu-central-1a")
              .tags(Tag.builder().key("handoff").value(tag).propagateAtLaunch(true).build()));
      if (hooks) {
        scaling.putLifecycleHook(r ->
            r.autoScalingGroupName(name)
                .lifecycleHookName("handoff-launch")
                .lifecycleTransition("autoscaling:EC2_INSTANCE_LAUNCHING")
                .defaultResult("ABANDON"));
        scaling.putLifecycleHook(r ->
            r.autoScalingGroupName(name)
                .lifecycleHookName("handoff-terminate")
                .lifecycleTransition("autoscaling:EC2_INSTANCE_TERMINATING")
                .defaultResult("CONTINUE"));
      }
    }
  }

  private static List<Outcome> outcomes(List<Check> checks) {
    return checks.stream().map(Check::outcome).toList();
  }

  @Test
  void aGroupThatDoesNotExistGetsOneError() {
    List<Check> checks = check("missing");

    assertEquals(List.of(Outcome.FAIL), outcomes(checks));
    assertTrue(checks.getFirst().found().endsWith("missing does not exist"), checks::toString);
  }

  @Test
  void aTaggedGroupWithBothHooksPasses() {
    create("complete", "prod", true);

    assertEquals(List.of(Outcome.OK), outcomes(check("complete")));
  }

  @Test
  void aMissingTagFailsAndEachMissingHookWarns() {
    create("bare", "test", false);

    assertEquals(List.of(Outcome.FAIL, Outcome.WARN, Outcome.WARN), outcomes(check("bare")));
  }

  @Test
  void aWarmPoolIsNamed() {
    create("warm", "prod", true);
    try (AutoScalingClient scaling = administrator()) {
      scaling.putWarmPool(r -> r.autoScalingGroupName("warm").minSize(1));
    }

    List<Check> checks = check("warm");

    assertEquals(List.of(Outcome.FAIL), outcomes(checks));
    assertTrue(checks.getFirst().found().contains("has a warm pool"), checks::toString);
  }

  @Test
  void aGatewayThatDoesNotExistGetsOneError() {
    var route = new Address.Route("default", "0.0.0.0/0", List.of("rtb-1"), false, "nat-0");
    try (Ec2Client ec2 =
        limits
            .configure(Ec2Client.builder(), DynamoDbLocalServer.REGION, server, operator)
            .build()) {
      List<Check> checks =
          NetworkChecks.checkFallbacks(
              Samples.spec("web", WEB.nodes(), List.of(route)),
              new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()));

      assertEquals(List.of(Outcome.FAIL), outcomes(checks));
    }
  }
}
