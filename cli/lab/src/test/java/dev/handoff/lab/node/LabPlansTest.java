package dev.handoff.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LabPlansTest {

  private static final int GATEWAY = 40_000;
  private static final List<String> DEMO = List.of("java", "DemoServer");

  private final NodePorts ports = new NodePorts();
  private final LabPlans plans =
      new LabPlans(
          ports,
          DEMO,
          (node, service) -> Path.of("/run", node, service),
          node -> GATEWAY,
          (_, _) -> 0);

  @Test
  void assignsAStablePortPerNode() {
    int a = ports.portOf("node-a", "httpd");

    assertNotEquals(a, ports.portOf("node-b", "httpd"));
    assertEquals(a, ports.portOf("node-a", "httpd"));
  }

  @Test
  void resolvesTheDemoServerCommand() {
    Service fitted =
        fitted("{type: process, command: [handoff-demo-server], port: 8080}", "node-a");

    ServiceType.Supervised kind = assertInstanceOf(ServiceType.Supervised.class, fitted.kind());
    assertEquals(DEMO, kind.command());
    assertEquals("node-a", kind.environment().get("HANDOFF_NODE"));
    assertEquals(own(), kind.environment().get("HANDOFF_PORT"));
    assertEquals("/run/node-a/httpd", kind.environment().get("HANDOFF_FAULT"));
  }

  @Test
  void simulatesServicesThatShouldNotRunLocally() {
    for (String service :
        List.of(
            "{type: systemd, unit: httpd}",
            "{type: ocf, agent: 'heartbeat:apache'}",
            "{type: command, start: [/bin/true], stop: [/bin/true], monitor: [/bin/true]}",
            "{type: process, command: [/no/such/program]}")) {
      ServiceType.Supervised kind =
          assertInstanceOf(ServiceType.Supervised.class, fitted(service, "node-a").kind(), service);
      assertEquals(DEMO, kind.command(), service);
    }
  }

  @Test
  void installedProgramGetsTheNodePort() {
    Service fitted =
        fitted(
            "{type: process, command: [/bin/sh, -c, 'serve --port=8080 --id 18080'], port: 8080,"
                + " environment: {LISTEN: '0.0.0.0:8080', OTHER: '80801'}}",
            "node-a");

    ServiceType.Supervised kind = assertInstanceOf(ServiceType.Supervised.class, fitted.kind());
    assertEquals(List.of("/bin/sh", "-c", "serve --port=" + own() + " --id 18080"), kind.command());
    assertEquals("0.0.0.0:" + own(), kind.environment().get("LISTEN"));
    assertEquals("80801", kind.environment().get("OTHER"));
  }

  @Test
  void aSecretFileIsReplacedByAPlaceholder() {
    String service =
        "{type: process, command: [/bin/sh], environment: {DB: /etc/handoff/secrets/db}}";

    ServiceType kind = fitted(service, "node-a").kind();

    assertEquals(
        "lab-placeholder",
        assertInstanceOf(ServiceType.Supervised.class, kind).environment().get("DB"));
    assertEquals(
        List.of("httpd gets DB=lab-placeholder; its secret file is not read."),
        LabPlans.describeSubstitutions(spec(service)));
  }

  @Test
  void loopbackMonitorsUseTheNodePort() {
    Service fitted =
        fitted(
            "{type: process, command: [handoff-demo-server], port: 8080, monitor: ["
                + "{http: 'http://127.0.0.1:8080/server-status?auto'},"
                + "{http: 'http://192.0.2.1:8080/'},"
                + "{http: 'http://localhost:9090/'},"
                + "{tcp: 'localhost:8080'}]}",
            "node-a");

    assertEquals(
        List.of(
            Check.Http.ofUrl("http://127.0.0.1:" + own() + "/server-status?auto"),
            Check.Http.ofUrl("http://192.0.2.1:8080/"),
            Check.Http.ofUrl("http://localhost:" + own() + "/"),
            Check.Tcp.connectOnly("localhost", Integer.parseInt(own()))),
        fitted.monitors().stream().map(monitor -> monitor.check()).toList());
  }

  @Test
  void fallsBackToTheMonitorPort() {
    Service fitted =
        fitted(
            "{type: systemd, unit: httpd, monitor: {http: 'http://127.0.0.1/server-status'}}",
            "node-a");

    assertEquals(
        Check.Http.ofUrl("http://127.0.0.1:" + own() + "/server-status"),
        fitted.monitors().getFirst().check());
  }

  @Test
  void dropsChecksThatAStandInCannotPass() {
    Service fitted =
        fitted(
            "{type: systemd, unit: httpd, port: 80, monitor: ["
                + "{http: {url: 'http://127.0.0.1/s', status: 204, body: Scoreboard}},"
                + "{process: {pid-file: /run/httpd.pid}}, {process: {name: httpd}}]}",
            "node-a");

    assertEquals(
        List.of(
            Check.Http.ofUrl("http://127.0.0.1:" + own() + "/s"), new Check.Own(), new Check.Own()),
        fitted.monitors().stream().map(monitor -> monitor.check()).toList());
  }

  @Test
  void keepsMonitorOnlyServices() {
    String service = "{type: external, monitor: {tcp: '127.0.0.1:8080'}}";

    assertEquals(serviceOf(spec(service)), fitted(service, "node-a"));
  }

  @Test
  void probesAskTheGatewayOfTheirNode() {
    Probe.Endpoint gateway = new Probe.Endpoint("127.0.0.1", GATEWAY);
    ClusterSpec spec =
        read(
            """
            cluster: web
            nodes: {node-a: {}, node-b: {}}
            groups: {front: {resources: {httpd: {type: systemd, unit: httpd}}}}
            probes:
              ping: {type: ping, hosts: [10.0.0.1, 10.0.0.2], multiplier: 7}
              reach: {type: tcp, endpoints: ["10.0.0.2:53", "127.0.0.1:22"]}
              load: {type: command, command: [load]}
              disk: {type: disk}
            """);
    Plan sample = Samples.plan("p1", spec, spec.nodes().getFirst());

    List<Probe> fitted = plans.adapt(sample).probes();

    Probe.Timing timing = spec.probes().getFirst().timing();
    assertEquals(
        List.of(
            new Probe.Tcp("ping", List.of(gateway, gateway), 7, timing),
            new Probe.Tcp(
                "reach", List.of(gateway, new Probe.Endpoint("127.0.0.1", 22)), 1000, timing),
            spec.probes().get(2),
            spec.probes().getLast()),
        fitted);
  }

  @Test
  void listsEachSubstitutionOnce() {
    assertEquals(
        List.of("A demo web server replaces httpd on each node."),
        LabPlans.describeSubstitutions(spec("{type: systemd, unit: httpd}")));
    assertEquals(
        List.of(),
        LabPlans.describeSubstitutions(spec("{type: process, command: [handoff-demo-server]}")));
  }

  @Test
  void doesNotRunAnImportedCheck() {
    ClusterSpec spec =
        read(
            """
            cluster: web
            nodes: {node-a: {}, node-b: {}}
            groups: {front: {resources: {httpd: {type: systemd, unit: httpd}}}}
            probes: {ok: {type: command, command: [/etc/keepalived/check.sh], result: exit-code}}
            """);

    Probe probe =
        plans.adapt(Samples.plan("p1", spec, spec.nodes().getFirst())).probes().getFirst();

    assertEquals(new Probe.Command("ok", List.of("echo", "1"), probe.timing(), null, false), probe);
  }

  private String own() {
    return Integer.toString(ports.portOf("node-a", "httpd"));
  }

  private Service fitted(String service, String node) {
    ClusterSpec spec = spec(service);
    Plan sample = Samples.plan("p1", spec, spec.nodes().getFirst());
    Plan plan =
        new Plan(
            "p1",
            "web",
            node,
            sample.beat(),
            sample.selfFencing(),
            spec.groups(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of());
    return serviceOf(plans.adapt(plan).groups());
  }

  private static Service serviceOf(ClusterSpec spec) {
    return serviceOf(spec.groups());
  }

  private static Service serviceOf(List<GroupSpec> groups) {
    return groups.getFirst().services().getFirst();
  }

  private static ClusterSpec spec(String service) {
    return read(
        """
        cluster: web
        nodes:
          node-a: {}
          node-b: {}
        groups:
          front:
            resources:
              httpd: %s
        """
            .formatted(service));
  }

  private static ClusterSpec read(String yaml) {
    return switch (SpecReader.read("test", yaml)) {
      case SpecResult.Valid valid -> valid.spec();
      case SpecResult.Invalid invalid -> throw new AssertionError(invalid.toString());
    };
  }
}
