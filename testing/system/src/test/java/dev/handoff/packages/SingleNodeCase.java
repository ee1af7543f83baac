package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.FakeCloud;
import dev.handoff.beacon.Plans;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** Tests that share one booted machine. Each has a new beacon and acts as the controller. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP})
abstract class SingleNodeCase {

  static final String BEACON = "handoff-beacon";

  InstalledNode node;
  FakeCloud cloud;
  private long epoch;

  void install(String name, String packages) throws Exception {
    node = new InstalledNode(name, packages, List.of("unshare", "--net"));
  }

  @BeforeEach
  void opensTheStore() throws IOException {
    cloud = new FakeCloud();
  }

  @AfterEach
  void removesTheBeaconsState() throws Exception {
    node.sh("systemctl stop handoff-beacon; rm -rf /var/lib/handoff/* /run/handoff/lease*");
    node.sh("systemctl reset-failed");
    cloud.close();
  }

  @AfterAll
  void cutsThePower() throws Exception {
    if (node != null) {
      node.close();
    }
  }

  void begin(Role role, Resource... services) throws Exception {
    cloud.plan(Plans.of("1", 100, services));
    join(role);
  }

  /** Starts the beacon with the plan that the store has. */
  void join(Role role) throws Exception {
    order(role);
    node.join("cluster: web\nnode: a\nboot: boot-1", cloud.url(), FakeCloud.TOKEN);
  }

  void serve(Resource... services) throws Exception {
    begin(Role.ACTIVE, services);
    await(Progress.ACTIVE);
  }

  void standBy(Resource... services) throws Exception {
    begin(Role.STANDBY, services);
    await(Progress.STANDBY);
    await(Progress.STANDBY); // The drop-ins are written concurrently with the first heartbeat.
  }

  void order(Role role) {
    cloud.order("boot-1", ++epoch, role);
  }

  /** Waits for a heartbeat that is sent from now on. */
  Beat await(Progress progress) throws InterruptedException {
    int seen = cloud.beats().size();
    GroupReport wanted = new GroupReport("front", epoch, progress);
    return cloud.await(
        progress.name(), beat -> cloud.beats().size() > seen && beat.groups().contains(wanted));
  }

  void awaitDetail(String text) throws InterruptedException {
    cloud.await(
        text,
        beat -> beat.resources().stream().anyMatch(r -> String.valueOf(r.detail()).contains(text)));
  }

  /** Kills the main process, and waits until that is counted and the group is active again. */
  void crash(String unit) throws Exception {
    long before = failures();
    node.sh("kill -9 " + node.show(unit, "MainPID"));
    cloud.await("a failure", _ -> failures() > before);
    await(Progress.ACTIVE);
  }

  long failures() {
    return cloud.beats().getLast().resources().stream().mapToLong(ResourceReport::failures).sum();
  }

  Map<String, Long> failuresByService() {
    return cloud.beats().getLast().resources().stream()
        .collect(Collectors.toMap(ResourceReport::resource, ResourceReport::failures));
  }

  boolean hasLeft() {
    return cloud.beats().stream().anyMatch(Beat::leaving);
  }

  /** Reboots as a standby, and returns the last heartbeat before that. */
  Beat reboot() throws Exception {
    node.shutDown();
    Beat last = cloud.beats().getLast();
    order(Role.STANDBY);
    node.boot();
    return last;
  }

  static void assertLeftCleanly(Beat last) {
    assertTrue(last.leaving(), last::toString);
    for (ResourceReport report : last.resources()) {
      assertEquals(ResourceReport.State.STOPPED, report.state(), last::toString);
      assertEquals(0, report.failures(), last::toString);
    }
  }

  void assertCheckPrints(String... parts) throws Exception {
    String table = node.sh("handoff-beacon check || :");
    for (String part : parts) {
      assertTrue(table.contains(part), () -> "no '" + part + "' in\n" + table);
    }
  }

  static Service unit(String unit) {
    return service(unit.replaceAll("[@.].*", ""), new Kind.Systemd(unit));
  }

  static Service agent(String type, Map<String, String> parameters) {
    return service("agent", new Kind.Ocf("heartbeat:" + type, parameters));
  }

  /** Uses timeouts long enough for a busy machine. */
  static Service service(String name, Kind kind) {
    Duration limit = Duration.ofSeconds(40);
    Monitor own =
        new Monitor(new Monitor.Check.Own(), Duration.ofSeconds(1), limit, Monitor.OnFail.RESTART);
    return new Service(
        name, kind, List.of(own), limit, Duration.ofSeconds(12), Service.Runs.ACTIVE, null);
  }
}
