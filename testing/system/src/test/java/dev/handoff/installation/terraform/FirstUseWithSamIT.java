package dev.handoff.installation.terraform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.SteadyClient;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Goes a new user's whole way with SAM, by the commands that {@code handoff init} prints and those
 * of the guides: from machines with HAProxy through a failover and an upgrade to the removal.
 *
 * <p>The SAM command line is in no registry that the tests may use. {@code sam.py} stands in for
 * it, with AWS's translator and moto's CloudFormation. It lists what it must create by API calls,
 * because moto's CloudFormation lacks the type. No alarm is created, and nothing rolls back.
 */
@Requires(Tool.SAM_TRANSLATOR)
final class FirstUseWithSamIT extends ProxyPairCase {

  private static final String POLICIES = "aws iam list-attached-role-policies --role-name proxy";

  @Test
  void fourCommandsInstallAndThreeRemove() throws Exception {
    try (SteadyClient client = machines.client("lb2")) {
      install();
      client.assertAllAnswersAre("lb2");
    }
    failAService();
    removeTheBackupAndEnrollItAgain();
    try (SteadyClient client = machines.client("lb1")) {
      addAnAddress();
      configure(Excerpt.UPGRADE_WITH_SAM, UnaryOperator.identity());
      remove();
      client.assertAllAnswersAre("lb1");
    }
    assertEquals("lb1", holder());
  }

  private void install() throws Exception {
    List<String> guide = Excerpt.SAM_COMMANDS.lines();
    List<String> commands = commandsIn(shell.type(guide.getFirst()));
    assertEquals(guide.subList(1, 4), commands);
    startTheFunction("samconfig.toml");

    Program.Result early = shell.attempt("handoff enroll");
    assertTrue(early.output().contains("a stack that 'sam deploy' has created"), early::output);
    System.out.println(shell.type(commands.get(0)));
    refusesTheAddressOfAnotherInstallation();
    refusesAWrongSetting();
    shell.type(commands.get(1));
    shell.type(commands.get(2));

    awaitReady("lb2");
    assertTrue(shell.type(POLICIES).contains(name));
    assertTrue(tablesAreProtected());
    for (String node : machines.names()) {
      assertTrue(securityGroupsOf(node).contains(linkGroup()), node);
    }
  }

  private void refusesTheAddressOfAnotherInstallation() {
    String tag = "-tags --tags Key=handoff,Value=other --resources " + address().allocationId();
    shell.type("aws ec2 create" + tag);
    Program.Result refused = shell.attempt("handoff enroll");
    shell.type("aws ec2 delete" + tag);

    assertEquals(2, refused.code(), refused::output);
    assertTrue(refused.output().contains("belongs to the installation 'other'"), refused::output);
    assertFalse(shell.type(POLICIES).contains(name));
  }

  private void refusesAWrongSetting() throws Exception {
    Path file = shell.directory.resolve("beacon_settings.yaml");
    Files.writeString(file, "# mine\nalow: {commands: [/usr/local/lib/handoff/]}\n");
    Program.Result refused = shell.attempt("handoff enroll");
    Files.writeString(file, Files.readString(file).replace("alow", "allow"));

    assertEquals(2, refused.code(), refused::output);
    assertTrue(refused.output().startsWith("beacon_settings.yaml:2:1: "), refused::output);
  }

  private void removeTheBackupAndEnrollItAgain() throws Exception {
    assertTrue(shell.type("handoff enroll --remove lb2").contains("keeps its permissions"));
    assertTrue(tablesAreProtected());
    shell.type("handoff enroll lb2");
    awaitReady("lb1");
  }

  private void addAnAddress() throws Exception {
    String table =
        ec2.createRouteTable(r -> r.vpcId(instance("lb1").vpcId())).routeTable().routeTableId();
    Path spec = shell.directory.resolve("cluster.yaml");
    String route =
        "      route: {type: route, destination: 192.168.1.1/32, tables: [" + table + "]}\n";
    Files.writeString(
        spec, Files.readString(spec).replace("    resources:\n", "    resources:\n" + route));
    // An earlier version of the spec has left a tag behind.
    String former =
        ec2.createRouteTable(r -> r.vpcId(instance("lb1").vpcId())).routeTable().routeTableId();
    shell.type(
        "aws ec2 create-tags --tags Key=handoff,Value=%s --resources %s".formatted(name, former));
    String advice = "run 'handoff enroll' again";

    assertTrue(shell.attempt("handoff apply cluster.yaml --dry-run").output().contains(advice));
    shell.type("handoff enroll");
    assertFalse(shell.type("handoff apply cluster.yaml").contains(advice));
    assertFalse(shell.type("aws ec2 describe-tags").contains(former));
  }

  private void remove() throws Exception {
    String link = linkGroup();
    configure(Excerpt.STOP_MANAGING, UnaryOperator.identity());

    // Each of these would make CloudFormation fail to delete the stack.
    assertFalse(tablesAreProtected());
    assertFalse(shell.type(POLICIES).contains(name));
    machines.names().forEach(node -> assertFalse(securityGroupsOf(node).contains(link), node));

    configure(Excerpt.UNINSTALL_WITH_SAM, UnaryOperator.identity());
    assertFalse(shell.type("aws dynamodb list-tables").contains(name));
    assertNothingIsLeft();
  }

  private String linkGroup() {
    return ec2.describeSecurityGroups(r -> r.filters(filter("tag:Name", name + "-link")))
        .securityGroups()
        .getFirst()
        .groupId();
  }

  private String securityGroupsOf(String node) {
    return ec2.describeNetworkInterfaces(r -> r.networkInterfaceIds(interfaceOf(node)))
        .networkInterfaces()
        .getFirst()
        .groups()
        .toString();
  }

  private boolean tablesAreProtected() {
    try (DynamoDbClient store = DynamoDbLocalServer.shared().client(name)) {
      return Boolean.TRUE.equals(
          store
              .describeTable(r -> r.tableName(name + "-clusters"))
              .table()
              .deletionProtectionEnabled());
    }
  }
}
