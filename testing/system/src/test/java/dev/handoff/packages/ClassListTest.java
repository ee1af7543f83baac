package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.BeaconMain;
import dev.handoff.beacon.footprint.Footprint;
import dev.handoff.testbed.Built;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the class lists in {@code infra/release} with the classes that a running beacon loads. A
 * class that is not listed still works, but costs start time and memory. {@code
 * -Dhandoff.golden=write} records the lists again.
 */
@Requires(Tool.LINUX)
class ClassListTest {

  private static final Path LISTS = Path.of("../../infra/release/src/main/beacon/class-lists");

  /** Leaves room for small changes, and for the classes that only some runs load. */
  private static final double MAX_UNLISTED_SHARE = 0.1;

  @TempDir Path folder;

  @Test
  void listsNameNearlyAllClassesThatABeaconLoads() throws Exception {
    Map<String, Set<String>> loaded =
        Map.of("aws", record("dynamodb+link"), "oci", record("oci+link"));
    if ("write".equals(System.getProperty("handoff.golden"))) {
      write(loaded);
    }

    for (var cloud : loaded.entrySet()) {
      Path list = Built.staged("usr/lib/handoff-beacon/classes-" + cloud.getKey() + ".lst");
      Set<String> listed = Set.copyOf(Files.readAllLines(list));
      List<String> unlisted =
          cloud.getValue().stream()
              .map(line -> line.split(" ", 2)[0])
              .filter(name -> !name.startsWith("@") && !listed.contains(name))
              .toList();
      assertTrue(
          unlisted.size() < MAX_UNLISTED_SHARE * cloud.getValue().size(),
          "run this test with -Dhandoff.golden=write and build again; not listed: " + unlisted);
    }
  }

  private static void write(Map<String, Set<String>> loaded) throws IOException {
    Set<String> common = new TreeSet<>();
    loaded.values().forEach(common::addAll);
    loaded.values().forEach(common::retainAll);
    Files.write(LISTS.resolve("common.txt"), common);
    for (var cloud : loaded.entrySet()) {
      Files.write(
          LISTS.resolve(cloud.getKey() + ".txt"),
          cloud.getValue().stream().filter(line -> !common.contains(line)).toList());
    }
  }

  /** Runs a beacon for a few beats against a store on loopback, with TLS. */
  private Set<String> record(String store) throws Exception {
    Path home = Built.staged("usr/lib/handoff-beacon");
    Path list = folder.resolve(store);
    // The variable makes the beacon load the classes for systemd's watchdog.
    List<String> command = new ArrayList<>(List.of("env", "NOTIFY_SOCKET=/nobody-listens"));
    command.addAll(
        List.of(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Footprint.class.getName(), store, "0", home + "/runtime/bin/java"));
    command.addAll(List.of("@" + home + "/jvm.options", "-XX:DumpLoadedClassList=" + list));
    command.addAll(List.of("-cp", home + "/lib/*", BeaconMain.class.getName()));
    Program.of(command).run().orFail();
    return names(Files.readAllLines(list));
  }

  /** Converts the JVM's list to the format that {@link ClassList} reads. */
  private static Set<String> names(List<String> recorded) {
    Set<String> lines = new TreeSet<>();
    Map<String, Set<String>> lambdas = new TreeMap<>();
    for (String line : recorded) {
      String[] words = line.split(" ", -1);
      switch (words[0]) {
        case "#", "@cp" -> {}
        case "@lambda-form-invoker" -> lines.add(line);
        // The second word is the calling class, and the eighth is the lambda's method.
        case "@lambda-proxy" ->
            lambdas.computeIfAbsent(words[1], _ -> new TreeSet<>()).add(words[7]);
        default -> lambdas.putIfAbsent(words[0], new TreeSet<>());
      }
    }
    lambdas.forEach((name, methods) -> lines.add((name + " " + String.join(" ", methods)).strip()));
    return lines;
  }
}
