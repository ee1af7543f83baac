package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.AwsFaults;
import dev.handoff.testing.aws.AwsFaults.Fault;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Injects faults that moto cannot produce, using a {@link AwsFaults}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests, or all are skipped
@Requires(Tool.MOTO)
class Ec2FaultsTest {

  private static final Ec2Timeouts BRIEF =
      new Ec2Timeouts(
          Duration.ofSeconds(2),
          Duration.ofSeconds(3),
          Duration.ofSeconds(1),
          Duration.ofSeconds(10));

  private AwsFaults front;
  private Ec2Fixture world;
  private Ec2Client ec2;
  private Addresses addresses;

  @BeforeAll
  void start() {
    URI behind = AwsServer.require();
    front = AwsFaults.before(behind);
    world = new Ec2Fixture(behind);
    ec2 = Ec2Fixture.clientOfFunction(front.endpoint(), BRIEF);
    addresses = Ec2Addresses.of(new Ec2Calls(ec2, BRIEF, new SystemTime()), "none");
  }

  @BeforeEach
  void heal() {
    front.heal();
  }

  @AfterAll
  void stop() {
    if (front != null) {
      ec2.close();
      world.close();
      front.close();
    }
  }

  @Test
  void retriesThrottledMoveUntilAccepted() {
    elsewhere();
    front.next("AssociateAddress", Fault.THROTTLE, Fault.THROTTLE);

    assertEquals(new Moved.Accepted(world.eip()), move(world.eip()));
    assertEquals(3, front.calls("AssociateAddress").size());
    assertEquals(eniOf("n1"), world.interfaceOfElasticIp());
  }

  @Test
  void anEndlesslyThrottledMoveIsNeitherRefusedNorUnknown() {
    elsewhere();
    front.always("AssociateAddress", Fault.THROTTLE);

    Moved.Throttled throttled = assertInstanceOf(Moved.Throttled.class, move(world.eip()));

    assertTrue(throttled.detail().contains("RequestLimitExceeded"), throttled.detail());
    assertTrue(front.calls("AssociateAddress").size() > 1);
  }

  @Test
  void aMoveWhoseReplyIsAlwaysLostIsReadBack() {
    elsewhere();
    front.always("AssociateAddress", Fault.LOSE_REPLY);

    assertEquals(new Moved.Accepted(world.eip()), move(world.eip()));
  }

  @Test
  void unansweredMoveIsUnknown() {
    elsewhere();
    front.always("AssociateAddress", Fault.HANG);

    Moved.Unknown unknown = assertInstanceOf(Moved.Unknown.class, move(world.eip()));

    assertTrue(unknown.detail().contains("AssociateAddress: no answer"), unknown.detail());
    assertEquals(world.foreign, world.interfaceOfElasticIp());
  }

  @Test
  void nonXmlReplyCountsAsNoReply() {
    elsewhere();
    front.next("AssociateAddress", Fault.GARBAGE);

    assertEquals(new Moved.Accepted(world.eip()), move(world.eip()));
    assertEquals(2, front.calls("AssociateAddress").size());
  }

  @Test
  void aForbiddenMoveIsRefusedAtOnceAndSaysSo() {
    elsewhere();
    front.always("AssociateAddress", Fault.FORBID);

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(world.eip()));

    assertTrue(refused.detail().contains("UnauthorizedOperation"), refused.detail());
    assertTrue(refused.detail().contains("not permitted"), refused.detail());
    assertEquals(1, front.calls("AssociateAddress").size());
  }

  @Test
  void rejectedCredentialsAreRetried() {
    elsewhere();
    front.next("AssociateAddress", Fault.AUTH_FAILURE);

    assertEquals(new Moved.Accepted(world.eip()), move(world.eip()));
    assertEquals(2, front.calls("AssociateAddress").size());
  }

  @Test
  void credentialsThatStayRejectedAreRefusedAsAuthFailure() {
    elsewhere();
    front.always("AssociateAddress", Fault.AUTH_FAILURE);

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(world.eip()));

    assertTrue(refused.detail().contains("AssociateAddress: AuthFailure"), refused.detail());
  }

  /** The SDK and the JDK's HTTP client can both repeat a call by themselves. */
  @ParameterizedTest
  @EnumSource(
      names = {
        "THROTTLE",
        "SERVER_ERROR",
        "AUTH_FAILURE",
        "LOSE_REPLY",
        "HANG",
        "STALL",
        "GARBAGE"
      })
  void noAttemptFollowsOnceANewerEvaluationHasTakenOver(Fault fault) {
    elsewhere();
    front.always("AssociateAddress", fault);

    addresses.move(
        world.spec,
        Samples.moves(List.of(world.eip()), node("n1")),
        () -> front.calls("AssociateAddress").isEmpty());

    assertEquals(1, front.calls("AssociateAddress").size());
  }

  @Test
  void anAnswerThatStallsEndsAtTheTimeout() {
    elsewhere();
    front.next("AssociateAddress", Fault.STALL);

    assertInstanceOf(Moved.Unknown.class, move(world.eip()));
  }

  @Test
  void skipsAddressAlreadyInPlace() {
    move(world.eip());
    front.heal();

    assertEquals(new Moved.Accepted(world.eip()), move(world.eip()));
    assertEquals(List.of(), front.calls("AssociateAddress"));
  }

  @Test
  void aMoveDoesNotNeedToReadFirst() {
    elsewhere();
    front.always("DescribeAddresses", Fault.FORBID);

    assertEquals(new Moved.Accepted(world.eip()), move(world.eip()));
    assertEquals(eniOf("n1"), world.interfaceOfElasticIp());
  }

  @Test
  void theCallNamesTheInterfaceAndAllowsReassociation() {
    elsewhere();
    Address.ElasticIp bound =
        new Address.ElasticIp("bound", world.allocation, "10.0.0.77", Map.of());

    move(bound);

    String body = front.calls("AssociateAddress").getFirst().body();
    assertTrue(body.contains("NetworkInterfaceId=" + eniOf("n1")), body);
    assertTrue(body.contains("AllowReassociation=true"), body);
    assertTrue(body.contains("PrivateIpAddress=10.0.0.77"), body);
    assertFalse(body.contains("InstanceId"), body);
  }

  @Test
  void theCallNamesThePrivateIpOfTheTarget() {
    elsewhere();

    move(
        new Address.ElasticIp(
            "bound",
            world.allocation,
            null,
            Map.of("n0", "10.0.1.77", "n1", "10.0.0.77", "n2", "10.0.2.77")));

    String body = front.calls("AssociateAddress").getFirst().body();
    assertTrue(body.contains("PrivateIpAddress=10.0.0.77"), body);
  }

  @Test
  void anElasticIpOnAnotherPrivateIpOfTheNodeIsNotInPlace() {
    move(world.eip());
    Address bound =
        new Address.ElasticIp("bound", world.allocation, null, Map.of("n1", "10.0.0.77"));

    assertInstanceOf(
        Place.Elsewhere.class, addresses.locate(world.spec, List.of(bound)).getFirst().place());
  }

  @Test
  void newerEvaluationStopsRetries() {
    elsewhere();
    front.always("AssociateAddress", Fault.THROTTLE);
    AtomicInteger asked = new AtomicInteger();

    Moved result =
        addresses
            .move(
                world.spec,
                Samples.moves(List.of(world.eip()), node("n1")),
                () -> asked.incrementAndGet() < 4)
            .getFirst();

    assertEquals(new Moved.NotCurrent(world.eip()), result);
    assertEquals(2, front.calls("AssociateAddress").size());
  }

  @Test
  void makesNoCallIfCurrentCheckFails() {
    elsewhere();

    Moved result =
        addresses
            .move(
                world.spec,
                Samples.moves(List.of(world.eip()), node("n1")),
                () -> {
                  throw new CloudUnavailableException(
                      "the store is away", new IllegalStateException());
                })
            .getFirst();

    assertInstanceOf(Moved.Unknown.class, result);
    assertEquals(List.of(), front.calls("AssociateAddress"));
  }

  @Test
  void eachTableIsAttemptedAndNamed() {
    front.next("CreateRoute", Fault.FORBID);

    Moved.Refused refused =
        assertInstanceOf(
            Moved.Refused.class, move(Samples.route("half", "192.168.7.1/32", world.tables)));

    assertTrue(world.tables.stream().allMatch(refused.detail()::contains), refused.detail());
    assertTrue(refused.detail().contains(": done"), refused.detail());
    assertTrue(refused.detail().contains(": CreateRoute: UnauthorizedOperation"), refused.detail());
  }

  /** In a very large account, EC2 refuses a listing of interfaces that is not paginated. */
  @Test
  void interfacesAreListedInPages() {
    addresses.locate(world.spec, List.of(world.privateIp()));

    assertEquals(
        List.of(true),
        front.calls("DescribeNetworkInterfaces").stream()
            .map(call -> call.body().contains("MaxResults="))
            .distinct()
            .toList());
  }

  @Test
  void splitRouteIsElsewhereAndListsTargets() {
    Address.Route both = Samples.route("both", "192.168.8.1/32", world.tables);
    Address.Route one = Samples.route("one", "192.168.8.1/32", List.of(world.tables.getFirst()));
    move(one);

    Place place = addresses.locate(world.spec, List.of(both)).getFirst().place();

    String detail = assertInstanceOf(Place.Elsewhere.class, place).detail();
    assertEquals("n1 in " + world.tables.get(0) + ", nothing in " + world.tables.get(1), detail);
  }

  @Test
  void createsMissingRouteEvenIfTableIsUnreadable() {
    front.always("DescribeRouteTables", Fault.FORBID);
    Address.Route route = Samples.route("new", "192.168.9.1/32", world.tables);

    assertEquals(new Moved.Accepted(route), move(route));

    front.heal();
    assertEquals(
        new Place.AtNode("n1"), addresses.locate(world.spec, List.of(route)).getFirst().place());
  }

  @Test
  void aRouteWhoseReplyIsAlwaysLostIsReadBack() {
    Address.Route route = Samples.route("lost", "192.168.10.1/32", world.tables);
    front.always("CreateRoute", Fault.LOSE_REPLY);

    assertEquals(new Moved.Accepted(route), move(route));
  }

  @Test
  void routesNameTheirDestinationByItsKind() {
    // moto cannot replace a route by prefix list, so only the request is looked at.
    for (Map.Entry<String, String> kind :
        Map.of(
                "pl-0123", "DestinationPrefixListId=pl-0123",
                "2001:db8::/64", "DestinationIpv6CidrBlock=2001%3Adb8%3A%3A%2F64",
                "10.8.0.0/16", "DestinationCidrBlock=10.8.0.0%2F16")
            .entrySet()) {
      front.heal();
      front.always("CreateRoute", Fault.FORBID);

      move(Samples.route("r", kind.getKey(), List.of(world.tables.getFirst())));

      String body = front.calls("CreateRoute").getFirst().body();
      assertTrue(body.contains(kind.getValue()), body);
      assertTrue(body.contains("NetworkInterfaceId=" + eniOf("n1")), body);
    }
  }

  @Test
  void aPrivateIpMovesByOneCallThatAllowsReassignment() {
    move(world.privateIp());

    String body = front.calls("AssignPrivateIpAddresses").getFirst().body();
    assertTrue(body.contains("AllowReassignment=true"), body);
    assertTrue(body.contains("PrivateIpAddress.1=" + world.privateIp().address()), body);
    assertEquals(List.of(), front.calls("UnassignPrivateIpAddresses"));
  }

  @Test
  void anIpv6AddressIsTakenFromItsHolderFirst() {
    Address.PrivateIp v6 = Address.PrivateIp.inboundOnly("v6", "2001:db8::200", null);
    world.ec2.assignIpv6Addresses(
        r -> r.networkInterfaceId(eniOf("n2")).ipv6Addresses(v6.address()));
    assertEquals(
        new Place.AtNode("n2"), addresses.locate(world.spec, List.of(v6)).getFirst().place());

    assertEquals(new Moved.Accepted(v6), move(v6));

    assertEquals(1, front.calls("UnassignIpv6Addresses").size());
    assertEquals(
        new Place.AtNode("n1"), addresses.locate(world.spec, List.of(v6)).getFirst().place());
  }

  @Test
  void refusesNodeWithoutInterfaceWithReason() {
    NodeSpec bare = NodeSpec.declared("bare", "i-1", null, Map.of());

    Moved result =
        addresses
            .move(world.spec, Samples.moves(List.of(world.eip()), bare), () -> true)
            .getFirst();

    assertTrue(assertInstanceOf(Moved.Refused.class, result).detail().contains("interface"));
  }

  @Test
  void anAddressOfAnotherCloudIsRefusedAndUnreadable() {
    Address foreign = new Address.PublicIp("pub", "ocid1.publicip", null, null, false);

    assertInstanceOf(Moved.Refused.class, move(foreign));
    assertInstanceOf(
        Place.Unreadable.class, addresses.locate(world.spec, List.of(foreign)).getFirst().place());
  }

  @Test
  void placesAreUnreadableWhenEc2Refuses() {
    List.of("DescribeAddresses", "DescribeRouteTables", "DescribeNetworkInterfaces")
        .forEach(action -> front.always(action, Fault.FORBID));
    ClusterSpec spec = world.spec;

    addresses
        .locate(spec, spec.addresses().toList())
        .forEach(located -> assertInstanceOf(Place.Unreadable.class, located.place()));
  }

  @Test
  void manyAddressesAreLocatedByOneCallOfEachKind() {
    List<Address> many =
        IntStream.range(0, 150)
            .<Address>mapToObj(i -> new Address.ElasticIp("e" + i, "eipalloc-" + i, null, Map.of()))
            .toList();

    assertEquals(150, addresses.locate(world.spec, many).size());
    assertEquals(1, front.calls("DescribeAddresses").size());
  }

  private void elsewhere() {
    world.pointElsewhere(world.eip());
  }

  private Moved move(Address address) {
    return addresses
        .move(world.spec, Samples.moves(List.of(address), node("n1")), () -> true)
        .getFirst();
  }

  private NodeSpec node(String name) {
    return Samples.node(world.spec, name);
  }

  private String eniOf(String name) {
    return String.valueOf(node(name).networkInterface());
  }
}
