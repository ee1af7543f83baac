package dev.handoff.oci.network;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.testing.oci.Fault;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** Base class for fault tests. Each test gets its own network. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OciFaults {

  /** Time for one attempt only. */
  static final OciTimeouts SINGLE_ATTEMPT =
      new OciTimeouts(Duration.ZERO, Duration.ZERO, Duration.ofMillis(1), Duration.ofSeconds(9));

  private final OciFixture.Site site = new OciFixture.Site();
  OciFixture fixture = new OciFixture(site);
  Addresses addresses = fixture.addresses(OciTimeouts.DEFAULT);

  @BeforeEach
  void makeWorld() {
    site.server.faults().heal();
    site.server.policy(request -> true);
    site.vcn.slowPublicIps(1);
    site.vcn.failSilently(0);
    fixture = new OciFixture(site);
    addresses = fixture.addresses(OciTimeouts.DEFAULT);
  }

  @AfterAll
  void stop() {
    site.close();
  }

  Moved move(Address address, String node) {
    return move(address, node, () -> true);
  }

  Moved move(Address address, String node, BooleanSupplier current) {
    return addresses
        .move(fixture.spec, Samples.moves(List.of(address), fixture.node(node)), current)
        .getFirst();
  }

  Moved release(Address address) {
    return addresses.release(fixture.spec, List.of(address), () -> true).getFirst();
  }

  Place place(Address address) {
    return addresses.locate(fixture.spec, List.of(address)).getFirst().place();
  }

  void always(String method, String collection, Fault fault) {
    fixture.server.faults().always(OciFixture.calls(method, collection), fault);
  }

  void next(String method, String collection, Fault... faults) {
    fixture.server.faults().next(OciFixture.calls(method, collection), faults);
  }

  int count(String method, String collection) {
    return fixture.count(method, collection);
  }
}
