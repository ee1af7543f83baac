package dev.handoff.oci.network;

import static dev.handoff.controller.CloudChecksContract.Change.undoneBy;

import dev.handoff.controller.CloudChecksContract;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EventLog;
import dev.handoff.dispatch.Metrics;
import dev.handoff.dispatch.ScheduledChecks;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.PausesOnly;
import dev.handoff.testing.Slow;
import dev.handoff.testing.oci.Fault;
import dev.handoff.testing.oci.Vcn;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;

/** Runs on our emulator of Oracle Cloud. */
@Slow
class OciCloudChecksTest extends CloudChecksContract {

  private final OciFixture.Site site = new OciFixture.Site();
  private OciFixture fixture = new OciFixture(site);
  private String gateway = "";

  @BeforeEach
  void createNetwork() {
    fixture = new OciFixture(site);
    site.server.faults().heal();
  }

  @AfterAll
  void stop() {
    site.close();
  }

  @Override
  protected Addresses cloud() {
    return fixture.addresses(OciTimeouts.DEFAULT);
  }

  @Override
  protected ClusterSpec spec() {
    return fixture.spec;
  }

  @Override
  protected Runnable scheduledRun(Ports ports) {
    var inspection = new OciInspection(fixture::network, new PausesOnly());
    var checks = new ScheduledChecks(ports.store(), ScheduledChecks.DryRun.NONE, inspection);
    var function = new Dispatcher(ports, _ -> List.of(), checks, Metrics.NONE);
    return () -> function.runScheduled(new EventLog(_ -> {}, "schedule"));
  }

  @Override
  protected void denyChecks(boolean isDenied) {
    site.server.faults().heal();
    if (isDenied) {
      site.server.faults().always(OciFixture.calls("POST", "publicIps"), Fault.UNAVAILABLE);
    }
  }

  @Override
  protected List<Change> changes() {
    return List.of(
        Change.of("another public IP on the backup", "n2", "unassign", this::addPublicIp),
        Change.of("the backup's VNIC is deleted", "n2", "write the new id", this::deleteVnic),
        Change.of(
                "the backup's source check is on",
                "n2",
                "--skip-source-dest-check true",
                this::turnSourceCheckOn)
            .withWarning(WarningKind.SOURCE_CHECK_ON),
        Change.of(
            "the backup loses its route to the store", "n2", "service gateway", this::cutOffBackup),
        Change.of("a deleted fallback", null, "'fallback'", this::deleteGateway)
            .withSpec(this::specWithNewGateway),
        Change.of(
            "a table gets an unknown kind of rule",
            null,
            "a table of its own",
            this::addUnknownRule));
  }

  private UnaryOperator<ClusterSpec> addPublicIp() {
    String other =
        fixture.vcn.ephemeralPublicIp("198.51.100.10", fixture.vcn.primaryIp(fixture.n2));
    return undoneBy(() -> fixture.vcn.delete(other));
  }

  private UnaryOperator<ClusterSpec> deleteVnic() {
    fixture.vcn.terminate(fixture.n2);
    NodeSpec replaced =
        NodeSpec.declared("n2", fixture.node("n2").instance(), fixture.foreign, Map.of());
    return spec ->
        spec.withNodesAndGroups(List.of(Samples.node(spec, "n1"), replaced), spec.groups());
  }

  private UnaryOperator<ClusterSpec> turnSourceCheckOn() {
    fixture.vcn.check(fixture.n2, true);
    return undoneBy(() -> fixture.vcn.check(fixture.n2, false));
  }

  private UnaryOperator<ClusterSpec> cutOffBackup() {
    String table = fixture.vcn.routeTable();
    fixture.vcn.useRouteTable(fixture.n2, table);
    return undoneBy(() -> fixture.vcn.putRules(table, Vcn.defaultRoute("natgateway")));
  }

  private ClusterSpec specWithNewGateway() {
    gateway = fixture.vcn.natGateway("AVAILABLE");
    var route = new Address.Route("route", "192.168.1.1/32", fixture.tables, false, gateway);
    return Samples.spec("web", fixture.spec.nodes(), List.of(route));
  }

  private UnaryOperator<ClusterSpec> deleteGateway() {
    fixture.vcn.delete(gateway);
    return _ -> specWithNewGateway();
  }

  private UnaryOperator<ClusterSpec> addUnknownRule() {
    String table = fixture.tables.getFirst();
    String[] rules = fixture.vcn.rules(table).toArray(String[]::new);
    fixture.vcn.putRules(
        table,
        Stream.concat(
                Stream.of(rules),
                Stream.of(
                    OciFixture.SERVICE_RULE
                        .replace("SERVICE_CIDR_BLOCK", "FUTURE")
                        .replace("objectstorage", "future")))
            .toArray(String[]::new));
    return undoneBy(() -> fixture.vcn.putRules(table, rules));
  }
}
