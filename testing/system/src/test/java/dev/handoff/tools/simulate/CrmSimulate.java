package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.cib.Element;
import dev.handoff.importer.cib.XmlTree;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.PlacementResult.MemberPlacement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Pacemaker's scheduler on a CIB file, as the reference for ours. */
final class CrmSimulate {

  private CrmSimulate() {}

  /** Returns its version; empty if it is not installed. */
  static Optional<String> version() {
    try {
      Process process = new ProcessBuilder("crm_simulate", "--version").start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      process.waitFor(10, TimeUnit.SECONDS);
      return output.lines().findFirst().map(line -> line.replace("Pacemaker ", ""));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Returns the placement after the simulated transition, in the form of {@link #summary}. */
  static Map<String, String> placement(Path file) throws IOException {
    Process process =
        new ProcessBuilder("crm_simulate", "-x", file.toString(), "-S", "--output-as=xml")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    Element revised;
    try {
      revised =
          XmlTree.read(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
              .selfAndDescendants()
              .filter(e -> e.hasName("revised_cluster_status"))
              .findFirst()
              .orElse(null);
    } catch (MalformedConfigurationException e) {
      throw new IOException("crm_simulate printed no XML for " + file, e);
    }
    if (revised == null) {
      throw new IOException("crm_simulate did not understand " + file);
    }
    List<MemberPlacement> members = new ArrayList<>();
    revised
        .selfAndDescendants()
        .filter(e -> e.hasName("resource") && !Values.isTrue(e.get("orphaned")))
        .forEach(resource -> {
          members.add(new MemberPlacement(resource.get("id", ""), null));
          resource
              .children("node")
              .forEach(node ->
                  members.add(new MemberPlacement(resource.get("id", ""), node.get("name"))));
        });
    return summary(members);
  }

  /** Returns each resource's node, "-" if stopped, or the sorted nodes of a clone's instances. */
  static Map<String, String> summary(List<MemberPlacement> members) {
    Map<String, String> summary = new TreeMap<>();
    members.stream()
        .collect(Collectors.groupingBy(m -> m.member().replaceFirst(":[0-9]+$", "")))
        .forEach((name, instances) -> {
          String nodes =
              instances.stream()
                  .flatMap(m -> Stream.ofNullable(m.node()))
                  .sorted()
                  .collect(Collectors.joining(","));
          summary.put(name, nodes.isEmpty() ? "-" : nodes);
        });
    return summary;
  }

  /** Fails unless the version that placement follows is installed. */
  static void checkVersion() {
    assertTrue(
        version().orElse("").startsWith("2.1.5"),
        "crm_simulate 2.1.5 is needed, because placement follows that version. Debian 12 has it.");
  }
}
