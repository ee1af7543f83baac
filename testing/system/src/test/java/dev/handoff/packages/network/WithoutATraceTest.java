package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Two booted machines serve with HAProxy before Handoff arrives and after it has left. A client
 * asks 100 times a second, and no request may fail.
 */
@SuppressWarnings("NullAway.Init") // set before the test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO})
class WithoutATraceTest {

  private static final String GROUP = "front";

  private static final String SPEC =
      """
      cluster: web
      heartbeat: {interval: 500ms, timeout: 30s}
      nodes:
        node-a: {instance: i-0aaa, interface: eni-0aaa}
        node-b: {instance: i-0bbb, interface: eni-0bbb}
      self-fencing: {do: ignore}
      groups:
        front:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-0ccc}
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
          spec -> spec.replace("{do: ignore}", "{after: 20s, do: stop}"),
          spec -> spec.replaceAll(" +exporter: .*\n", ""));

  @SuppressWarnings("InlineFormatString") // The script is too long to stand inside a call.
  private static final String SET_UP =
      """
      printf 'frontend web\\n bind :80\\n no log\\n http-request return status 200 content-type text/plain string %s\\n' >>/etc/haproxy/haproxy.cfg
      systemctl restart haproxy
      """;

  private TestBed bed;
  private StoredCluster cluster;

  @BeforeEach
  void bootsTwoMachines() throws Exception {
    bed = TestBed.boot(List.of(Host.NODE_A, Host.NODE_B), "haproxy");
    bed.api().setDelays(Delays.SHORT);
    bed.deploy(Build.OWN);
    cluster = bed.stored("web");
    for (VirtualMachine node : bed.nodes()) {
      node.sh(SET_UP.formatted(node.name()));
    }
  }

  @AfterEach
  void cutsThePower() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  void noRequestFailsFromTheFirstApplyToTheRemovalOfThePackage() throws Exception {
    VirtualMachine a = bed.node(Host.NODE_A);
    VirtualMachine b = bed.node(Host.NODE_B);
    whileServing(
        b,
        () -> {
          arrive(b);
          destroy();
          for (VirtualMachine node : bed.nodes()) {
            node.await("no drop-in", () -> node.show("haproxy", "DropInPaths").isEmpty());
            node.sh(
                "systemctl stop handoff-beacon; rm -rf /var/lib/handoff/* /run/handoff/lease* /run/handoff/fail*; systemctl start haproxy");
            assertEquals("active", node.show("haproxy", "ActiveState"));
          }
        });
    whileServing(
        a,
        () -> {
          arrive(a);
          String spec = SPEC;
          for (UnaryOperator<String> change : CHANGES) {
            spec = change.apply(spec);
            bed.apply(spec);
            awaitRestOn(a);
          }
          destroy();
          for (VirtualMachine node : bed.nodes()) {
            node.sh("dpkg --purge handoff-beacon");
            assertEquals("", node.show("haproxy", "DropInPaths"));
          }
        });
  }

  private interface Steps {
    void run() throws Exception;
  }

  private void whileServing(VirtualMachine node, Steps steps) throws Exception {
    bed.assignAll(SPEC, node);
    String process = node.show("haproxy", "MainPID");
    try (Clients clients = new Clients(bed.vpc().of(Host.INTERNET), AwsAccount.ELASTIC_IP)) {
      steps.run();
      long ended = System.nanoTime();
      node.await("one more answer", () -> !clients.servedSince(ended).isEmpty());

      assertEquals(List.of(), clients.failures());
      assertEquals(List.of(node.name()), clients.servedBy());
      assertEquals(process, node.show("haproxy", "MainPID"));
    }
  }

  private void arrive(VirtualMachine owner) throws Exception {
    bed.enroll("web", "allow: {commands: any}\n");
    bed.apply(SPEC);
    awaitRestOn(owner);
    assertEquals("no", owner.show("haproxy", "Restart"));
  }

  /** Waits until both nodes follow the spec, and only the owner runs the group. */
  private void awaitRestOn(VirtualMachine owner) throws Exception {
    bed.await(
        "the group on " + owner.name(),
        () -> cluster.servesOn(GROUP, owner) && cluster.isUp(GROUP, owner) && cluster.isAtRest());
  }

  private void destroy() throws Exception {
    bed.handoff("destroy --addresses keep --yes").orFail();
    bed.await("the end of the cluster", () -> !cluster.exists());
  }
}
