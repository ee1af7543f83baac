package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.operation.AddedAddresses;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AddedAddressesTest {
  @Test
  void aRouteIsAddedOnlyInItsNewTable() {
    ClusterSpec live = specWith(routeIn("rtb-1"));

    assertEquals(
        List.of(routeIn("rtb-2")),
        AddedAddresses.between(live, specWith(routeIn("rtb-1", "rtb-2"))));
  }

  @Test
  void aRenamedAddressIsNotAdded() {
    Address renamed = new Address.ElasticIp("other", Specs.EIP.displayName(), null, Map.of());

    assertEquals(List.of(), AddedAddresses.between(specWith(Specs.EIP), specWith(renamed)));
  }

  @Test
  void anAddressIsAddedWhenItBecomesManaged() {
    ClusterSpec spec = specWith(Specs.EIP);

    assertEquals(List.of(Specs.EIP), AddedAddresses.between(spec.withoutManagement(), spec));
  }

  @Test
  void aPublicIpAddsItsPrivateIpToo() {
    var ip = new Address.PublicIp("public", "ocid1.publicip.1", "10.0.0.50", 24, false);

    assertEquals(
        List.of(ip, ip.secondaryPrivateIp().orElseThrow()),
        AddedAddresses.between(null, specWith(ip)));
  }

  private static Address routeIn(String... tables) {
    return Samples.route("default", "0.0.0.0/0", List.of(tables));
  }

  private static ClusterSpec specWith(Address address) {
    return Samples.spec("web", List.of(), List.of(address));
  }
}
