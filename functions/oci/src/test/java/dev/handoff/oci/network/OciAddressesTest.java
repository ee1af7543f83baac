package dev.handoff.oci.network;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.AddressesContract;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.attempt.OciTimeouts;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OciAddressesTest extends AddressesContract {

  private final OciFixture.Site site = new OciFixture.Site();
  private OciFixture world = new OciFixture(site);
  private Addresses addresses = world.addresses(OciTimeouts.DEFAULT);

  @BeforeEach
  void makeWorld() {
    world = new OciFixture(site);
    addresses = world.addresses(OciTimeouts.DEFAULT);
  }

  @AfterAll
  void stop() {
    site.close();
  }

  @Override
  protected Addresses addresses() {
    return addresses;
  }

  @Override
  protected ClusterSpec spec() {
    return world.spec;
  }

  /** Excludes a missing private IP, which is created if its subnet exists. */
  @Override
  protected List<Address> missing() {
    return List.of(
        new Address.PublicIp("no-ip", "ocid1.publicip.oc1.local.none", null, null, false),
        Samples.route("no-route", "10.99.0.0/16", List.of("ocid1.routetable.oc1.local.none")));
  }

  @Override
  protected String natGateway() {
    return "ocid1.natgateway.oc1.local.1";
  }

  @Override
  protected void pointElsewhere(Address address) {
    world.moveElsewhere(address);
  }
}
