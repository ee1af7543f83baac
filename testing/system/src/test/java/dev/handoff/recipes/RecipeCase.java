package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Delays;
import dev.handoff.testbed.LambdaService.Start;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A sample of the recipes' table. It checks what happens, and leaves the seconds to {@link
 * RecipeTable}. In each event, the clients must be served again, and status and mails must agree.
 */
@Requires({
  Tool.ROOT,
  Tool.DEBOOTSTRAP,
  Tool.IPROUTE2,
  Tool.NFTABLES,
  Tool.MOTO,
  Tool.NGINX,
  Tool.DNSMASQ,
  Tool.CURL,
  Tool.SOCAT,
  Tool.DIG
})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
abstract class RecipeCase {

  /** The time until the packets follow a call that moves an address. */
  static final Duration MOVE = Delays.USUAL.answer().plus(Delays.USUAL.packets());

  final Recipe recipe;
  private final boolean onEitherRelease;
  private final String morePackages;
  Trial trial;

  /** Prepares nodes with the release of Debian that was chosen for the recipes. */
  RecipeCase(Recipe recipe) {
    this(recipe, "", true);
  }

  /** Prepares nodes with this machine's release and further packages, each after a blank. */
  RecipeCase(Recipe recipe, String morePackages) {
    this(recipe, morePackages, false);
  }

  private RecipeCase(Recipe recipe, String morePackages, boolean onEitherRelease) {
    this.recipe = recipe;
    this.morePackages = morePackages;
    this.onEitherRelease = onEitherRelease;
  }

  @BeforeAll
  void boots() throws Exception {
    RecipeFiles files =
        onEitherRelease ? RecipeFiles.onTheChosenRelease(recipe) : new RecipeFiles(recipe);
    trial = Trial.withHandoff(files, morePackages, Start.COLD);
  }

  @Test
  void aSecondSetupStopsWithoutAChange() throws Exception {
    VirtualMachine node = trial.owner();
    String files = "find /etc /usr/local -type f -exec md5sum {} + | sort | md5sum";
    String before = node.sh(files);

    Program.Result second = node.run("cd /root/recipe; sh setup.sh");

    assertEquals(2, second.code(), second::output);
    assertEquals(before, node.sh(files));
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (trial != null) {
      trial.close();
    }
  }

  Outcome play(Event event) throws Exception {
    Outcome outcome = trial.play(event);
    assertTrue(outcome.isServed(), () -> recipe + ": " + outcome);
    assertEquals(List.of(), outcome.disagreements(), recipe::toString);
    return outcome;
  }

  /** A busy machine may fail a few requests, but not as many as a wait for the cloud does. */
  static void assertClientsDidNotWaitForTheCloud(Outcome outcome) {
    assertTrue(outcome.gap().compareTo(MOVE) < 0, outcome::toString);
  }
}
