package dev.handoff.aws.ec2;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.preflight.FallbackGateways;
import dev.handoff.controller.DeletedResourcesContract;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.dispatch.preflight.InspectionReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import software.amazon.awssdk.services.ec2.Ec2Client;

/**
 * A node's interface stands for its instance, because moto keeps the interface of a terminated
 * instance. The {@code private-ip} of an Elastic IP has no row, because moto ignores it.
 */
@SuppressWarnings("NullAway.Init") // set before each test, or it is skipped
@Requires(Tool.MOTO)
final class Ec2DeletedResourcesTest extends DeletedResourcesContract {

  private static final String INSTALLATION = "none";

  private Ec2Fixture fixture;
  private Ec2Client ec2;
  private Ec2Calls calls;
  private String gateway;

  @BeforeEach
  void createNetwork() {
    fixture = new Ec2Fixture(AwsServer.require());
    ec2 = Ec2Fixture.clientOfFunction(AwsServer.require(), Ec2Timeouts.DEFAULT);
    calls = new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime());
    gateway = fixture.natGateway();
    fixture.setSourceCheck(fixture.foreign, false);
    fixture.tables.forEach(fixture::tag);
    nodes().forEach(node -> fixture.tag(interfaceOf(node)));
  }

  @AfterEach
  void stop() {
    if (ec2 != null) {
      ec2.close();
      fixture.close();
    }
  }

  @Override
  protected Addresses cloud() {
    return Ec2Addresses.of(calls, INSTALLATION);
  }

  @Override
  protected ClusterRecord withScheduledFindings(ClusterRecord record) {
    // The other reads would fail from the start, because these nodes have no instances.
    var fallbacks = new InspectionReport(FallbackGateways.findProblems(record.spec(), calls));
    return new DryRuns(calls, INSTALLATION)
        .checkFailover(record)
        .orElseThrow()
        .applyTo(fallbacks.applyTo(record));
  }

  @Override
  protected List<NodeSpec> nodes() {
    return List.of(
        Samples.node(fixture.spec, "n1"),
        Samples.node(fixture.spec, "n2"),
        NodeSpec.declared("n3", "i-3", fixture.foreign, Map.of()));
  }

  @Override
  protected List<Address> addresses() {
    List<String> shared = List.of(fixture.tables.getFirst());
    return List.of(
        fixture.eip(),
        fixture.privateIp(),
        fixture.route(),
        new Address.Route("second", "192.168.2.0/24", shared, false, gateway));
  }

  @Override
  protected List<Deletion> deletions() {
    return List.of(
        Deletion.of("an Elastic IP", this::releaseElasticIp, "eip"),
        Deletion.of("a private IP", this::unassignPrivateIp),
        Deletion.of("one of two route tables", () -> deleteTable(1)),
        Deletion.of("the only table of one route", () -> deleteTable(0), "second"),
        Deletion.of("a route's fallback", this::deleteGateway),
        Deletion.of("the owner's interface", () -> deleteInterface(0)),
        Deletion.of("a backup's interface", () -> deleteInterface(1)));
  }

  private String releaseElasticIp() {
    fixture.ec2.releaseAddress(r -> r.allocationId(fixture.allocation));
    return fixture.allocation;
  }

  private String unassignPrivateIp() {
    String address = fixture.privateIp().address();
    fixture.ec2.unassignPrivateIpAddresses(
        r -> r.networkInterfaceId(interfaceOf(nodes().getFirst())).privateIpAddresses(address));
    return address;
  }

  private String deleteTable(int index) {
    fixture.ec2.deleteRouteTable(r -> r.routeTableId(fixture.tables.get(index)));
    return fixture.tables.get(index);
  }

  private String deleteGateway() {
    fixture.ec2.deleteNatGateway(r -> r.natGatewayId(gateway));
    return gateway;
  }

  private String deleteInterface(int node) {
    String id = interfaceOf(nodes().get(node));
    fixture.ec2.deleteNetworkInterface(r -> r.networkInterfaceId(id));
    return id;
  }

  private static String interfaceOf(NodeSpec node) {
    return Objects.requireNonNull(node.networkInterface());
  }
}
