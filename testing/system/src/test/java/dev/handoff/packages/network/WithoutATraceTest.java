package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.packages.InstalledNode;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Two booted machines serve with HAProxy before Handoff arrives and after it has left. A client
 * asks 100 times a second, and no request may fail.
 */
@SuppressWarnings("NullAway.Init") // set before the test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP})
@HostNetwork
class WithoutATraceTest {
  private static final Map<String, Integer> MACHINES = Map.of("node-a", 11, "node-b", 12);

  private static final String SPEC =
      """
      cluster: netns
      beat: {interval: 500ms, timeout: 30s}
      nodes:
        node-a: {instance: i-0a, interface: eni-0a}
        node-b: {instance: i-0b, interface: eni-0b}
      groups:
        front:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-0c}
            haproxy: {type: systemd, unit: haproxy, monitor: {http: "http://127.0.0.1/"}}
      """;

  /** Each is applied on top of those before it. */
  private static final List<UnaryOperator<String>> CHANGES =
      List.of(
          spec -> spec.replace("0.0.1/\"}", "0.0.1/\", interval: 2s}"),
          spec -> spec.replace("monitor: {", "monitor: [{tcp: 80}, {").replace("2s}}", "2s}]}"),
          spec -> spec.replace("unit: haproxy,", "unit: haproxy, stop-timeout: 5s,"),
          spec ->
              spec
                  + "      exporter: {type: process, command: [sleep, infinity], stop-timeout: 1s}\n",
          spec -> spec + "defaults: {migration-threshold: 5, resource-stickiness: 100}\n",
          spec -> spec + "constraints: [{type: location, group: front, node: node-b, score: 50}]\n",
          spec -> spec + "probes: {disk: {type: disk}}\n",
          spec -> spec.replace("interval: 500ms", "interval: 400ms"),
          spec -> spec + "isolation: {after: 20s, do: stop}\n",
          spec -> spec.replaceAll(" +exporter: .*\n", ""));

  @SuppressWarnings("InlineFormatString") // The script is too long to stand inside a call.
  private static final String SET_UP =
      """
      printf 'frontend web\\n bind :80\\n no log\\n http-request return status 200 content-type text/plain string %s\\n' >>/etc/haproxy/haproxy.cfg
      systemctl restart haproxy
      """;

  private final Map<String, InstalledNode> nodes = new TreeMap<>();
  private Namespaces wires;
  private Control control;

  @BeforeEach
  void bootsTwoMachines() throws Exception {
    wires = Namespaces.create();
    control = new Control(SPEC, wires, MACHINES, _ -> Optional.empty());
    control.start();
    for (Map.Entry<String, Integer> machine : MACHINES.entrySet()) {
      String name = machine.getKey();
      String namespace = wires.machine(name, machine.getValue());
      Namespaces.ip("-n", namespace, "addr", "add", Namespaces.VIP + "/32", "dev", "lo");
      List<String> network = List.of("nsenter", "--net=/run/netns/" + namespace);
      nodes.put(name, new InstalledNode("trace-" + name, "systemd-sysv dbus haproxy", network));
      node(name).sh(SET_UP.formatted(name));
    }
  }

  @AfterEach
  void cutsThePower() throws Exception {
    if (control != null) {
      control.close();
    }
    for (InstalledNode node : nodes.values()) {
      node.close();
    }
    if (wires != null) {
      wires.close();
    }
  }

  @Test
  void noRequestFailsFromTheFirstApplyToTheRemovalOfThePackage() throws Exception {
    whileServing(
        "node-b",
        () -> {
          arrive("node-b");
          destroy();
          for (InstalledNode node : nodes.values()) {
            node.await("no drop-in", () -> node.show("haproxy", "DropInPaths").isEmpty());
            node.sh(
                "systemctl stop handoff-beacon; rm -rf /var/lib/handoff/* /run/handoff/lease*; systemctl start haproxy");
            assertEquals("active", node.show("haproxy", "ActiveState"));
          }
        });
    whileServing(
        "node-a",
        () -> {
          arrive("node-a");
          for (int i = 1; i <= CHANGES.size(); i++) {
            List<UnaryOperator<String>> changes = CHANGES.subList(0, i);
            control.apply(
                spec -> changes.stream().reduce(spec, (s, change) -> change.apply(s), (_, s) -> s));
            awaitRestOn("node-a");
          }
          destroy();
          for (InstalledNode node : nodes.values()) {
            node.sh("dpkg --purge handoff-beacon");
            assertEquals("", node.show("haproxy", "DropInPaths"));
          }
        });
  }

  private interface Steps {
    void run() throws Exception;
  }

  private void whileServing(String name, Steps steps) throws Exception {
    control.assignAddress(name);
    String process = node(name).show("haproxy", "MainPID");
    long began = System.nanoTime();
    try (Clients clients = new Clients()) {
      steps.run();
      long ended = System.nanoTime();
      node(name).await("one more answer", () -> !clients.since(ended).isEmpty());

      assertEquals(List.of(), clients.failures());
      assertEquals(
          List.of(name),
          clients.since(began).stream().map(Clients.Answer::node).distinct().toList());
      assertEquals(process, node(name).show("haproxy", "MainPID"));
      System.out.println(name + " answered all of " + clients.since(began).size() + " requests");
    }
  }

  private void arrive(String owner) throws Exception {
    for (String name : nodes.keySet()) {
      Map<String, String> store = control.transport(name);
      String identity = "cluster: netns\nnode: %s\nkey: %s".formatted(name, store.get("key"));
      node(name).join(identity, store.getOrDefault("url", ""), store.getOrDefault("token", ""));
    }
    control.apply(UnaryOperator.identity());
    awaitRestOn(owner);
    assertEquals("no", node(owner).show("haproxy", "Restart"));
  }

  /** Waits until both nodes follow the spec, and only the owner runs the group. */
  private void awaitRestOn(String owner) throws Exception {
    node(owner)
        .await(
            "the group on " + owner,
            () ->
                control.servesOn(owner)
                    && control.isUp(owner)
                    && control.assignment().otherHolders().isEmpty()
                    && control.assignment().awaitingProbes().isEmpty()
                    && control.record().nodes().values().stream()
                        .allMatch(n -> n.formerPlans() == null));
  }

  private void destroy() throws Exception {
    control.operate(new OperatorCommand.Destroy(new DeletionPolicy.Keep()));
    node("node-a").await("the end of the cluster", () -> !control.exists());
  }

  private InstalledNode node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }
}
