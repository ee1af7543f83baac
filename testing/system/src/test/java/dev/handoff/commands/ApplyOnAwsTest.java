package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.ec2.Ec2Pools;
import dev.handoff.aws.ec2.ExistingInstances;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.model.Filter;

/**
 * Tests what {@code handoff apply} checks in EC2, which is moto. The function is a fake that
 * accepts every spec.
 */
@Isolated("sets the SDK's system properties")
@SuppressWarnings("NullAway.Init") // set before each test
@Requires(Tool.MOTO)
final class ApplyOnAwsTest {
  private static final String DEFAULT_ROUTE = "0.0.0.0/0";

  private final ExistingInstances account = new ExistingInstances(DynamoDbLocalServer.REGION);
  private final AwsFaults ec2 = AwsFaults.before(account.endpoint);
  private final NodeSpec node = account.launch("oak");
  private final String table = account.routeTable("clients");
  private final String nodes =
      "nodes: {oak: {instance: %s, interface: %s}}\n"
          .formatted(node.instance(), node.networkInterface());

  @TempDir private Path home;
  private TestInstallation installation;

  @BeforeEach
  void install() {
    installation = new TestInstallation(home);
    installation.environment.put("AWS_ENDPOINT_URL_EC2", ec2.endpoint().toString());
    installation.front.function(
        call -> call.returns(Json.write(new Reply.Done("stored"), Reply.class)));
  }

  @AfterEach
  void closeClients() {
    installation.close();
    ec2.close();
    account.close();
  }

  @Test
  void theDryRunNamesThePresentTarget() throws IOException {
    String gateway = routeToNatGateway();

    assertApplyExits(ExitCode.DONE, nodes, groupWithRoute(""), "--dry-run");

    assertPrinted("0.0.0.0/0 in %s is TAKEN from %s".formatted(table, gateway));
  }

  @Test
  void asksBeforeAFirstSpecTakesARoute() throws IOException {
    routeToNatGateway();

    assertApplyExits(ExitCode.BAD_INPUT, nodes, groupWithRoute(""));

    assertPrinted("add --yes");
    assertEquals(List.of(), installation.front.invoked());
  }

  @Test
  void asksBeforeALiveClusterTakesAnElasticIp() throws IOException {
    addClusterWithRoute(node);
    NodeSpec stranger = account.launch("stranger");
    var ip = account.elasticIp(stranger);

    assertApplyExits(ExitCode.BAD_INPUT, nodes, groupWithElasticIp(ip.allocationId()));

    assertPrinted(ip.publicIp() + " is TAKEN from " + stranger.networkInterface());
  }

  @Test
  void doesNotAskAboutTheFallbackGateway() throws IOException {
    String gateway = routeToNatGateway();

    assertApplyExits(ExitCode.DONE, nodes, groupWithRoute(", fallback: " + gateway));
  }

  @Test
  void doesNotAskAboutARouteOfTheLiveSpec() throws IOException {
    addClusterWithRoute(node);
    routeToNatGateway();

    assertApplyExits(ExitCode.DONE, nodes, groupWithRoute(""));
  }

  @Test
  void doesNotAskAboutANodeThatTheSpecReplaces() throws IOException {
    NodeSpec replaced = account.launch("elm");
    addClusterWithRoute(replaced);

    assertApplyExits(
        ExitCode.DONE, nodes, groupWithElasticIp(account.elasticIp(replaced).allocationId()));
  }

  @Test
  void doesNotAskAboutAPoolMemberThatHasYetToJoin() throws IOException {
    String pools = createPool();
    Filter ofPool = Filter.builder().name("tag:" + Ec2Pools.GROUP_TAG).values(table).build();
    String member =
        account
            .ec2
            .describeInstances(r -> r.filters(ofPool))
            .reservations()
            .getFirst()
            .instances()
            .getFirst()
            .networkInterfaces()
            .getFirst()
            .networkInterfaceId();
    account.ec2.createRoute(
        r -> r.routeTableId(table).destinationCidrBlock(DEFAULT_ROUTE).networkInterfaceId(member));

    assertApplyExits(ExitCode.DONE, pools, groupWithRoute(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--yes", "--dry-run"})
  void refusesTheDefaultRouteThatANodesOwnPublicIpNeeds(String option) throws IOException {
    account.makeSubnetPublic(table);
    account.elasticIp(node);

    assertApplyExits(ExitCode.BAD_INPUT, nodes, groupWithRoute(""), option);

    assertPrinted(table + " would cut node oak off");
  }

  @Test
  void refusesTheDefaultRouteThatTheElasticIpOfAPoolNeeds() throws IOException {
    account.makeSubnetPublic(table);
    String free = account.ec2.allocateAddress(r -> r.domain("vpc")).allocationId();

    assertApplyExits(
        ExitCode.BAD_INPUT, createPool(), groupWithRoute("") + groupWithElasticIp(free), "--yes");

    assertPrinted(table + " would cut node i-");
  }

  @Test
  void refusesTheIpv6DefaultRouteThatANodesOwnIpv6AddressNeeds() throws IOException {
    String group = groupWithTheNodesIpv6DefaultRoute();
    account.ec2.assignIpv6Addresses(
        r -> r.networkInterfaceId(node.networkInterface()).ipv6Addresses("2001:db8::11"));

    assertApplyExits(ExitCode.BAD_INPUT, nodes, group, "--yes");

    assertPrinted("moving ::/0 in " + table + " would cut node oak off");
  }

  @Test
  void acceptsTheIpv6DefaultRouteOfANodeWithOnlyIpv4() throws IOException {
    String group = groupWithTheNodesIpv6DefaultRoute();
    account.elasticIp(node);

    assertApplyExits(ExitCode.DONE, nodes, group, "--yes");
  }

  private String groupWithTheNodesIpv6DefaultRoute() {
    String gateway = account.makeSubnetPublic(table);
    account.ec2.createRoute(
        r -> r.routeTableId(table).destinationIpv6CidrBlock("::/0").gatewayId(gateway));
    return groupWithRoute("").replace(DEFAULT_ROUTE, "'::/0'");
  }

  @Test
  void warnsOfStopProtectionIfTheSpecFences() throws IOException {
    account.ec2.modifyInstanceAttribute(
        r -> r.instanceId(node.instance()).disableApiStop(on -> on.value(true)));

    assertApplyExits(ExitCode.DONE, "fence: stop\n" + nodes, groupWithRoute(""));

    assertPrinted("warning: " + node.instance() + " (node oak) has stop protection");
  }

  @Test
  void appliesWithAWarningIfStopProtectionCannotBeRead() throws IOException {
    ec2.always("DescribeInstanceAttribute", AwsFaults.Fault.FORBID);

    assertApplyExits(ExitCode.DONE, "fence: stop\n" + nodes, groupWithRoute(""));

    assertPrinted("warning: cannot read the nodes' stop protection");
  }

  /** Returns the spec's line for a new pool. It is named after the table, which is unique. */
  private String createPool() {
    account.pool(table);
    return "pools: {main: {auto-scaling-group: " + table + "}}\n";
  }

  private void addClusterWithRoute(NodeSpec onlyNode) {
    var route = Samples.route("old", DEFAULT_ROUTE, List.of(table));
    installation.addCluster(Samples.spec("web", List.of(onlyNode), List.of(route)));
  }

  private String routeToNatGateway() {
    String gateway = account.createNatGateway();
    account.ec2.createRoute(
        r -> r.routeTableId(table).destinationCidrBlock(DEFAULT_ROUTE).natGatewayId(gateway));
    return gateway;
  }

  private String groupWithRoute(String moreKeys) {
    return "  out: {resources: {default: {type: route, destination: 0.0.0.0/0, tables: [%s]%s}}}\n"
        .formatted(table, moreKeys);
  }

  private static String groupWithElasticIp(String allocation) {
    return "  front: {resources: {public: {type: elastic-ip, allocation: " + allocation + "}}}\n";
  }

  private void assertApplyExits(int code, String machines, String groups, String... options)
      throws IOException {
    Path file =
        Files.writeString(
            home.resolve("cluster.yaml"), "cluster: web\n" + machines + "groups:\n" + groups);
    String[] arguments =
        Stream.concat(Stream.of("apply", file.toString()), Stream.of(options))
            .toArray(String[]::new);
    assertEquals(code, installation.handoff(arguments), this::output);
  }

  private void assertPrinted(String text) {
    assertTrue(output().contains(text), this::output);
  }

  private String output() {
    return installation.out() + installation.err();
  }
}
