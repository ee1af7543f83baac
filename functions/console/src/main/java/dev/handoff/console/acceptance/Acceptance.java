package dev.handoff.console.acceptance;

import com.google.gson.JsonObject;
import dev.handoff.cli.text.DurationFormat;
import dev.handoff.console.acceptance.CheckResult.Outcome;
import dev.handoff.console.acceptance.Run.Phase;
import dev.handoff.console.acceptance.terraform.OwnResources;
import dev.handoff.console.acceptance.terraform.Terraform;
import dev.handoff.console.acceptance.terraform.Unrecorded;
import dev.handoff.controller.port.Time;
import dev.handoff.status.client.ClusterClientException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Carries out a run: creates, tests, removes. Each phase is noted before it begins, and can be
 * carried out again.
 */
public final class Acceptance {

  private final RunFolder folder;
  private final Site site;
  private final Terraform terraform;
  private final Consumer<String> progress;
  private final Time time;
  private Run run;

  /**
   * Prepares to carry on with a run.
   *
   * @param program terraform's
   * @param progress receives what is being done, a line each
   */
  public Acceptance(Run run, RunFolder folder, Site site, Path program, Progress progress) {
    this.run = run;
    this.folder = folder;
    this.site = site;
    this.progress = progress.lines();
    this.time = progress.time();
    Path module = folder.modules().resolve("terraform/acceptance").resolve(site.module());
    this.terraform = new Terraform(program, module, environment(), progress.lines());
  }

  private Map<String, String> environment() {
    Map<String, String> all = new HashMap<>(site.environment());
    all.put("CHECKPOINT_DISABLE", "1");
    all.put("TF_IN_AUTOMATION", "1");
    all.put("TF_VAR_run", run.id());
    run.variables().forEach((name, value) -> all.put("TF_VAR_" + name, value));
    return all;
  }

  /**
   * Where progress is reported, and by which clock.
   *
   * @param lines receives what is being done
   */
  public record Progress(Consumer<String> lines, Time time) {}

  /**
   * Carries out what is left of the run. Whatever happens, everything is removed in the end.
   *
   * @throws Failure if something could not be removed
   */
  public Run toItsEnd() throws ClusterClientException {
    try {
      if (run.phase() == Phase.CREATING) {
        create();
      }
      if (run.phase() == Phase.TESTING) {
        test();
      }
    } catch (ClusterClientException | RuntimeException e) {
      if (Thread.interrupted()) {
        progress.accept("interrupted: everything is being removed");
      } else {
        AcceptanceCheck check =
            run.phase() == Phase.CREATING ? AcceptanceCheck.CREATION : AcceptanceCheck.START;
        note(CheckResult.failed(check, String.valueOf(e.getMessage())));
      }
    }
    return remove();
  }

  private void enter(Phase phase) {
    run = run.in(phase);
    folder.write(run);
  }

  private void note(CheckResult result) {
    boolean simulated = result.outcome() == Outcome.PASSED && !site.standIns().isEmpty();
    CheckResult noted =
        simulated ? new CheckResult(result.check(), Outcome.SIMULATED, result.detail()) : result;
    run = run.with(noted);
    folder.write(run);
    progress.accept(ReportText.line(noted));
  }

  private void create() throws ClusterClientException {
    Instant begin = time.now();
    progress.accept("creating everything with Terraform");
    boolean wasKilled = recover();
    try {
      terraform.apply();
    } catch (ClusterClientException e) {
      if (!wasKilled) {
        throw e;
      }
      progress.accept(
          "a killed Terraform has left something in the way; beginning again: " + e.getMessage());
      destroy();
      terraform.apply();
    }
    stopIfInterrupted();
    note(
        new CheckResult(
            AcceptanceCheck.CREATION,
            Outcome.PASSED,
            "%d resources in %s"
                .formatted(terraform.state().size(), DurationFormat.describe(since(begin)))));
    enter(Phase.TESTING);
  }

  /** Terraform may be at work still, or may have been killed before it could save its state. */
  private boolean recover() throws ClusterClientException {
    terraform.awaitFormer();
    boolean stateWasLost = terraform.restoreState();
    terraform.init();
    return new Unrecorded(terraform, site.ids(run.id()), progress).adopt(stateWasLost);
  }

  private static void stopIfInterrupted() {
    if (Thread.currentThread().isInterrupted()) {
      throw new IllegalStateException("interrupted");
    }
  }

  private Duration since(Instant begin) {
    return Duration.between(begin, time.now());
  }

  private void test() throws ClusterClientException {
    JsonObject outputs = terraform.outputs();
    try (Testbed testbed = site.open(outputs, progress)) {
      new Checks(testbed, time, progress, this::note).run(run, this::measured);
    }
  }

  private void measured(List<Failover> failovers) {
    run = run.with(new ArrayList<>(failovers));
    folder.write(run);
  }

  /**
   * Removes everything that the run has created, and nothing else.
   *
   * @throws Failure if something is left; the message says what to do
   */
  public Run remove() throws ClusterClientException {
    if (run.phase() == Phase.REMOVED) {
      return run;
    }
    terraform.awaitFormer();
    if (!terraform.hasBegunToCreate()) {
      progress.accept("nothing was created");
      return over();
    }
    enter(Phase.REMOVING);
    progress.accept("removing everything");
    recover();
    try {
      destroy();
    } catch (ClusterClientException e) {
      if (e.isRefused()) {
        throw e;
      }
      progress.accept("not everything was removed, trying once more: " + e.getMessage());
      destroy();
    }
    List<String> left = new ArrayList<>(terraform.state());
    left.addAll(site.remains(run.id()));
    if (!left.isEmpty()) {
      String what = "still there: " + String.join(", ", left);
      note(CheckResult.failed(AcceptanceCheck.REMOVAL, what));
      throw new ClusterClientException(what, true);
    }
    note(new CheckResult(AcceptanceCheck.REMOVAL, Outcome.PASSED, "nothing is left"));
    return over();
  }

  private Run over() {
    run = run.removedAt(time.now());
    folder.write(run);
    return run;
  }

  private void destroy() throws ClusterClientException {
    site.prepareRemoval(run, terraform.outputs());
    JsonObject plan = terraform.plan("-destroy");
    List<String> foreign = new OwnResources(Run.TAG, run.id()).foreign(plan);
    if (!foreign.isEmpty()) {
      throw new ClusterClientException(
          ("nothing was removed: %s lost the tag %s=%s, so this run may not have created them;"
                  + " give the tag back and say --destroy, or remove them yourself")
              .formatted(String.join(", ", foreign), Run.TAG, run.id()),
          true);
    }
    terraform.applyPlan();
  }
}
