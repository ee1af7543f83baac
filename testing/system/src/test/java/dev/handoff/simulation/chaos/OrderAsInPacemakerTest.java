package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.OperatorCommand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays a change with the real controller and beacons, and gives the same change to Pacemaker's
 * scheduler. Both must take the same actions, and ours must follow every edge of its graph.
 */
@Requires(Tool.CRM_SIMULATE)
class OrderAsInPacemakerTest extends OrderedCluster {
  private static final Pattern EDGE = Pattern.compile("\"(.+)\" -> \"(.+)\" \\[ style = bold");
  private static final Pattern VERTEX = Pattern.compile("(?m)^\"([^\"]+)\" \\[ style=bold");
  private static final Pattern ACTION = Pattern.compile("(\\w+)_(start|stop)_0 (\\w+)");
  private static final String END = "</constraints>";

  static Stream<Arguments> changes() {
    List<Arguments> all = new ArrayList<>();
    for (String change :
        List.of(
            "start all",
            "standby a",
            "move fs",
            "move db",
            "move httpd",
            "ban fs",
            "ban db",
            "ban httpd")) {
      for (int bits = 0; bits < 8; bits++) {
        all.add(Arguments.of(change, (bits & 1) != 0, (bits & 2) != 0, (bits & 4) != 0));
      }
    }
    return all.stream();
  }

  @ParameterizedTest(name = "{0}, mandatory {1}, symmetrical {2}, colocated {3}")
  @MethodSource("changes")
  void takesTheSameActionsInAnOrderThatPacemakerAllows(
      String change,
      boolean mandatory,
      boolean symmetrical,
      boolean colocated,
      @TempDir Path folder)
      throws Exception {
    String spec = spec(mandatory, symmetrical, colocated);
    String group = change.substring(change.indexOf(' ') + 1);
    start(spec);
    String started = simulate(cib(mandatory, symmetrical, colocated), folder);

    if (change.startsWith("standby")) {
      actionsAfter(() -> operate(new OperatorCommand.Standby("a", true)));
      String bans =
          CHAIN.stream()
              .map(each -> location(each, "a", "-INFINITY"))
              .collect(Collectors.joining());
      simulate(started.replace(END, bans + END), folder);
    } else if (change.startsWith("move")) {
      actionsAfter(() -> apply(spec + locationInSpec(group, "a", "-INFINITY")));
      simulate(started.replace(END, location(group, "a", "-INFINITY") + END), folder);
    } else if (change.startsWith("ban")) {
      actionsAfter(() ->
          apply(
              spec
                  + locationInSpec(group, "a", "-INFINITY")
                  + locationInSpec(group, "b", "-INFINITY")));
      simulate(
          started.replace(
              END, location(group, "a", "-INFINITY") + location(group, "b", "-INFINITY") + END),
          folder);
    }

    assertFollows(Files.readString(folder.resolve("graph.dot")));
  }

  private void assertFollows(String graph) {
    assertEquals(
        VERTEX
            .matcher(graph)
            .results()
            .flatMap(vertex -> action(vertex.group(1)))
            .sorted()
            .toList(),
        actions.stream().sorted().toList());
    for (MatchResult edge : EDGE.matcher(graph).results().toList()) {
      List<String> ends = Stream.concat(action(edge.group(1)), action(edge.group(2))).toList();
      if (ends.size() == 2) {
        assertTrue(
            actions.indexOf(ends.get(0)) < actions.indexOf(ends.get(1)),
            () -> ends + " in " + actions);
        if (ends.get(0).startsWith("start ")) {
          Set<String> running = runningAt.getOrDefault(ends.get(1), Set.of());
          assertTrue(
              running.contains(ends.get(0).substring("start ".length())),
              () -> ends + " with " + running);
        }
      }
    }
  }

  /** Returns a start or a stop in our words; nothing for a probe. */
  private static Stream<String> action(String vertex) {
    return ACTION
        .matcher(vertex)
        .results()
        .map(m -> m.group(2) + " " + m.group(1) + " " + m.group(3));
  }

  /** Returns the CIB after the transition, whose graph is written to graph.dot. */
  private static String simulate(String cib, Path folder) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("in.xml"), cib);
    Process process =
        new ProcessBuilder(
                Tool.CRM_SIMULATE.path().toString(),
                "-x",
                "in.xml",
                "-S",
                "-D",
                "graph.dot",
                "-O",
                "out.xml")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return Files.readString(folder.resolve("out.xml"));
  }

  private static String cib(boolean mandatory, boolean symmetrical, boolean colocated) {
    StringBuilder resources = new StringBuilder();
    StringBuilder constraints = new StringBuilder();
    for (int i = 0; i < CHAIN.size(); i++) {
      String name = CHAIN.get(i);
      resources.append(
          "<primitive id='%s' class='ocf' provider='pacemaker' type='Dummy'/>".formatted(name));
      constraints.append(location(name, "a", "100"));
      if (i > 0) {
        constraints.append(
            "<rsc_order id='o%d' first='%s' then='%s' kind='%s' symmetrical='%s'/>"
                .formatted(
                    i, CHAIN.get(i - 1), name, mandatory ? "Mandatory" : "Optional", symmetrical));
      }
      if (i > 0 && colocated) {
        constraints.append(
            "<rsc_colocation id='c%d' rsc='%s' with-rsc='%s' score='INFINITY'/>"
                .formatted(i, name, CHAIN.get(i - 1)));
      }
    }
    return """
    <cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
      <configuration>
        <crm_config><cluster_property_set id="options">
          <nvpair id="fencing" name="stonith-enabled" value="false"/>
        </cluster_property_set></crm_config>
        <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
        <resources>%s</resources>
        <constraints>%s</constraints>
      </configuration>
      <status>
        <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
        <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"/>
      </status>
    </cib>
    """
        .formatted(resources, constraints);
  }

  private static String location(String resource, String node, String score) {
    return "<rsc_location id='%1$s-%2$s-%3$s' rsc='%1$s' node='%2$s' score='%3$s'/>"
        .formatted(resource, node, score);
  }

  private static String locationInSpec(String group, String node, String score) {
    return "  - {type: location, group: %s, node: %s, score: %s}\n".formatted(group, node, score);
  }
}
