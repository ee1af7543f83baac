package dev.handoff.installation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.iam.Policy;
import dev.handoff.installation.iam.Questions;
import dev.handoff.installation.iam.Request;
import dev.handoff.installation.iam.Statement;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the permissions of an installation's roles. */
class PolicyTest {

  private static final String AWS = "arn:aws:%s:eu-central-1:111122223333:";
  private static final String CLUSTERS = AWS.formatted("dynamodb") + "table/handoff-clusters";
  private static final String NODES = AWS.formatted("dynamodb") + "table/handoff-nodes";
  private static final String OTHERS = AWS.formatted("dynamodb") + "table/payroll";
  private static final String INDEX = CLUSTERS + "/index/clusters";
  private static final String STREAM = NODES + "/stream/2026-01-01T00:00:00.000";
  private static final String EIP = AWS.formatted("ec2") + "elastic-ip/eipalloc-1";
  private static final String INTERFACE = AWS.formatted("ec2") + "network-interface/eni-1";
  private static final String TABLE = AWS.formatted("ec2") + "route-table/rtb-1";
  private static final String INSTANCE = AWS.formatted("ec2") + "instance/i-1";
  private static final String OTHER_INSTANCE = AWS.formatted("ec2") + "instance/i-2";
  private static final String OBEYED = "controller/" + INSTANCE;
  private static final String OBEYED_BY_ANOTHER = "controller/" + OTHER_INSTANCE;
  private static final String FUNCTION = AWS.formatted("lambda") + "function:handoff";
  private static final String STACK = AWS.formatted("cloudformation") + "stack/";
  private static final String LOG = AWS.formatted("logs") + "log-group:/aws/lambda/";
  private static final String KEYS = "dynamodb:LeadingKeys";
  private static final String SELF = "ec2:SourceInstanceARN";

  /**
   * Sample allowed and denied requests of a role.
   *
   * @param allowed requests that AWS services make as the role. {@code RecordedRequestsTest} checks
   *     Handoff's own
   */
  private record Expected(List<Request> allowed, List<Request> denied) {}

  private static Request ours(String action, String arn) {
    return Request.tagged(action, arn, "handoff", "handoff");
  }

  private static Request associate(String eipTag, String interfaceTag) {
    return Request.tagged("ec2:AssociateAddress", EIP, "handoff", eipTag)
        .and(INTERFACE, "handoff", interfaceTag);
  }

  private static final Expected FUNCTION_MAY =
      new Expected(
          List.of(
              Request.of("dynamodb:GetRecords", STREAM),
              Request.of("dynamodb:GetShardIterator", STREAM),
              Request.of("dynamodb:DescribeStream", STREAM),
              Request.of("sqs:SendMessage", Policies.FAILED),
              Request.of("logs:PutLogEvents", LOG + "handoff:log-stream:x"),
              Request.of("logs:CreateLogStream", LOG + "handoff:log-stream:x")),
          List.of(
              Request.of("dynamodb:Scan", CLUSTERS),
              Request.of("dynamodb:DeleteTable", CLUSTERS),
              Request.of("dynamodb:GetItem", OTHERS),
              Request.of("dynamodb:Query", OTHERS),
              Request.of("dynamodb:Scan", INDEX),
              Request.of("dynamodb:BatchGetItem", OTHERS),
              Request.of("dynamodb:DeleteTable", NODES),
              Request.of("dynamodb:GetRecords", OTHERS + "/stream/1"),
              Request.of("dynamodb:UpdateTable", STREAM),
              Request.of("ec2:RunInstances", "*"),
              ours("ec2:DescribeInstanceAttribute", INSTANCE),
              Request.of("lambda:UpdateEventSourceMapping", "*"),
              Request.of("ec2:AuthorizeSecurityGroupIngress", "*"),
              associate("another", "handoff"),
              associate("handoff", "another"),
              Request.of("ec2:AssociateAddress", EIP),
              ours("ec2:AssociateAddress", INSTANCE),
              ours("ec2:ReleaseAddress", EIP),
              ours("ec2:DetachNetworkInterface", INTERFACE),
              Request.of("ec2:AssignPrivateIpAddresses", INTERFACE),
              ours("ec2:AssignPrivateIpAddresses", INSTANCE),
              Request.of("ec2:ReplaceRoute", TABLE),
              ours("ec2:ReplaceRoute", INSTANCE),
              ours("ec2:DeleteRouteTable", TABLE),
              ours("ec2:StopInstances", INSTANCE),
              Request.of("sns:Publish", Policies.TOPIC + "-of-others"),
              Request.of("sns:Subscribe", Policies.TOPIC),
              Request.of("sqs:SendMessage", Policies.FAILED + "-of-others"),
              Request.of("sqs:ReceiveMessage", Policies.FAILED),
              Request.of("logs:PutLogEvents", LOG + "payroll:log-stream:x"),
              Request.of("logs:DeleteLogStream", LOG + "handoff:log-stream:x")));

  private static final Expected FENCE_MAY =
      new Expected(
          List.of(
              ofAGroup("ec2:TerminateInstances", INSTANCE, "handoff"),
              ours("ec2:DescribeInstanceAttribute", INSTANCE)),
          List.of(
              Request.tagged("ec2:DescribeInstanceAttribute", INSTANCE, "handoff", "another"),
              ofAGroup("ec2:DescribeInstanceAttribute", INSTANCE, "handoff"),
              ours("ec2:DescribeInstanceAttribute", AWS.formatted("ec2") + "fleet/x"),
              ours("ec2:ModifyInstanceAttribute", INSTANCE),
              ofAGroup("ec2:TerminateInstances", INSTANCE, "another"),
              ofAGroup("ec2:TerminateInstances", AWS.formatted("ec2") + "fleet/x", "handoff"),
              ofAGroup("ec2:RebootInstances", INSTANCE, "handoff"),
              Request.of("ec2:StopInstances", INSTANCE),
              Request.tagged("ec2:StopInstances", INSTANCE, "handoff", "another"),
              ours("ec2:StopInstances", AWS.formatted("ec2") + "spot-fleet-request/x"),
              ours("ec2:TerminateInstances", INSTANCE)));

  private static final String GROUP =
      AWS.formatted("autoscaling") + "autoScalingGroup:1:autoScalingGroupName/web";
  private static final String SECURITY_GROUP = AWS.formatted("ec2") + "security-group/sg-1";

  private static final Expected POOLS_MAY =
      new Expected(
          List.of(),
          List.of(
              Request.of("autoscaling:CompleteLifecycleAction", GROUP),
              ours(
                  "autoscaling:CompleteLifecycleAction",
                  GROUP.replace("111122223333", "444455556666")),
              ours("autoscaling:SetDesiredCapacity", GROUP),
              Request.of("ec2:ModifyNetworkInterfaceAttribute", INTERFACE),
              ours("ec2:ModifyNetworkInterfaceAttribute", INTERFACE)
                  .and(SECURITY_GROUP, "handoff", "handoff"),
              ours("ec2:DeleteNetworkInterface", INTERFACE),
              ofAGroup("ec2:TerminateInstances", INSTANCE, "handoff"),
              ours("ec2:StartInstances", INSTANCE)));

  /** EC2 seems to name no single resource in this call, and so no tag. */
  private static final Expected RELEASE_MAY =
      new Expected(
          List.of(
              Request.of("ec2:DisassociateAddress", AWS.formatted("ec2") + "*/*"),
              ours("ec2:DisassociateAddress", EIP)),
          List.of(
              Request.tagged("ec2:DisassociateAddress", EIP, "handoff", "another"),
              ours("ec2:ReleaseAddress", EIP)));

  private static final Expected SCHEDULER_MAY =
      new Expected(
          List.of(
              Request.of("lambda:InvokeFunction", FUNCTION + ":live"),
              Request.of("sqs:SendMessage", Policies.FAILED)),
          List.of(
              Request.of("lambda:InvokeFunction", FUNCTION),
              Request.of("lambda:InvokeFunction", FUNCTION + "-of-others:live"),
              Request.of("lambda:UpdateAlias", FUNCTION + ":live"),
              Request.of("sqs:SendMessage", Policies.FAILED + "-of-others"),
              Request.of("sqs:PurgeQueue", Policies.FAILED)));

  private static final Expected NODE_MAY =
      new Expected(
          List.of(),
          List.of(
              own("dynamodb:UpdateItem").where(KEYS, OTHER_INSTANCE),
              own("dynamodb:UpdateItem").where(KEYS, INSTANCE, OTHER_INSTANCE),
              own("dynamodb:UpdateItem").where(KEYS),
              own("dynamodb:UpdateItem").where(KEYS, OBEYED),
              own("dynamodb:GetItem").where(KEYS, OBEYED_BY_ANOTHER),
              own("dynamodb:GetItem").where(KEYS, "controller/" + INSTANCE + "2"),
              own("dynamodb:GetItem").where(KEYS),
              own("dynamodb:BatchGetItem").where(KEYS, OBEYED, OBEYED_BY_ANOTHER),
              own("dynamodb:BatchGetItem").where(KEYS),
              Request.of("dynamodb:BatchGetItem", NODES).where(KEYS, OTHER_INSTANCE),
              Request.of("dynamodb:UpdateItem", NODES).where(KEYS, INSTANCE),
              Request.of("dynamodb:UpdateItem", NODES).where(KEYS, "${" + SELF + "}"),
              Request.of("dynamodb:UpdateItem", OTHERS).where(SELF, INSTANCE).where(KEYS, INSTANCE),
              Request.of("dynamodb:GetItem", OTHERS).where(SELF, INSTANCE).where(KEYS, INSTANCE),
              Request.of("dynamodb:GetItem", CLUSTERS).where(SELF, INSTANCE).where(KEYS, INSTANCE),
              own("dynamodb:PutItem").where(KEYS, INSTANCE),
              own("dynamodb:DeleteItem").where(KEYS, INSTANCE),
              own("dynamodb:Scan"),
              own("dynamodb:Query").where(KEYS, INSTANCE),
              Request.of("dynamodb:BatchGetItem", CLUSTERS)
                  .where(SELF, INSTANCE)
                  .where(KEYS, INSTANCE),
              Request.of("dynamodb:BatchWriteItem", NODES).where(SELF, INSTANCE),
              Request.of("lambda:InvokeFunction", FUNCTION + ":live"),
              Request.of("sns:Publish", Policies.TOPIC),
              associate("handoff", "handoff")));

  private static Request own(String action) {
    return Request.of(action, NODES).where(SELF, INSTANCE);
  }

  private static final Expected VIEWER_MAY =
      new Expected(
          List.of(),
          List.of(
              Request.of("cloudformation:DescribeStacks", Policies.STACK + "-of-others"),
              Request.of("cloudformation:DeleteStack", Policies.STACK),
              Request.of("dynamodb:PutItem", CLUSTERS),
              Request.of("dynamodb:GetItem", OTHERS),
              Request.of("dynamodb:Query", OTHERS),
              Request.of("dynamodb:Scan", INDEX),
              Request.of("dynamodb:BatchGetItem", OTHERS),
              Request.of("dynamodb:DescribeTable", OTHERS),
              Request.of("dynamodb:UpdateItem", NODES),
              Request.of("dynamodb:DeleteTable", NODES),
              Request.of("ec2:ModifyInstanceAttribute", "*"),
              Request.of("autoscaling:SetDesiredCapacity", "*"),
              Request.of("lambda:GetFunction", FUNCTION), // has a link to the code
              Request.of("lambda:GetFunctionConfiguration", FUNCTION + "-of-others"),
              Request.of("cloudformation:DescribeStacks", STACK + "payroll/1"),
              Request.of("cloudformation:GetTemplate", STACK + "handoff/1"),
              Request.of("lambda:InvokeFunction", FUNCTION + ":live"),
              Request.of("sns:GetTopicAttributes", Policies.TOPIC + "-of-others"),
              Request.of("sns:Publish", Policies.TOPIC)));

  private static final Expected OPERATOR_MAY =
      new Expected(
          List.of(ours("ec2:DescribeInstanceAttribute", INSTANCE)),
          List.of(
              Request.of("ec2:DescribeInstanceAttribute", INSTANCE),
              Request.tagged("ec2:DescribeInstanceAttribute", INSTANCE, "handoff", "another"),
              ofAGroup("ec2:DescribeInstanceAttribute", INSTANCE, "handoff"),
              ours("ec2:DescribeInstanceAttribute", AWS.formatted("ec2") + "fleet/x"),
              ours("ec2:ModifyInstanceAttribute", INSTANCE),
              Request.of("lambda:InvokeFunction", FUNCTION),
              Request.of("lambda:InvokeFunction", FUNCTION + "-of-others:live"),
              Request.of("lambda:UpdateAlias", FUNCTION + ":live"),
              Request.of("lambda:UpdateFunctionCode", FUNCTION),
              Request.of("dynamodb:PutItem", CLUSTERS)));

  private static final Expected KEY_MAY =
      new Expected(
          List.of(
              byDynamoDb("kms:Decrypt", Policies.KEY), byDynamoDb("kms:DescribeKey", Policies.KEY)),
          List.of(
              Request.of("kms:Decrypt", Policies.KEY),
              byDynamoDb("kms:Decrypt", Policies.KEY + "-of-others"),
              byDynamoDb("kms:ScheduleKeyDeletion", Policies.KEY)));

  private static final Expected OPERATIONS_KEY_MAY =
      new Expected(
          List.of(
              Request.of("kms:Decrypt", Policies.OPERATIONS_KEY),
              Request.of("kms:GenerateDataKey", Policies.OPERATIONS_KEY)),
          List.of(
              Request.of("kms:Decrypt", Policies.KEY),
              Request.of("kms:ScheduleKeyDeletion", Policies.OPERATIONS_KEY)));

  private static Request byDynamoDb(String action, String key) {
    return Request.of(action, key).where("kms:ViaService", "dynamodb.eu-central-1.amazonaws.com");
  }

  private static final Map<String, Expected> EXPECTED =
      Map.of(
          "function",
          FUNCTION_MAY,
          "fence",
          FENCE_MAY,
          "pools",
          POOLS_MAY,
          "release",
          RELEASE_MAY,
          "scheduler",
          SCHEDULER_MAY,
          "node",
          NODE_MAY,
          "viewer",
          VIEWER_MAY,
          "operator",
          OPERATOR_MAY,
          "key",
          KEY_MAY,
          "operations-key",
          OPERATIONS_KEY_MAY);

  static Stream<Arguments> requests() {
    return Policies.NAMES.stream()
        .flatMap(name ->
            Stream.concat(
                expected(name).allowed().stream().map(r -> Arguments.of(name, r, true)),
                expected(name).denied().stream().map(r -> Arguments.of(name, r, false))));
  }

  /** A request about a member of an Auto Scaling group. */
  private static Request ofAGroup(String action, String arn, String installation) {
    Map<String, List<String>> tags =
        Map.of(
            "aws:ResourceTag/handoff", List.of(installation),
            "aws:ResourceTag/aws:autoscaling:groupName", List.of("web"));
    return new Request(action, List.of(new Request.Resource(arn, tags)), Map.of());
  }

  private static Expected expected(String name) {
    return EXPECTED.getOrDefault(name, new Expected(List.of(), List.of()));
  }

  @ParameterizedTest(name = "{0}: {1} {2}")
  @MethodSource("requests")
  void roleHasLeastPrivilege(String name, Request request, boolean allowed) {
    Questions.keep(List.of(Policies.document(name)), request, allowed);

    assertEquals(allowed, Policies.policy(name).allows(request));
  }

  static Stream<Arguments> widenings() {
    return Policies.NAMES.stream()
        .flatMap(name ->
            Policies.policy(name).statements().stream()
                .flatMap(statement ->
                    widened(statement).entrySet().stream()
                        .map(wide ->
                            Arguments.of(name, statement.sid(), wide.getKey(), wide.getValue()))));
  }

  /** Returns each way to widen a statement. */
  private static Map<String, Statement> widened(Statement s) {
    Map<String, Statement> wide = new LinkedHashMap<>();
    if (!s.resources().equals(List.of("*"))) {
      wide.put(
          "every resource",
          new Statement(s.sid(), true, s.actions(), List.of("*"), s.conditions()));
    }
    String service = s.actions().getFirst().replaceAll(":.*", ":*");
    wide.put(
        "every action",
        new Statement(s.sid(), true, List.of(service), s.resources(), s.conditions()));
    for (String operator : s.conditions().keySet()) {
      Map<String, Map<String, List<String>>> rest = new LinkedHashMap<>(s.conditions());
      rest.remove(operator);
      wide.put(
          "without " + operator, new Statement(s.sid(), true, s.actions(), s.resources(), rest));
    }
    return wide;
  }

  @ParameterizedTest(name = "{0}: {1}, {2}")
  @MethodSource("widenings")
  void widenedStatementAllowsAForbiddenRequest(
      String name, String sid, String how, Statement widened) {
    List<Statement> statements = new ArrayList<>(Policies.policy(name).statements());
    statements.replaceAll(statement -> statement.sid().equals(sid) ? widened : statement);

    assertTrue(
        expected(name).denied().stream().anyMatch(new Policy(statements)::allows),
        sid + " with " + how + " passes unnoticed");
  }

  @Test
  void everyStatementIsExplained() throws IOException {
    String page = Files.readString(Policies.root().resolve("docs/reference/permissions.md"));
    for (String name : Policies.NAMES) {
      for (Statement statement : Policies.policy(name).statements()) {
        String row = "| `" + name + "` | " + statement.sid() + " |";
        assertTrue(page.contains(row), "docs/reference/permissions.md has no row " + row);
      }
    }
  }
}
