package dev.handoff.oci.network;

import dev.handoff.controller.DeletedResourcesContract;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.dispatch.preflight.InspectionReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.PausesOnly;
import dev.handoff.testing.Slow;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;

/** {@link OciCloudChecksTest} deletes a route's fallback. */
@Slow
class OciDeletedResourcesTest extends DeletedResourcesContract {

  private final OciFixture.Site site = new OciFixture.Site();
  private OciFixture fixture = new OciFixture(site);
  private Addresses cloud = fixture.addresses(OciTimeouts.DEFAULT);

  @BeforeEach
  void createNetwork() {
    fixture = new OciFixture(site);
    cloud = fixture.addresses(OciTimeouts.DEFAULT);
  }

  @AfterAll
  void stop() {
    site.close();
  }

  @Override
  protected Addresses cloud() {
    return cloud;
  }

  @Override
  protected ClusterRecord withScheduledFindings(ClusterRecord record) {
    var inspection = new OciInspection(fixture::network, new PausesOnly());
    return new InspectionReport(inspection.inspect(record.spec())).applyTo(record);
  }

  @Override
  protected List<NodeSpec> nodes() {
    return List.of(
        fixture.node("n1"),
        fixture.node("n2"),
        NodeSpec.declared("n3", "ocid1.instance.oc1.local.n3", fixture.foreign, Map.of()));
  }

  @Override
  protected List<Address> addresses() {
    Address second = Samples.route("second", "192.168.2.0/24", List.of(fixture.tables.getFirst()));
    return Stream.concat(fixture.spec.addresses(), Stream.of(second)).toList();
  }

  @Override
  protected List<Deletion> deletions() {
    return List.of(
        Deletion.of("a private IP", () -> delete(fixture.floating, "10.0.0.200")),
        Deletion.of("an IPv6 address", () -> delete(fixture.sixth, "2001:db8::200")),
        Deletion.of("a public IP", () -> delete(fixture.bare, fixture.bare), "bare"),
        Deletion.of(
            "a public IP that has a private IP",
            () -> delete(fixture.carried, fixture.carried),
            "carried"),
        Deletion.of("the private IP of a public IP", () -> delete(fixture.carrier, "203.0.113.1")),
        Deletion.of("one of two route tables", () -> deleteTable(1)),
        Deletion.of("the table of two routes", () -> deleteTable(0), "second"),
        Deletion.of("the owner's VNIC", () -> terminate(fixture.n1)),
        Deletion.of("a backup's VNIC", () -> terminate(fixture.n2)));
  }

  private String delete(String id, String name) {
    fixture.vcn.delete(id);
    return name;
  }

  private String deleteTable(int index) {
    return delete(fixture.tables.get(index), fixture.tables.get(index));
  }

  private String terminate(String vnic) {
    fixture.vcn.terminate(vnic);
    return vnic;
  }
}
