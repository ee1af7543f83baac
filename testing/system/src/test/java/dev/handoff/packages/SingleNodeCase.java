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
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testbed.Built;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.URI;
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
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES})
abstract class SingleNodeCase {

  static final String BEACON = "handoff-beacon";

  /** Without TLS, a beacon talks only to loopback. */
  private static final int STORE_PORT = 8079;

  private static final String ALLOW_ALL = "allow: {commands: any, agents: any}\n";

  private static final String CONFIG =
      """
      cluster: web
      node: a
      boot: boot-1
      state-directory: /var/lib/handoff
      transport: {type: http, url: "http://127.0.0.1:%d", token: %s}
      """
          .formatted(STORE_PORT, FakeCloud.TOKEN);

  VirtualMachine node;
  volatile FakeCloud cloud;
  private Vpc vpc;
  private long epoch;

  /** Boots the machine with these packages of Debian, and installs the beacon. */
  void install(String packages) throws Exception {
    vpc = new Vpc();
    node = new VirtualMachine(vpc, Host.NODE_A, packages);
    node.prepare(DebianServers.PREPARE);
    node.forward(STORE_PORT, () -> URI.create(cloud.url()));
    node.boot();
    node.install(Built.only("deb"));
  }

  @BeforeEach
  void opensTheStore() throws IOException {
    cloud = new FakeCloud();
  }

  @AfterEach
  void removesTheBeaconsState() throws Exception {
    node.sh(
        "systemctl stop handoff-beacon; rm -rf /var/lib/handoff/* /run/handoff/lease* /run/handoff/fail* /run/handoff/services");
    node.sh(
        "rm -f /run/systemd/system/*.d/zzz.conf; systemctl daemon-reload; systemctl reset-failed");
    cloud.close();
  }

  @AfterAll
  void cutsThePower() throws Exception {
    if (node != null) {
      node.delete();
    }
    if (vpc != null) {
      vpc.close();
    }
  }

  void begin(Role role, Resource... services) throws Exception {
    cloud.plan(Plans.of("1", 100, services));
    join(role);
  }

  /** Starts the beacon with the plan that the store has. */
  void join(Role role) throws Exception {
    join(role, ALLOW_ALL);
  }

  /** Like {@link #join(Role)}, with the text of an allow list. */
  void join(Role role, String allowed) throws Exception {
    order(role);
    node.write(LiveBeacon.CONFIG, CONFIG + allowed);
    node.sh("systemctl restart handoff-beacon");
  }

  void serve(Resource... services) throws Exception {
    begin(Role.ACTIVE, services);
    await(Progress.ACTIVE);
  }

  /** Orders the start of a unit with {@code when-all-fail: retry}, as on the last node. */
  void beginAsLastNode(String unit, Duration startTimeout, Monitor... monitors) throws Exception {
    var service =
        new Service(
            unit,
            new ServiceType.Systemd(unit),
            List.of(monitors),
            startTimeout,
            Duration.ofSeconds(2),
            Service.Runs.ACTIVE,
            null,
            List.of());
    cloud.plan(Plans.of("1", service).withOptions(List.of(ClusterOption.KEEP_TRYING)));
    join(Role.ACTIVE);
  }

  void becomeBackup(Resource... services) throws Exception {
    begin(Role.BACKUP, services);
    await(Progress.BACKUP);
    await(Progress.BACKUP); // The drop-ins are written concurrently with the first heartbeat.
  }

  /** Lets a unit start on a backup, until the end of the test. */
  void overrideTheBlock(String unit) throws Exception {
    node.sh(
        """
        mkdir -p /run/systemd/system/%1$s.d
        printf '[Unit]\\nConditionPathExists=\\n' >/run/systemd/system/%1$s.d/zzz.conf
        systemctl daemon-reload
        """
            .formatted(unit));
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

  /** Reboots as a backup, and returns the last heartbeat before that. */
  Beat reboot() throws Exception {
    node.goDownForReboot();
    Beat last = cloud.beats().getLast();
    order(Role.BACKUP);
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
    return service(unit.replaceAll("[@.].*", ""), new ServiceType.Systemd(unit));
  }

  static Service agent(String type, Map<String, String> parameters) {
    return service("agent", new ServiceType.Ocf("heartbeat:" + type, parameters));
  }

  /** Uses timeouts long enough for a busy machine. */
  static Service service(String name, ServiceType kind) {
    Duration limit = Duration.ofSeconds(40);
    Monitor own =
        Monitor.immediate(
            new Monitor.Check.Own(), Duration.ofSeconds(1), limit, Monitor.OnFail.RESTART);
    return new Service(
        name,
        kind,
        List.of(own),
        limit,
        Duration.ofSeconds(12),
        Service.Runs.ACTIVE,
        null,
        List.of());
  }
}
