package dev.handoff.packages;

import dev.handoff.beacon.FakeCloud;
import dev.handoff.beacon.Plans;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testbed.Machine;
import dev.handoff.testing.Program.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The beacon that is installed on a machine, a service that it runs, and the store of its beats.
 */
final class LiveBeacon {

  static final String CONFIG = "/etc/handoff/beacon.yaml";
  static final String STATE = "/var/lib/handoff";

  private static final String UNIT = "handoff-beacon.service";
  private static final String SERVICE = STATE + "/services/httpd.pid";

  private final Machine machine;
  private final FakeCloud cloud = new FakeCloud();

  /**
   * Prepares it.
   *
   * @param units systemd units that its group has, too, each with a service of the same name
   */
  LiveBeacon(Machine machine, String... units) throws IOException {
    this.machine = machine;
    List<Resource> services = new ArrayList<>();
    services.add(
        Plans.process("httpd", List.of("sleep", "1000"), Plans.monitor(new Monitor.Check.Own())));
    services.add(
        Plans.service(
            "ever",
            new ServiceType.External(),
            Plans.monitor(new Monitor.Check.Command(List.of("/bin/true")))));
    for (String unit : units) {
      services.add(
          Plans.service(
              unit, new ServiceType.Systemd(unit), Plans.monitor(new Monitor.Check.Own())));
    }
    cloud.plan(Plans.of("1", services.toArray(Resource[]::new)));
  }

  /** Sets how long each wait for a heartbeat may take. */
  void setPatience(Duration limit) {
    cloud.setPatience(limit);
  }

  /** Fills its configuration in, starts it, and waits until its service runs. */
  void start() throws IOException, InterruptedException {
    Files.writeString(
        machine.file(CONFIG),
        """
        cluster: web
        node: a
        boot: boot-1
        state-directory: %s
        allow: {commands: any}
        transport: {type: http, url: "%s", token: %s}
        """
            .formatted(STATE, cloud.url(), FakeCloud.TOKEN));
    machine.run("systemctl", "start", UNIT).orFail();
    cloud.await("a heartbeat", beat -> beat.planVersion().isEmpty());
    cloud.order("boot-1", 1, Role.ACTIVE);
    cloud.await("active", LiveBeacon::isActive);
  }

  /** The state before an upgrade. */
  record Before(long beacon, long service, long sequence) {}

  Before beforeUpgrade() throws IOException, InterruptedException {
    return new Before(pid(), service(), cloud.beats().getLast().sequence());
  }

  /**
   * Waits until a new beacon has adopted the service.
   *
   * @throws AssertionError if the beacon is unchanged, the service was touched, or a leaving beat
   *     was sent
   */
  void assertReplacedWithSameService(Before before, Result upgrade)
      throws IOException, InterruptedException {
    cloud.await("active again", beat -> isActive(beat) && isOfAnother(beat, before.sequence));
    check(pid() != before.beacon, "the same beacon runs on: " + upgrade.output());
    check(service() == before.service, "another service runs");
    check(isAlive(before.service), "the service is dead");
    check(cloud.beats().stream().noneMatch(Beat::leaving), "a farewell was said");
    check(!Files.exists(machine.file(STATE + "/keep-services")), "keep-services was left behind");
    check(Files.readString(machine.file(CONFIG)).startsWith("cluster: web"), "config was not kept");
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }

  Beat await(String what, Predicate<Beat> wanted) throws InterruptedException {
    return cloud.await(what, wanted);
  }

  void becomeBackup() {
    cloud.order("boot-1", 2, Role.BACKUP);
  }

  Beat last() {
    return cloud.beats().getLast();
  }

  /** Returns the beacon's pid on that machine; zero if none runs. */
  long pid() throws IOException, InterruptedException {
    Result shown = machine.run("systemctl", "show", "--property=MainPID", "--value", UNIT);
    return shown.code() == 0 ? number(shown.output()) : 0;
  }

  /** The process id of its service. */
  long service() throws IOException {
    return number(Files.readString(machine.file(SERVICE)));
  }

  /** Whether a process of that machine runs. */
  boolean isAlive(long pid) throws IOException, InterruptedException {
    // A zombie has no executable.
    return machine.run("test", "-e", "/proc/" + pid + "/exe").code() == 0;
  }

  private static long number(String text) {
    return Long.parseLong(text.split("\\s", 2)[0]);
  }

  /** Each beacon begins its sequence at the machine's uptime in milliseconds. */
  private static boolean isOfAnother(Beat beat, long before) {
    return beat.sequence() > before + 1000;
  }

  static boolean isActive(Beat beat) {
    return beat.group("front").equals(Optional.of(new GroupReport("front", 1, Progress.ACTIVE)));
  }

  /** Ends any remaining processes. */
  void close() throws IOException, InterruptedException {
    for (long pid : new long[] {pid(), Files.exists(machine.file(SERVICE)) ? service() : 0}) {
      if (pid != 0) {
        machine.run("sh", "-c", "kill -s KILL " + pid);
      }
    }
    cloud.close();
  }
}
