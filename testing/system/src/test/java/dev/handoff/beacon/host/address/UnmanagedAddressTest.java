package dev.handoff.beacon.host.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.testbed.Namespace;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The beacon neither adds nor removes the routes and rules of an unmanaged address. The driver runs
 * in a process of its own, in a namespace in which another tool has added the address.
 */
@Requires({Tool.ROOT, Tool.IPROUTE2})
class UnmanagedAddressTest {

  private static final String NETWORK =
      """
      ip link add eth0 type veth peer name peer; ip link set eth0 up; ip link set peer up
      ip address add 10.0.1.10/24 dev eth0; ip address add 10.0.1.50/24 dev eth0
      ip route add default via 10.0.1.1
      ip rule add from 10.0.1.10 lookup 7
      """;

  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {interface: eni-1}}
      groups: {web: {resources: {vip: {type: private-ip, address: 10.0.1.50, prefix: 24, source: true}}}}
      """;

  private final Namespace node = Namespace.create("source");

  @AfterEach
  void removesTheNamespace() {
    node.remove();
  }

  @Test
  void anInspectionAddsNothingUntilTheAddressIsManaged() {
    assertEquals(List.of("", "", "routes rules"), play("unmanaged", "inspect", "managed"));
  }

  @Test
  void whatTheBeaconHasAddedStaysUntilTheOperatorRemovesIt() {
    assertEquals(
        List.of("", "routes rules", "routes rules", "routes rules", "rules"),
        play("managed", "inspect", "unmanaged", "inspect", "ip route flush proto 104"));
  }

  @Test
  void theRoutesOfAManagedAddressAreRestored() {
    assertEquals(
        List.of("", "routes rules", "routes rules"),
        play("managed", "inspect", "ip route flush proto 104"));
  }

  /** Returns which kinds of the beacon's entries exist after each step. */
  private List<String> play(String... steps) {
    node.sh(NETWORK);
    List<String> command =
        node.command(
            System.getProperty("java.home") + "/bin/java",
            "-cp",
            System.getProperty("java.class.path"),
            Player.class.getName());
    command.addAll(List.of(steps));
    return Program.of(command)
        .run()
        .orFail()
        .output()
        .lines()
        .filter(line -> line.startsWith(">"))
        .map(line -> line.substring(1))
        .toList();
  }

  /** Plays the steps in its arguments. A step that it does not know is a shell command. */
  static final class Player {
    /** How long the driver gets for its work in the background, which may also be none. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

    static void main(String[] steps) throws InterruptedException {
      GroupSpec group =
          ((SpecResult.Valid) SpecReader.read("spec", SPEC)).spec().groups().getFirst();
      var driver = new AddressDriver(null, null, _ -> {});
      for (String step : steps) {
        switch (step) {
          case "managed" -> driver.configure(List.of(group));
          case "unmanaged" -> driver.configure(List.of(group.withoutManagement()));
          case "inspect" -> driver.inspect(group.services().getFirst(), new Task(1));
          default -> Program.shell(step).run().orFail();
        }
        Thread.sleep(SETTLING_TIME);
        List<String> found = new ArrayList<>();
        for (String kind : List.of("route", "rule")) {
          if (Program.of("ip", kind, "show").run().orFail().output().contains("proto 104")) {
            found.add(kind + "s");
          }
        }
        System.out.println(">" + String.join(" ", found));
      }
    }
  }
}
