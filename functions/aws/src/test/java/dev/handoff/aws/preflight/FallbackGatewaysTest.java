package dev.handoff.aws.preflight;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.spec.Address;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.model.NatGateway;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.RouteTableAssociation;

final class FallbackGatewaysTest {
  private static final List<RouteTable> VPC =
      List.of(
          RouteTable.builder()
              .routeTableId("rtb-main")
              .vpcId("vpc-1")
              .associations(RouteTableAssociation.builder().main(true).build())
              .build(),
          RouteTable.builder()
              .routeTableId("rtb-public")
              .vpcId("vpc-1")
              .associations(RouteTableAssociation.builder().subnetId("subnet-public").build())
              .build(),
          RouteTable.builder()
              .routeTableId("rtb-private")
              .vpcId("vpc-1")
              .associations(RouteTableAssociation.builder().subnetId("subnet-private").build())
              .build());

  private static final RouteTable FOREIGN =
      RouteTable.builder().routeTableId("rtb-foreign").vpcId("vpc-2").build();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
rtb-private | available | subnet-public  | subnet-public  | is available
rtb-private rtb-deleted | available | subnet-public | subnet-public | is available
rtb-main    | available |                | subnet-public  | is available
rtb-private | deleted   | subnet-public  | subnet-public  | is deleted
rtb-deleted | available | subnet-public  | subnet-public  | is available
rtb-foreign | available | subnet-public  | subnet-public  | is in vpc-1, and not all tables
rtb-private rtb-foreign | available | subnet-public | subnet-public | is in vpc-1, and not all tables
rtb-private | available | subnet-private | subnet-public  | subnet-private uses rtb-private
rtb-main    | available | subnet-other   | subnet-public  | subnet-other uses rtb-main
rtb-private | available | subnet-public  | subnet-private | subnet-private uses rtb-private
""")
  void judgesTheGateway(
      String moved,
      String state,
      @Nullable String subnetOfGateway,
      String subnetOfNode,
      String found) {
    var route =
        new Address.Route("default", "0.0.0.0/0", List.of(moved.split(" ", -1)), false, "nat-1");
    NatGateway gateway =
        NatGateway.builder().vpcId("vpc-1").state(state).subnetId(subnetOfGateway).build();
    List<RouteTable> movedTables =
        Stream.concat(VPC.stream(), Stream.of(FOREIGN))
            .filter(table -> route.tables().contains(table.routeTableId()))
            .toList();

    String result =
        FallbackGateways.checkGateway(route, gateway, movedTables, VPC, List.of(subnetOfNode))
            .map(NetworkFinding::problem)
            .orElse("is available");

    assertTrue(result.contains(found), result);
  }
}
