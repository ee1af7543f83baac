package dev.handoff.tools.acceptance;

import com.google.gson.JsonObject;
import dev.handoff.controller.port.Time;
import dev.handoff.events.text.TimeText;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.CheckResult.Outcome;
import dev.handoff.tools.acceptance.Run.Phase;
import dev.handoff.tools.acceptance.terraform.OwnResources;
import dev.handoff.tools.acceptance.terraform.Terraform;
import dev.handoff.tools.acceptance.terraform.Unrecorded;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Executes a run: creates, tests, removes. Each phase is recorded before it starts and can be
 * repeated.
 */
public final class Acceptance {

  private final RunFolder folder;
  private final Site site;
  private final Terraform terraform;
  private final Consumer<String> progress;
  private final Time time;
  private Run run;

  /**
   * Prepares to continue a run.
   *
   * @param program the Terraform executable
   * @param progress receives progress lines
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
   * The progress output and its clock.
   *
   * @param lines receives progress lines
   */
  public record Progress(Consumer<String> lines, Time time) {}

  /**
   * Executes the rest of the run. Always removes everything at the end.
   *
   * @throws ClusterClientException if something could not be removed
   */
  public Run complete() throws ClusterClientException {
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
        addResult(CheckResult.failed(check, String.valueOf(e.getMessage())));
      }
    }
    return remove();
  }

  private void enter(Phase phase) {
    run = run.in(phase);
    folder.write(run);
  }

  private void addResult(CheckResult result) {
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
          "a killed Terraform left a conflicting resource; starting over: " + e.getMessage());
      destroy();
      terraform.apply();
    }
    stopIfInterrupted();
    addResult(
        new CheckResult(
            AcceptanceCheck.CREATION,
            Outcome.PASSED,
            "%d resources in %s".formatted(terraform.state().size(), TimeText.span(since(begin)))));
    enter(Phase.TESTING);
  }

  /** Recovers from a Terraform that is still running or was killed before it saved its state. */
  private boolean recover() throws ClusterClientException {
    terraform.awaitPrevious();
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
      new Checks(testbed, time, progress, this::addResult).run(run, this::saveFailovers);
    }
  }

  private void saveFailovers(List<Failover> failovers) {
    run = run.with(new ArrayList<>(failovers));
    folder.write(run);
  }

  /**
   * Removes everything that the run has created, and nothing else.
   *
   * @throws ClusterClientException if something is left; the message says what to do
   */
  public Run remove() throws ClusterClientException {
    if (run.phase() == Phase.REMOVED) {
      return run;
    }
    terraform.awaitPrevious();
    if (!terraform.hasBegunToCreate()) {
      progress.accept("nothing was created");
      return markRemoved();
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
    left.addAll(site.remainingResources(run.id()));
    if (!left.isEmpty()) {
      String what = "still there: " + String.join(", ", left);
      addResult(CheckResult.failed(AcceptanceCheck.REMOVAL, what));
      throw new ClusterClientException(what, true);
    }
    addResult(new CheckResult(AcceptanceCheck.REMOVAL, Outcome.PASSED, "nothing is left"));
    return markRemoved();
  }

  private Run markRemoved() {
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
          ("nothing was removed: %s lost the tag %s=%s, so this run may not have created"
                  + " them; restore the tag and use --destroy, or remove them yourself")
              .formatted(String.join(", ", foreign), Run.TAG, run.id()),
          true);
    }
    terraform.applyPlan();
  }
}
