package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.Resource;
import dev.handoff.importer.draft.ImportResult.Imported;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a tracked script becomes, depending on its weight and its commands. */
final class TrackedScriptTest {
  private static final String OWNER_RUNS_APP =
      "notify_master \"systemctl start app\"\nnotify_fault \"systemctl stop app\"";

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "0, is-primary, alive v-private-ip",
    "0, curl http://10.0.0.5/, alive v-private-ip",
    "-20, pidof app || systemctl stop keepalived, alive v-private-ip",
    "-20, pidof app, v-private-ip alive",
    "20, pidof app, v-private-ip alive"
  })
  void onlyACheckThatBarredANodeComesBeforeTheAddress(int weight, String script, String order)
      throws IOException {
    List<Resource> resources =
        Samples.spec(importScript(script, weight, "")).groups().getFirst().resources();

    assertEquals(order, resources.stream().map(Resource::name).collect(Collectors.joining(" ")));
  }

  @ParameterizedTest
  @CsvSource({
    "curl http://10.0.0.5/, 1",
    "VIP=10.0.0.5; nc -z $VIP 80, 1",
    "curl http://10.0.0.50/, 0",
    "pidof app || logger giving up 10.0.0.5, 0"
  })
  void aWeightedScriptThatAsksTheFloatingAddressBecomesAProbe(String script, int probes)
      throws IOException {
    assertEquals(probes, Samples.spec(importScript(script, -20, "")).probes().size());
  }

  @ParameterizedTest
  @CsvSource({
    "systemctl is-active app.service, true",
    "ps ax | grep app, true",
    "/etc/init.d/app status, true",
    "psql -U app -f is-primary.sql, false",
    "is-primary || logger app, false"
  })
  void aScriptThatLooksForTheOwnersUnitBecomesItsMonitor(String script, boolean isMonitor)
      throws IOException {
    String spec = importScript(script, -20, OWNER_RUNS_APP).spec();

    assertEquals(isMonitor, spec.contains("monitor: [{command: [/etc/alive.sh]"), spec);
  }

  @Test
  void anUnweightedScriptThatDoesMoreStillBarsANodeAndIsMarked() throws IOException {
    Imported imported = importScript("pidof app && is-primary", 0, OWNER_RUNS_APP);

    Samples.assertSpecContains(imported, "# fill in: alive: it looks for app");
    assertTrue(Samples.spec(imported).groups().getFirst().isExternal("alive"));
  }

  @ParameterizedTest
  @CsvSource({
    "curl -f http://localhost:8008/primary, true",
    "curl -f http://localhost:8008/primary || curl -f http://localhost:8008/replica, false"
  })
  void aScriptThatAsksOnlyForThePrimaryIsFollowed(String script, boolean isFollowed)
      throws IOException {
    assertEquals(isFollowed, Samples.spec(importScript(script, 0, "")).followedBy("v").isPresent());
  }

  @Test
  void aWeightedCheckBesideAnUnweightedOneOnlyRanksTheNodes() throws IOException {
    String conf =
        """
        vrrp_script fault { script /etc/fault.sh }
        vrrp_script rank {
          script /etc/rank.sh
          weight -20
        }
        vrrp_instance v {
          virtual_ipaddress { 10.0.0.5/24 }
          track_script {
            fault
            rank
          }
        }
        """;

    assertEquals(1, Samples.spec(importConf(conf)).probes().size());
  }

  private Imported importScript(String script, int weight, String notify) throws IOException {
    Files.writeString(folder.resolve("alive.sh"), script);
    String conf =
        """
        vrrp_script alive {
          script /etc/alive.sh
          weight %d
        }
        vrrp_instance v {
          virtual_ipaddress { 10.0.0.5/24 }
          track_script { alive }
          %s
        }
        """
            .formatted(weight, notify);
    return importConf(conf);
  }

  private Imported importConf(String conf) throws IOException {
    Path file = Files.writeString(folder.resolve("k.conf"), conf);
    return (Imported) new Importer(file.toString(), "spec", null).read(file);
  }
}
