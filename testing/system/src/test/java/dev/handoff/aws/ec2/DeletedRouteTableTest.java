package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Move;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** A route points to n1 in two tables, and then the second table is deleted. */
@Requires(Tool.MOTO)
final class DeletedRouteTableTest {

  private final Ec2Fixture fixture = new Ec2Fixture(AwsServer.require());
  private final AwsFaults front = AwsFaults.before(AwsServer.require());
  private final Ec2Client ec2 = Ec2Fixture.clientOfFunction(front.endpoint(), Ec2Timeouts.DEFAULT);
  private final Addresses cloud =
      Ec2Addresses.of(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "none");
  private final Address.Route route =
      new Address.Route("route", "192.168.1.0/24", fixture.tables, false, fixture.natGateway());
  private final List<Moved> accepted = List.of(new Moved.Accepted(route));

  @BeforeEach
  void deleteOneTable() {
    moveTo("n1", false);
    fixture.ec2.deleteRouteTable(r -> r.routeTableId(fixture.tables.getLast()));
  }

  @AfterEach
  void stop() {
    ec2.close();
    front.close();
    fixture.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theRouteMovesInTheOtherTable(boolean fromAnotherNode) {
    assertEquals(accepted, moveTo("n2", fromAnotherNode));
    assertEquals(new Place.AtNode("n2"), place());
  }

  @Test
  void theDryRunOfASwitchoverPasses() {
    assertEquals(
        accepted, cloud.dryRun(fixture.spec, List.of(route), Samples.node(fixture.spec, "n2")));
  }

  @Test
  void theRouteFallsBackInTheOtherTable() {
    assertEquals(accepted, cloud.fallBack(fixture.spec, List.of(route), () -> true));
    assertInstanceOf(Place.AtFallback.class, place());
  }

  @Test
  void theRouteIsReleasedInTheOtherTable() {
    assertEquals(accepted, cloud.release(fixture.spec, List.of(route), () -> true));
    assertEquals(new Place.Nowhere(), place());
  }

  @Test
  void aRefusalInTheOtherTableStillRefusesTheMove() {
    front.always("ReplaceRoute", AwsFaults.Fault.FORBID);

    assertInstanceOf(Moved.Refused.class, moveTo("n2", true).getFirst());
  }

  @Test
  void noTableIsSkippedIfTheTablesCannotBeListed() {
    front.always("DescribeRouteTables", AwsFaults.Fault.FORBID);

    assertInstanceOf(Moved.Refused.class, moveTo("n2", true).getFirst());
  }

  private List<Moved> moveTo(String node, boolean fromAnotherNode) {
    Move move = new Move(route, Samples.node(fixture.spec, node), fromAnotherNode);
    return cloud.move(fixture.spec, List.of(move), () -> true);
  }

  private Place place() {
    return cloud.locate(fixture.spec, List.of(route)).getFirst().place();
  }
}
