package dev.handoff.aws.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.RouteTableAssociation;
import software.amazon.awssdk.services.ec2.model.VpcEndpoint;

final class StorePathsTest {

  private static final String ELASTIC_IP = "{type: elastic-ip, allocation: eipalloc-1}";
  private static final String PRIVATE_IP = "{type: private-ip, address: 10.0.0.9, prefix: 24}";
  private static final String NAT = "{type: route, destination: 0.0.0.0/0, tables: [rtb-1]}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ELASTIC_IP + "| igw-1 | available | false",
        ELASTIC_IP + "| igw-1 | deleted | true",
        ELASTIC_IP + "| nat-1 | deleted | false",
        PRIVATE_IP + "| igw-1 | deleted | false",
        NAT + "| nat-1 | deleted | true"
      })
  void warnsOfANodeWhoseOnlyPathMoves(
      String address, String gateway, String endpoint, boolean needsEndpoint) {
    String text =
        """
        cluster: web
        nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
        groups: {web: {resources: {address: %s}}}
        """
            .formatted(address);
    var spec = ((SpecResult.Valid) SpecReader.read("cluster.yaml", text)).spec();
    Instance node =
        Instance.builder()
            .instanceId("i-1")
            .vpcId("vpc-1")
            .subnetId("subnet-1")
            .publicIpAddress("203.0.113.1")
            .build();
    Route.Builder out = Route.builder().destinationCidrBlock("0.0.0.0/0");
    RouteTable table =
        RouteTable.builder()
            .routeTableId("rtb-1")
            .vpcId("vpc-1")
            .associations(RouteTableAssociation.builder().main(true).build())
            .routes(
                (gateway.startsWith("igw") ? out.gatewayId(gateway) : out.natGatewayId(gateway))
                    .build())
            .build();
    VpcEndpoint store = VpcEndpoint.builder().state(endpoint).routeTableIds("rtb-1").build();

    var found =
        new StorePaths(spec, "eu-west-1")
            .findTablesNeedingEndpoint(List.of(node), List.of(table), List.of(store));

    assertEquals(needsEndpoint, found.containsKey("i-1"));
  }
}
