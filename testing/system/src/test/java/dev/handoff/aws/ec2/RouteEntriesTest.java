package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeRouteTablesResponse;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteOrigin;
import software.amazon.awssdk.services.ec2.model.RouteState;
import software.amazon.awssdk.services.ec2.model.RouteTable;

/** Tests kinds of route entries that moto lacks. They are fakes, added to its route tables. */
@Requires(Tool.MOTO)
final class RouteEntriesTest {
  private static final String SITE = "192.168.50.0/24";
  private static final Route PROPAGATED =
      Route.builder()
          .destinationCidrBlock(SITE)
          .gatewayId("vgw-1")
          .origin(RouteOrigin.ENABLE_VGW_ROUTE_PROPAGATION)
          .build();

  private final List<Route> fakeEntries = new ArrayList<>();
  private final Ec2Fixture network = new Ec2Fixture(AwsServer.require());
  private final Ec2Client ec2 =
      EditedResponses.createClient(
          AwsServer.require(),
          DescribeRouteTablesResponse.class,
          response ->
              response.toBuilder()
                  .routeTables(response.routeTables().stream().map(this::withFakeEntries).toList())
                  .build());
  private final Addresses addresses =
      Ec2Addresses.of(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "none");
  private final Address route = Samples.route("site", SITE, network.tables);

  @AfterEach
  void closeClients() {
    ec2.close();
    network.close();
  }

  @Test
  void createsAStaticRouteBesideAPropagatedOne() {
    fakeEntries.add(PROPAGATED);

    assertEquals(new Moved.Accepted(route), moveRouteTo("n1"));
  }

  @Test
  void aStaticRouteTakesPriorityOverAPropagatedOne() {
    moveRouteTo("n1");
    fakeEntries.add(PROPAGATED);

    assertEquals(new Place.AtNode("n1"), locateRoute());
  }

  @Test
  void aBlackholeRouteIsNotInUseOutsideTheCluster() {
    fakeEntries.add(
        Route.builder()
            .destinationCidrBlock(SITE)
            .natGatewayId("nat-deleted")
            .state(RouteState.BLACKHOLE)
            .build());

    assertNull(assertInstanceOf(Place.Elsewhere.class, locateRoute()).outsideTarget());
  }

  private Moved moveRouteTo(String node) {
    return addresses
        .move(
            network.spec,
            Samples.moves(List.of(route), Samples.node(network.spec, node)),
            () -> true)
        .getFirst();
  }

  private Place locateRoute() {
    return addresses.locate(network.spec, List.of(route)).getFirst().place();
  }

  private RouteTable withFakeEntries(RouteTable table) {
    return table.toBuilder()
        .routes(Stream.concat(fakeEntries.stream(), table.routes().stream()).toList())
        .build();
  }
}
