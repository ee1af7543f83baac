package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys that a file must have before it is applied, although it can be read without them. */
class OpenChoicesTest {
  private static final String NODES = "nodes: {a: {instance: i-1, interface: eni-1}}";
  private static final String DATABASE = "{type: systemd, unit: mariadb}";
  private static final String STOP = "self-fencing: {do: stop}";
  private static final String IGNORE = "self-fencing: {do: ignore}";

  @Test
  void anExclusiveProgramGetsThreeOffersWithTheirPrices() {
    assertEquals(
        """
        f:2:26: 'r' must run on only one node, but the spec does not say what happens when that node is cut off; add one of these lines at the top level:
          fence: stop
              The controller powers the old owner off, and it stays off until you start it.
              A failover waits until the cloud confirms that. This is recommended for shared data.
          self-fencing: {do: stop}
              The old owner stops the program itself, so a failover from a dead node waits 27s.
              It can still run twice if that node is paused.
              Without 'link', an outage of the state store stops it on every node.
          self-fencing: {do: ignore}
              Another node starts the program at once, even if it still runs on the old owner.
              This is safe only if two copies do no harm.
          Fencing needs a permission. Add the line, and run 'terraform apply' before 'handoff apply'.
          With SAM or your own Terraform, follow the steps in 'handoff manual split-brain'.\
        """,
        read(spec(DATABASE, NODES)).describeOpenChoices());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nodes: {a: {instance: i-1}}                         | fence: stop      | true",
        "pools: {p: {auto-scaling-group: web}}               | fence: terminate | true",
        "nodes: {a: }                                        |                  | true",
        "nodes: {a: {instance: i-1}};heartbeat: {timeout: 9s} | fence: stop     | false",
      })
  void offersOnlyLinesThatMakeTheSpecValid(String settings, String fence, boolean canSelfFence) {
    String yaml = spec(DATABASE, settings.replace(';', '\n'));

    List<String> offers = offeredLines(yaml);

    assertEquals(fence == null ? List.of() : List.of(fence), startingWith("fence", offers));
    assertEquals(
        canSelfFence ? List.of(STOP, IGNORE) : List.of(IGNORE), startingWith("self", offers));
    offers.forEach(line -> assertEquals(List.of(), read(yaml + line).openChoices()));
  }

  @Test
  void offersNoSelfFencingThatWouldNeedTooLongATimeout() {
    String yaml = spec("{type: systemd, unit: db, stop-timeout: 5m}", NODES);

    assertEquals(List.of("fence: stop", IGNORE), offeredLines(yaml));
    assertTrue(read(yaml).describeOpenChoices().contains("heartbeat.timeout of 335s"));
  }

  @Test
  void offersNoFencingBesideAGroupThatFollowsAPrimary() {
    String yaml =
        """
        cluster: c
        %s
        groups:
          jobs: {resources: {r: %s}}
          db:
            follows: {http: "http://127.0.0.1:8008/primary"}
            resources: {ip: {type: elastic-ip, allocation: eipalloc-1}}
        """
            .formatted(NODES, DATABASE);

    assertEquals(List.of(STOP, IGNORE), offeredLines(yaml));
  }

  @Test
  void aSectionWithoutItsActionIsNoChoice() {
    assertEquals(
        List.of("fence: stop", "do: stop", "do: ignore"),
        offeredLines(spec(DATABASE, NODES + "\nself-fencing: {after: 4s}\nfence: none")));
  }

  @Test
  void saysThatSelfFencingCannotStopAnAgentWithoutTheBeacon() {
    String yaml = spec("{type: ocf, agent: 'heartbeat:Filesystem'}", NODES);

    assertTrue(read(yaml).describeOpenChoices().contains("or if its beacon is dead"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: systemd, unit: haproxy, runs: everywhere}",
        "{type: systemd, unit: db, managed: false}",
        "{type: external, monitor: {tcp: 80}}",
        "{type: private-ip, address: 10.0.0.50, prefix: 24}",
        "{type: private-ip, address: 10.0.0.50, prefix: none}"
      })
  void nothingElseNeedsAChoice(String resource) {
    assertEquals(List.of(), read(spec(resource, NODES)).openChoices());
  }

  @Test
  void aPrivateIpMustSayWhoAddsIt() {
    assertEquals(
        List.of("prefix: 24", "prefix: none"),
        offeredLines(spec("{type: private-ip, address: 10.0.0.50}", NODES)));
  }

  @Test
  void aMistypedNoneIsNamedInTheHint() {
    String yaml = spec("{type: private-ip, address: 10.0.0.50, prefix: None}", NODES);

    assertTrue(SpecReader.read("f", yaml).toString().endsWith("from 1 to 32, or none"));
  }

  @Test
  void aWrittenChoiceOfTheOldDefaultIsStoredLikeAnOmittedKey() {
    assertEquals(
        read(spec("{type: private-ip, address: 10.0.0.50}", NODES)).spec(),
        read(spec("{type: private-ip, address: 10.0.0.50, prefix: none}", NODES) + IGNORE).spec());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | ALL  | g: {resources: {EIP, PROXY}}
          true  |      | g: {OFF, resources: {EIP, PROXY}}
          true  |      | g: {OFF, resources: {PROXY}}
          true  |      | g: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1, OFF}, PROXY}}
          true  |      | g: {OFF, resources: {EIP, PROXY, x: {type: systemd, unit: x, critical: false}}}
          true  |      | g: {OFF, resources: {EIP, VIP, PROXY}}
          true  |      | g: {OFF, resources: {LOOPBACK, PROXY}}
          true  | ALL  | g: {resources: {EIP, PROXY}}, h: {resources: {LOOPBACK, PROXY}}
          false |      | g: {OFF, resources: {EIP, PROXY}}, h: {resources: {LOOPBACK, PROXY}}
          false |      | g: {resources: {EIP, PROXY}}
          false | ALL  | g: {managed: false, resources: {EIP, PROXY}}
          false | ALL  | g: {resources: {LOOPBACK}}
          false | ALL  | g: {resources: {VIP, PROXY}}
          false | ALL  | g: {resources: {VIP, ip: {type: elastic-ip, allocation: eipalloc-1, private-ip: 10.0.0.50}, PROXY}}
          false | ALL  | g: {resources: {EIP, PROXY, x: {type: systemd, unit: x}}}
          """)
  void aStoppedGroupMustNotKeepServing(boolean isRefused, @Nullable String all, String groups) {
    SpecResult.Valid file = read(stopped(all != null, groups));

    assertEquals(isRefused ? 1 : 0, file.openChoices().size());
    assertEquals(List.of(), SpecChecks.findProblems(file.spec()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"true | g: {resources: {EIP, PROXY}}", "false | g: {OFF, resources: {EIP, PROXY}}"})
  void theOfferMakesTheStopAcceptableWithoutAProtection(boolean all, String groups) {
    String yaml = stopped(all, groups).replace(IGNORE, "");

    assertEquals(List.of("runs: active"), offeredLines(yaml));
    assertEquals(List.of(), read(yaml.replace("runs: everywhere", "runs: active")).openChoices());
  }

  @Test
  void aStartedGroupBesideAStoppedOneStillNeedsAProtection() {
    String groups =
        "g: {OFF, resources: {x: " + DATABASE + "}}, h: {resources: {y: {type: systemd, unit: y}}}";
    String yaml = stopped(false, groups).replace(IGNORE, "");

    assertTrue(read(yaml).describeOpenChoices().contains("'y' must run on only one node"));
  }

  @Test
  void aServiceOfSeveralStoppedGroupsHasToLeaveTheSpec() {
    String groups = "g: {resources: {EIP, PROXY}}, h: {resources: {LOOPBACK, PROXY}}";

    assertEquals(List.of("remove it from each group"), offeredLines(stopped(true, groups)));
    assertEquals(List.of(), read(stopped(true, groups.replace(", PROXY", ""))).openChoices());
  }

  private static String stopped(boolean all, String groups) {
    return "cluster: c\nnodes: {a: {interface: eni-1}}\nstop-all-resources: %s\ngroups: {%s}\n%s"
        .formatted(all, groups, IGNORE)
        .replace("OFF", "target-role: stopped")
        .replace("EIP", "ip: {type: elastic-ip, allocation: eipalloc-1}")
        .replace("VIP", "vip: {type: private-ip, address: 10.0.0.50, prefix: 24}")
        .replace(
            "LOOPBACK",
            "lo: {type: route, destination: 192.168.0.1/32, tables: [rtb-1], loopback: true}")
        .replace("PROXY", "proxy: {type: systemd, unit: proxy, runs: everywhere}");
  }

  @Test
  void aStoredSpecNeedsNoChoice() {
    assertEquals(List.of(), SpecChecks.findProblems(read(spec(DATABASE, NODES)).spec()));
  }

  private static List<String> offeredLines(String yaml) {
    return read(yaml).openChoices().getFirst().offers().stream()
        .map(OpenChoice.Offer::line)
        .toList();
  }

  private static List<String> startingWith(String key, List<String> lines) {
    return lines.stream().filter(line -> line.startsWith(key)).toList();
  }

  private static String spec(String resource, String settings) {
    return "cluster: c\ngroups: {g: {resources: {r: %s}}}\n%s\n".formatted(resource, settings);
  }

  private static SpecResult.Valid read(String yaml) {
    SpecResult result = SpecReader.read("f", yaml);
    return assertInstanceOf(SpecResult.Valid.class, result, result::toString);
  }
}
