package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Move;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.testing.Slow;
import dev.handoff.testing.oci.Fault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cloud carries out and answers every call, but later than the usual timeout. */
@Slow
class SlowOciTest {

  @ParameterizedTest
  @ValueSource(ints = {4, 8})
  void aPrivateIpArrivesAfterAtMostTwoCalls(int seconds) {
    try (OciFixture.Site site = new OciFixture.Site()) {
      OciFixture world = new OciFixture(site);
      Addresses addresses =
          OciAddresses.of(site.clients::virtualNetwork, OciTimeouts.DEFAULT, new SystemTime());
      List<Address> ip = List.of(OciFixture.privateIp());
      world.vcn.assign(world.floating, world.n2);
      addresses.locateForDriftCheck(world.spec, ip); // as the schedule has done before the failover
      site.server.faults().always(_ -> true, new Fault.Delay(Duration.ofSeconds(seconds)));

      List<Moved> moved =
          addresses.move(
              world.spec, List.of(new Move(ip.getFirst(), world.node("n1"), true)), () -> true);

      assertEquals(List.of(new Moved.Accepted(ip.getFirst())), moved);
      assertEquals(new Place.AtNode("n1"), addresses.locate(world.spec, ip).getFirst().place());
      assertTrue(world.count("PUT", "privateIps") <= 2);
    }
  }
}
