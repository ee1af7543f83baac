package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.aws.ec2.ExistingInstances;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Tag;

/** Runs against moto. Requests are not recorded: init runs before any shipped policy exists. */
@Isolated("sets the SDK's system properties")
@Requires(Tool.MOTO)
final class InitOnAwsTest {

  private static final String PAIR = "--cloud aws --node lb1 --node lb2 --service haproxy ";
  private static final List<String> KEYS = List.of("aws.accessKeyId", "aws.secretAccessKey");

  private static Map<String, String> environment = Map.of();
  private static List<NodeSpec> nodes = List.of();
  private static String allocation = "";
  private static String nodeIp = "";
  private static String foreignIp = "";
  private static String foreignAllocation = "";
  private static String table = "";

  @TempDir private Path folder = Path.of("");

  @BeforeAll
  static void createAccount() {
    try (ExistingInstances account = new ExistingInstances(Region.EU_NORTH_1)) {
      nodes =
          List.of(
              account.launch("lb1"),
              account.launch("lb2", r -> r.metadataOptions(o -> o.httpTokens("required"))));
      String replaced = String.valueOf(account.launch("lb1").instance());
      account.ec2.terminateInstances(r -> r.instanceIds(replaced));
      account.launch("twin");
      var foreign = account.elasticIp(account.launch("twin"));
      foreignIp = foreign.publicIp();
      foreignAllocation = foreign.allocationId();
      var own = account.elasticIp(nodes.getLast());
      allocation = own.allocationId();
      nodeIp = own.publicIp();
      table = account.routeTable("private");
      environment =
          Map.of("AWS_ENDPOINT_URL", account.endpoint.toString(), "AWS_REGION", "eu-north-1");
    }
  }

  @Test
  void findsTheLiveInstancesAndTheirElasticIp() {
    InitRun run = init(PAIR + "--address elastic-ip");

    assertEquals(nodes, run.spec().nodes());
    assertEquals(new Address.ElasticIp("address", allocation, null, Map.of()), run.address());
  }

  @Test
  void warnsOfANodeThatAcceptsImdsV1() {
    InitRun run = init(PAIR + "--address elastic-ip");

    run.assertPrints("--http-tokens required --instance-id " + nodes.getFirst().instance());
    assertFalse(run.output().contains("lb2 accepts IMDSv1"), run::output);
  }

  @Test
  void warnsBeforeAnElasticIpIsReplaced() {
    InitRun run = init(PAIR + "--address elastic-ip --ip " + foreignIp);

    run.assertPrints("A node also has " + nodeIp + " (" + allocation + ")");
  }

  @Test
  void offersAnAutoScalingGroupAsAPool() {
    try (ExistingInstances account = new ExistingInstances(Region.EU_NORTH_1)) {
      account.pool("fleet");
      account.routeTable("fleet");
    }

    InitRun run =
        init(
            "--cloud aws --cluster shop --address route --ip 0.0.0.0/0 --service none --email none --state-bucket none",
            "flet",
            "fleet",
            "fleet");

    run.assertPrints("become nodes by themselves: fleet");
    run.assertPrints("or one of these Auto Scaling groups: fleet");
    assertEquals(List.of(new PoolSpec("main", "fleet")), run.spec().pools());
    run.assertPrints("handoff enroll --launch-template");
    assertEquals(LinkSpec.DEFAULT, run.spec().beat().link());
  }

  @Test
  void takesThePrefixFromTheSubnet() {
    assertEquals(
        Address.PrivateIp.inboundOnly("address", "10.250.0.50", 25),
        init(PAIR + "--address private-ip --ip 10.250.0.50").address());
  }

  @Test
  void findsARouteTableByName() {
    InitRun run = init(PAIR + "--address route --ip 192.168.9.9 --route-table private");

    assertEquals(
        new Address.Route("address", "192.168.9.9/32", List.of(table), true, null), run.address());
    run.assertPrints(
        "--no-source-dest-check --network-interface-id " + nodes.getFirst().networkInterface());
  }

  @ParameterizedTest
  @CsvSource({
    "--address private-ip --ip 10.250.0.128, is not in the subnet",
    "--address private-ip --ip 10.250.0.11/25, primary IP of node lb2",
    "--address route --ip 0.0.0.0/0, --route-table is missing",
    "--address elastic-ip --ip 203.0.113.1, was not found in eu-north-1",
    "--address elastic-ip --node twin, Which instance in eu-north-1 is node twin?",
    "--address elastic-ip --node c=twin, is ambiguous",
    "--address elastic-ip --node c=lb1, have the same"
  })
  void rejectsWhatIsUnclearOrCannotWork(String options, String message) {
    init(PAIR + options).assertFails(ExitCode.BAD_INPUT, message);
  }

  @Test
  void addsAnEndpointUntilTheSubnetHasANatGatewayOrAnEndpoint() throws IOException {
    try (ExistingInstances account = new ExistingInstances(Region.EU_NORTH_1)) {
      var ec2 = account.ec2;
      NodeSpec first = account.launch("far1");
      account.launch("far2");
      var eni =
          ec2.describeNetworkInterfaces(r -> r.networkInterfaceIds(first.networkInterface()))
              .networkInterfaces()
              .getFirst();
      String own = account.routeTable("own");
      ec2.associateRouteTable(r -> r.routeTableId(own).subnetId(eni.subnetId()));
      String pair = "--cloud aws --node far1,far2 --service none ";
      String privateIp = pair + "--address private-ip --ip 10.250.0.50";
      String route = pair + "--address route --ip 0.0.0.0/0 --route-table own";
      assertEquals("[\"" + own + "\"]", endpointTables(privateIp));

      String nat =
          ec2.createNatGateway(r -> r.subnetId(eni.subnetId())).natGateway().natGatewayId();
      ec2.createRoute(r -> r.routeTableId(own).destinationCidrBlock("0.0.0.0/0").natGatewayId(nat));
      assertEquals("[]", endpointTables(privateIp));
      assertEquals("[\"" + own + "\"]", endpointTables(route), "Handoff replaces that route");

      ec2.createVpcEndpoint(r ->
          r.vpcId(eni.vpcId()).serviceName("com.amazonaws.eu-north-1.dynamodb").routeTableIds(own));
      assertEquals("[]", endpointTables(route));
    }
  }

  private String endpointTables(String options) throws IOException {
    Path parent = folder;
    folder = Files.createTempDirectory(parent, "web");
    InitRun run = init(options);
    folder = parent;
    assertEquals(ExitCode.DONE, run.code(), run::output);
    return Files.readString(run.folder().resolve("terraform.tfvars"))
        .replaceFirst("(?s).*dynamodb_route_tables = ", "")
        .strip();
  }

  @Test
  void refusesAnAddressOfAnotherInstallation() {
    try (ExistingInstances account = new ExistingInstances(Region.EU_NORTH_1)) {
      String taken = account.elasticIp(account.launch("other")).allocationId();
      account.ec2.createTags(
          r -> r.resources(taken).tags(Tag.builder().key("handoff").value("old").build()));

      init(PAIR + "--address elastic-ip --ip " + taken)
          .assertFails(ExitCode.BAD_INPUT, taken + " belongs to the installation 'old'");
    }
  }

  @Test
  void aFurtherClusterMayNotTakeNodesThatHaveNoTagYet() {
    init(PAIR + "--cluster web --address elastic-ip");

    InitRun run = addCluster("lb1,lb2", "10.250.0.50");

    assertEquals(ExitCode.BAD_INPUT, run.code(), run::output);
    run.assertPrints(nodes.getFirst().instance() + " belongs to the cluster 'web'");
  }

  @Test
  void aFurtherClusterMayHaveTheSamePrivateIpOnlyInAnotherSubnet() {
    try (ExistingInstances vpc = new ExistingInstances(Region.EU_NORTH_1);
        ExistingInstances twinVpc = new ExistingInstances(Region.EU_NORTH_1)) {
      List.of("web1", "web2", "near1", "near2").forEach(vpc::launch);
      List.of("apart1", "apart2").forEach(twinVpc::launch);
    }
    init("--cloud aws --node web1,web2 --service none --address private-ip --ip 10.250.0.50");

    InitRun near = addCluster("near1,near2", "10.250.0.50");
    InitRun apart = addCluster("apart1,apart2", "10.250.0.50");

    near.assertPrints("the private IP 10.250.0.50 belongs to the cluster");
    assertEquals(ExitCode.DONE, apart.code(), apart::output);
  }

  @Test
  void aFurtherClusterMayTakeNeitherAPoolNorItsMembers() {
    String member;
    try (ExistingInstances account = new ExistingInstances(Region.EU_NORTH_1)) {
      account.pool("herd");
      account.routeTable("herd");
      Filter inGroup =
          Filter.builder().name("tag:aws:autoscaling:groupName").values("herd").build();
      member =
          account
              .ec2
              .describeInstances(r -> r.filters(inGroup))
              .reservations()
              .getFirst()
              .instances()
              .getFirst()
              .instanceId();
    }
    String route = " --service none --address route --route-table herd --ip ";
    InitRun first = init("--cloud aws --node herd" + route + "192.168.9.1");
    assertEquals(ExitCode.DONE, first.code(), first::output);

    init("--add-cluster api --node herd" + route + "192.168.9.2")
        .assertPrints("the Auto Scaling group herd belongs to the cluster");
    init("--add-cluster api --node b=" + member + ",lb1" + route + "192.168.9.2")
        .assertPrints("the instance " + member + " belongs to the cluster");
  }

  private InitRun addCluster(String names, String ip) {
    return init(
        "--add-cluster api --service none --address private-ip --node %s --ip %s"
            .formatted(names, ip));
  }

  @Test
  void refusesANatInTheRouteTableOfItsOwnSubnet() {
    try (ExistingInstances account = new ExistingInstances(Region.EU_NORTH_1)) {
      account.launch("nat1");
      account.launch("nat2");
      String own = account.routeTable("public");
      account.makeSubnetPublic(own);
      String free = account.ec2.allocateAddress(r -> r.domain("vpc")).allocationId();

      init("--cloud aws --node nat1,nat2 --address nat-gateway --route-table public --ip " + free)
          .assertFails(ExitCode.BAD_INPUT, own + " would cut node nat1 off");
    }
  }

  @Test
  void asksAgainAfterAWrongAnswer() {
    InitRun run =
        init(
            "",
            "gcp",
            "aws",
            "shop",
            "lb1, b",
            "twin",
            "lb2",
            "elastic-ip",
            "",
            "nginx",
            "443",
            "",
            "");

    assertEquals(nodes.getLast().instance(), run.spec().node("b").orElseThrow().instance());
    assertEquals(allocation, run.address().displayName());
  }

  @Test
  void fillsInThePlaceholdersOfAnImport() throws IOException {
    Path crm =
        Files.writeString(
            folder.resolve("crm.txt"),
            """
            node 1: lb1
            node 2: lb10
            primitive eip ocf:heartbeat:awseip params elastic_ip=%s
            property cib-bootstrap-options: cluster-name=shop stonith-enabled=false
            """
                .formatted(foreignIp));

    InitRun run = init("--cloud aws --node lb10=lb2 --from-pacemaker " + crm);

    assertEquals(
        nodes.getLast().networkInterface(), run.spec().nodes().getLast().networkInterface());
    assertEquals(foreignAllocation, run.address().displayName());
    assertFalse(run.output().matches("(?si).*fill.in.*"), run::output);
  }

  private InitRun init(String options, String... answers) {
    List<String> unset = KEYS.stream().filter(key -> System.getProperty(key) == null).toList();
    unset.forEach(key -> System.setProperty(key, "test"));
    try {
      return InitRun.of(environment, folder, options, answers);
    } finally {
      unset.forEach(System::clearProperty);
    }
  }
}
