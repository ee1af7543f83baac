package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import dev.handoff.testbed.SharedDisk;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/**
 * Runs the recipe for a shared disk beside a client that commits rows all the time. The kernel and
 * the database are the judges, and Handoff's status is not.
 */
@SuppressWarnings("NullAway.Init") // set before the first test
abstract class SharedDiskCase extends RecipeCase {

  /** The rows that show that a server works. */
  private static final int SOME_ROWS = 20;

  RowWriter rows;
  SharedDisk disk;

  SharedDiskCase() {
    super(Recipe.SHARED_DISK);
  }

  @BeforeAll
  void beginsToWrite() {
    disk = trial.bed.sharedDisk();
    rows = new RowWriter(script -> trial.command(script, recipe.servers().getFirst()));
  }

  @AfterAll
  void stopsWriting() {
    if (rows != null) {
      rows.close();
    }
  }

  /** Runs an event, and checks that it has lost no row of this event or an earlier one. */
  void assertSurvives(DiskEvent event) throws Exception {
    int before = rows.confirmedCount();
    VirtualMachine struck = causeAndAwaitRows(event);
    assertEquals(Optional.empty(), disk.firstDoubleMount(), "the disk was mounted twice");
    if (event.needsTheFence() || event == DiskEvent.SWITCHOVER) {
      assertEquals(event.needsTheFence(), !struck.isOn(), "whether the former owner is off");
    }

    event.repair(trial.bed);
    awaitBackups();
    awaitRows();

    List<Integer> lost = rows.findLostRows();
    System.out.printf(
        Locale.ROOT,
        "%s on %s: %d rows confirmed, %d lost, longest gap %.1f s%n",
        event,
        trial.bed.suite(),
        rows.confirmedCount() - before,
        lost.size(),
        rows.longestGapAfter(before).toMillis() / 1000.0);
    assertEquals(List.of(), lost, "confirmed rows are lost");
    assertEquals(Optional.empty(), disk.firstDoubleMount(), "the disk was mounted twice");
    assertEquals(List.of(trial.owner()), disk.mountedOn());
  }

  /** Returns the former owner, once the database and the proxy serve again after an event. */
  VirtualMachine causeAndAwaitRows(DiskEvent event) throws Exception {
    awaitRows();
    VirtualMachine struck = trial.owner();
    event.cause(trial.bed, struck);
    if (event.needsAMove()) {
      trial.bed.await("the move", () -> !trial.owner().equals(struck));
    }
    awaitRows();
    trial.bed.await(
        "an answer from the proxy",
        () -> Program.of(trial.command(Protocol.HTTP.request, "10.0.1.51")).run().code() == 0);
    return struck;
  }

  /**
   * Waits until each group could fail over. The status need not be OK, because an alert lasts for a
   * while after several outages in a row.
   */
  private void awaitBackups() throws Exception {
    trial.bed.await(
        "a backup for each group",
        () -> {
          trial.bed.lambda().runSchedule();
          return trial.bed.status().getAsJsonArray("groups").asList().stream()
              .map(JsonElement::getAsJsonObject)
              .allMatch(group ->
                  group.get("state").getAsString().equals("active")
                      && !group.getAsJsonArray("backups").isEmpty());
        });
  }

  void awaitRows() throws Exception {
    int wanted = rows.confirmedCount() + SOME_ROWS;
    trial.bed.await("confirmed rows", () -> rows.confirmedCount() >= wanted);
  }
}
