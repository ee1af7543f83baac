package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that are valid but probably unintended. */
class SpecWarningsTest {

  private static List<String> warnings(String yaml) {
    SpecResult result = SpecReader.read("f", yaml);
    return assertInstanceOf(SpecResult.Valid.class, result, result::toString).warnings();
  }

  @Test
  void warnsOfATimeoutLongerThanItsInterval() {
    assertEquals(
        List.of(
            "f:3:77: warning: the monitor's timeout of 1m is longer than its interval of 10s:"
                + " a check that hangs delays the next ones"),
        warnings(
            """
            cluster: w
            nodes: {a: }
            groups: {g: {resources: {s: {type: systemd, unit: httpd, monitor: {timeout: 60s}}}}}
            """));
  }

  @Test
  void warnsThatOnlyTheLinkSparesAProxyTheLongTimeout() {
    String yaml =
        """
        cluster: w
        nodes: {a: }
        self-fencing: {do: stop}
        groups:
          web: {resources: {proxy: {type: systemd, unit: haproxy, runs: everywhere}}}
          data: {resources: {db: {type: systemd, unit: db, stop-timeout: 90s}}}
        """;

    assertEquals(
        List.of(
            "f:3:15: warning: group 'web' does not wait for self-fencing, but a dead owner is"
                + " detected only after the heartbeat.timeout of 104s: add 'link: {}' to detect it"
                + " in seconds"),
        warnings(yaml));
    assertEquals(List.of(), warnings(yaml + "link: {}"));
  }

  @Test
  void warnsThatFencingDoesNotCoverAServerOutsideTheSpec() {
    String yaml =
        """
        cluster: w
        nodes: {a: {instance: i-1, interface: eni-1}}
        groups: {g: {resources: {vip: {type: private-ip, address: 10.0.0.9, prefix: 24}}}}
        """;

    assertEquals(
        List.of(
            "f:3:10: warning: group 'g' lists no service, so neither fencing nor self-fencing applies"
                + " to it: if its server must be active on only one node, list it with 'type: external'"),
        warnings(yaml + "fence: stop"));
    assertEquals(List.of(), warnings(yaml));
  }

  @Test
  void warnsOfAVariableThatMakesAProgramRunOtherCode() {
    assertEquals(
        List.of(
            "f:4:43: warning: LD_PRELOAD can make a program run other code: a node starts the"
                + " service only if 'allow' in its beacon.yaml permits it"),
        warnings(
            """
            cluster: w
            nodes: {a: }
            groups: {g: {resources: {s: {type: process, command: [s],
                                         environment: {LD_PRELOAD: x.so, PORT: 80}}}}}
            """));
  }

  @Test
  void warnsOfAnAttributeThatNobodyPublishes() {
    assertEquals(
        List.of(
            "f:5:5: warning: no node and no probe has the attribute 'pingd';"
                + " did you mean 'ping'?"),
        warnings(
            """
            cluster: w
            nodes: {a: }
            groups: {g: {resources: {s: {type: systemd, unit: httpd}}}}
            constraints:
              - {type: location, group: g, score: 1, rule: "defined pingd and #uname eq a"}
            probes: {ping: {type: ping, hosts: [h]}}
            """));
  }

  @Test
  void warnsOfATimeoutTooShortForTheKernelToTakeAnAddressFromADeadNode() {
    String spec =
        """
        cluster: w
        nodes: {a: {interface: eni-1}, b: {interface: eni-2}}
        heartbeat: {interval: 500ms, timeout: %s}
        self-fencing: {after: 1s, do: stop}
        groups: {g: {resources: {vip: {type: private-ip, address: 10.0.0.9%s},
          db: {type: external, monitor: {tcp: 5432}}}}}
        """;

    assertEquals(
        List.of(
            "f:4:15: warning: a node whose beacon is dead or paused keeps the address 'vip' on"
                + " its interface while another has it: a timeout of 3s is too short to lease it,"
                + " 3300ms is enough"),
        warnings(spec.formatted("3s", ", prefix: 24")));
    assertEquals(List.of(), warnings(spec.formatted("3300ms", ", prefix: 24")));
    assertEquals(List.of(), warnings(spec.formatted("3s", "")));
  }

  private static final String TWO_ADDRESSES =
      """
      cluster: w
      nodes: {a: {interface: eni-1}, b: {interface: eni-2}}
      groups:
        g: {resources: {e: {type: elastic-ip, allocation: eipalloc-1}}}
        h: {resources: {f: {type: elastic-ip, allocation: eipalloc-2}}}
      """;

  private static String gateway(String host, String score) {
    return """
    cluster: w
    nodes: {a: {interface: eni-1}}
    groups: {g: {resources: {e: {type: elastic-ip, allocation: eipalloc-1}}}}
    probes: {out: {type: ping, hosts: ["%s"]}}
    constraints: [{type: location, group: g, rule: "out < 1", score: %s}]
    """
        .formatted(host, score);
  }

  @ParameterizedTest
  @ValueSource(strings = {"198.51.100.7", "example.com", "2001:db8::1"})
  void warnsOfARuleThatNeedsTheInternetBeforeTheElasticIpIsThere(String host) {
    assertEquals(
        List.of(
            "f:5:15: warning: probe 'out' needs the internet, which a node may reach only with this"
                + " group's public address: then no node can take the group. Use a monitor instead"),
        warnings(gateway(host, "-INFINITY")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"10.0.0.1", "100.64.0.1", "169.254.169.253", "fd00::1", "router", "a.internal"})
  void doesNotWarnOfARuleOnAPrivateHost(String host) {
    assertEquals(List.of(), warnings(gateway(host, "-INFINITY")));
  }

  @Test
  void doesNotWarnOfARuleThatOnlyPrefersTheInternet() {
    assertEquals(List.of(), warnings(gateway("198.51.100.7", "-500")));
  }

  private static final String SERVICE_FIRST =
      """
      cluster: w
      nodes: {a: {interface: eni-1}}
      groups: {g: {resources: {
        s: {type: systemd, unit: s},
        ip: {type: private-ip, address: 10.0.0.9}}}}
      """;

  @Test
  void warnsOfAServiceBeforeAnAddress() {
    assertEquals(
        List.of(
            "f:4:3: warning: service 's' stands before the address 'ip', but the address does not"
                + " wait for it: list the address first"),
        warnings(SERVICE_FIRST));
  }

  @Test
  void doesNotWarnOfAServiceBeforeAnAddressThatTheBeaconAdds() {
    assertEquals(List.of(), warnings(SERVICE_FIRST.replace("0.9}", "0.9, prefix: 24}")));
  }

  @Test
  void doesNotWarnOfAServiceBeforeAnAddressIfItRunsEverywhere() {
    assertEquals(List.of(), warnings(SERVICE_FIRST.replace("s}", "s, runs: everywhere}")));
  }

  @Test
  void doesNotWarnOfElasticIpsThatAreKeptApart() {
    String apart = "constraints: [{type: colocation, group: e, with: h, score: -INFINITY}]\n";
    assertEquals(List.of(), warnings(TWO_ADDRESSES + apart));
  }

  @Test
  void doesNotWarnOfElasticIpsOnDifferentPrivateIps() {
    String different = TWO_ADDRESSES.replace("-2}}}", "-2, private-ip: 10.0.0.9}}}");
    assertEquals(List.of(), warnings(different));
  }

  private static String onOci(String interval, String nodes) {
    return """
    cluster: w
    heartbeat:
      timeout: 5s
      interval: %s
    nodes: {%s}
    groups: {g: {resources: {s: {type: systemd, unit: httpd}}}}
    """
        .formatted(interval, nodes);
  }

  private static final String TWO_NODES = "a: {instance: ocid1.instance.oc1..a}, b: ";

  @Test
  void warnsOfBeatsOnOciThatTheControllerAndTheOtherNodeCannotBothRead() {
    assertEquals(
        List.of(
            "f:4:13: warning: OCI allows 5 reads of a node's heartbeats per second, and there are"
                + " 2 per interval: below 400ms some are throttled,"
                + " which may delay a failover"),
        warnings(onOci("399ms", TWO_NODES)));
    assertEquals(List.of(), warnings(onOci("400ms", TWO_NODES)));
  }

  @Test
  void warnsEarlierOfThreeNodesBecauseTwoWatchEach() {
    String three = TWO_NODES + ", c: ";

    assertEquals(1, warnings(onOci("599ms", three)).size());
    assertEquals(List.of(), warnings(onOci("600ms", three)));
    assertEquals(List.of(), warnings(onOci("600ms", three + ", d: ")));
  }

  @Test
  void doesNotWarnOfShortIntervalsOutsideOci() {
    assertEquals(List.of(), warnings(onOci("200ms", "a: {instance: i-1}, b: ")));
    assertEquals(List.of(), warnings(onOci("200ms", "a: , b: ")));
  }
}
