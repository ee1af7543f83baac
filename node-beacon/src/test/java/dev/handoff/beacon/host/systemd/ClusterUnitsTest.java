package dev.handoff.beacon.host.systemd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the drop-ins for managed units. */
class ClusterUnitsTest {

  @TempDir Path run;
  private Path folder;

  @BeforeEach
  void bootsSystemd() throws IOException {
    folder = Files.createDirectories(run.resolve("systemd/system"));
  }

  private static Map<String, ClusterUnits.Use> exclusive(String... units) {
    return Stream.of(units)
        .collect(Collectors.toMap(unit -> unit, _ -> ClusterUnits.Use.EXCLUSIVE));
  }

  @Test
  void aLateInspectionDoesNotBlockAUnitThatIsBeingStarted() {
    UnitFlags flags = unitsIn(run).flags();
    flags.blockStart("a");

    flags.allowStart("a");
    flags.blockStartUnlessRunning("a");

    assertFalse(Files.exists(flags.noStartFlagPath("a")));
  }

  @Test
  void keepsSystemdFromRestartingAServiceAndFromStoppingItBeforeTheBeacon() throws Exception {
    assertTrue(unitsIn(run).syncDropIns(exclusive("haproxy"), Map.of()));

    assertEquals(
        """
        # Written by handoff-beacon, see handoff-beacon(8).
        [Unit]
        Before=handoff-services.target
        StartLimitIntervalSec=0
        RefuseManualStart=no
        RefuseManualStop=no
        StopWhenUnneeded=no
        ConditionPathExists=!%1$s/handoff/no-start/haproxy.service
        [Service]
        Restart=no
        RestartForceExitStatus=
        ExecStopPost=-+/bin/sh -c '[ "$$SERVICE_RESULT" = success ] || : >%1$s/handoff/failed/haproxy.service'
        """
            .formatted(run),
        Files.readString(folder.resolve("haproxy.service.d/zz-handoff-beacon.conf")));
  }

  @Test
  void omitsServiceSectionForMountUnit() throws Exception {
    unitsIn(run).syncDropIns(exclusive("srv-data.mount"), Map.of());

    String text = Files.readString(folder.resolve("srv-data.mount.d/zz-handoff-beacon.conf"));
    assertFalse(text.contains("[Service]"), text);
  }

  @Test
  void secondMarkNeedsNoReload() throws Exception {
    unitsIn(run).syncDropIns(exclusive("a", "b.service"), Map.of());

    assertFalse(unitsIn(run).syncDropIns(exclusive("b", "a.service"), Map.of()));
  }

  @Test
  void releasesRemovedUnitsAndKeepsForeignFiles() throws Exception {
    Path other = Files.createDirectories(folder.resolve("a.service.d")).resolve("override.conf");
    Files.writeString(other, "");
    ClusterUnits units = unitsIn(run);
    units.syncDropIns(exclusive("a", "b"), Map.of());

    assertTrue(units.syncDropIns(exclusive("b"), Map.of()));

    assertEquals(List.of(other, folder.resolve("b.service.d/zz-handoff-beacon.conf")), files());
  }

  @Test
  void unitNameCannotEscapeFolder() throws Exception {
    unitsIn(run).syncDropIns(exclusive("../../etc/passwd"), Map.of());

    assertTrue(files().stream().allMatch(file -> file.startsWith(folder)), files()::toString);
  }

  @Test
  void writesNothingWhereSystemdHasNotBootedTheMachine() throws Exception {
    assertFalse(unitsIn(folder.resolve("missing")).syncDropIns(exclusive("a"), Map.of()));

    assertEquals(List.of(), files());
  }

  @Test
  void writesNothingUnlessStartedBySystemd() throws Exception {
    ClusterUnits lab = new ClusterUnits(run, Map.of());
    unitsIn(run).syncDropIns(exclusive("a"), Map.of());

    assertFalse(lab.syncDropIns(exclusive("b"), Map.of()));
    lab.prepareForShutdown();
    assertFalse(lab.releaseIfShuttingDown("a") || lab.releaseAllIfShuttingDown());

    assertEquals(List.of(folder.resolve("a.service.d/zz-handoff-beacon.conf")), files());
  }

  @Test
  void keepsOnlyTheStartConditionWhileTheBeaconShutsDown() throws Exception {
    ClusterUnits units = unitsIn(run);
    units.syncDropIns(exclusive("a", "b", "c"), Map.of());

    assertFalse(units.releaseIfShuttingDown("a") || units.releaseAllIfShuttingDown());
    units.prepareForShutdown();

    assertTrue(units.releaseIfShuttingDown("a"));
    assertEquals(
        "[Unit]\nConditionPathExists=!" + run + "/handoff/no-start/a.service\n",
        Files.readString(folder.resolve("a.service.d/zz-handoff-beacon.conf")));
    assertTrue(units.releaseAllIfShuttingDown());
    assertEquals(List.of(), files());
  }

  @Test
  void marksNoUnitsDuringShutdown() throws Exception {
    ClusterUnits units = unitsIn(run);
    units.prepareForShutdown();

    assertFalse(units.syncDropIns(exclusive("a"), Map.of()));
    assertEquals(List.of(), files());
  }

  @Test
  void savesTheBootListInTheStateDirectoryAlthoughItsCopyCannotBeWritten() throws Exception {
    Path notAFolder = Files.createFile(run.resolve("etc"));
    ClusterUnits units =
        new ClusterUnits(
            run,
            Map.of(
                "NOTIFY_SOCKET", "/run/systemd/notify",
                "STATE_DIRECTORY", run.toString(),
                "CONFIGURATION_DIRECTORY", notAFolder.toString()));
    Map<String, Set<String>> members = Map.of("part.service", Set.of("a.service"));

    assertThrows(IOException.class, () -> units.saveExclusiveUnitsForBoot(exclusive("a"), members));

    assertEquals(
        """
        a.service %1$s/handoff/no-start/a.service
        part.service %1$s/handoff/no-start/a.service
        """
            .formatted(run),
        Files.readString(run.resolve("exclusive-units")));
  }

  private static ClusterUnits unitsIn(Path folder) {
    return new ClusterUnits(folder, Map.of("NOTIFY_SOCKET", "/run/systemd/notify"));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(run)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
