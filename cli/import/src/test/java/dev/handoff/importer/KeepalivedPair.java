package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.importer.draft.ImportResult.Imported;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The keepalived configuration of the nodes a and b, which share the address 10.0.0.50.
 *
 * @param settingsOfA the lines of a's instance, separated by ';'
 * @param weights the weight of each tracked script, separated by blanks. The scripts are named x, y
 *     and z. Each passes its name to the program {@code check}.
 */
public record KeepalivedPair(String settingsOfA, String settingsOfB, String weights) {
  public static final List<String> NODES = List.of("a", "b");
  public static final String ADDRESS = "10.0.0.50";

  /** Returns the names of the tracked scripts. */
  public List<String> checks() {
    return List.of("x", "y", "z").subList(0, weights.split(" ", -1).length);
  }

  public int weightOf(String check) {
    return Integer.parseInt(weights.split(" ", -1)[checks().indexOf(check)]);
  }

  /** Returns the command line of a tracked script, which is the same on both nodes. */
  public static List<String> commandOf(Path folder, String check) {
    return List.of(folder.resolve("check").toString(), check);
  }

  /** Writes {@code a.conf} and {@code b.conf} into a folder, and imports them. */
  public Imported writeAndImport(Path folder) throws IOException {
    Path a = Files.writeString(folder.resolve("a.conf"), render(folder, "a", settingsOfA));
    Path b = Files.writeString(folder.resolve("b.conf"), render(folder, "b", settingsOfB));
    return assertInstanceOf(Imported.class, new Importer(a.toString(), "spec", null).read(a, b));
  }

  /** Returns the names of the checks that an import has marked as unable to move the group. */
  public List<String> checksMarkedIn(Imported imported) {
    return checks().stream()
        .filter(check ->
            imported
                .spec()
                .lines()
                .anyMatch(
                    line -> line.matches(".*# fill in: " + check + ": .*remove its weight.*")))
        .toList();
  }

  private String render(Path folder, String node, String settings) {
    StringBuilder text = new StringBuilder();
    text.append("global_defs {\nrouter_id %s\nscript_user root\n}\n".formatted(node));
    for (String check : checks()) {
      text.append(
          "vrrp_script %s {\nscript \"%s\"\ninterval 1\ntimeout 5\nweight %d\n}\n"
              .formatted(check, String.join(" ", commandOf(folder, check)), weightOf(check)));
    }
    return text
        + """
        vrrp_instance web {
          interface eth0
          virtual_router_id 51
          version 3
          advert_int 0.4
          %s
          virtual_ipaddress {
            %s/24
          }
          track_script {
            %s
          }
        }
        """
            .formatted(settings.replace(';', '\n'), ADDRESS, String.join("\n", checks()));
  }
}
