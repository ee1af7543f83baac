package dev.handoff.tools.acceptance;

import com.google.gson.JsonObject;
import dev.handoff.init.cost.Cost;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.terraform.Unrecorded;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The parts of a run that are specific to a cloud or a local server. */
public interface Site {

  /**
   * Returns the account to use.
   *
   * @throws ClusterClientException if the lookup fails, for example without credentials
   */
  Run.Target target() throws ClusterClientException;

  /** Returns the root module's name in {@code infra/terraform/acceptance}. */
  String module();

  /** Returns Terraform's environment, without the module's variables. */
  Map<String, String> environment();

  /** Returns the files to install, keyed by their name in the run's folder. */
  Map<String, Path> files();

  /**
   * Returns the root module's variables, except {@code run}.
   *
   * @param files the folder with the {@link #files}
   */
  Map<String, String> variables(Path files) throws ClusterClientException;

  /** Lists the resources to create, one per line. */
  List<String> creates();

  /** Returns the cost per hour. */
  Cost hourlyCost();

  /** Returns the estimated duration of a run. */
  Duration expected();

  /** Lists the simulated parts, one per line. Empty on a real account. */
  List<String> standIns();

  /** Returns the lookup for Terraform import ids. */
  Unrecorded.Ids ids(String run);

  /**
   * Starts or finds the cluster that was created.
   *
   * @param outputs of the root module
   */
  Testbed open(JsonObject outputs, Consumer<String> progress) throws ClusterClientException;

  /**
   * Prepares for removal by Terraform. Called again after a crash.
   *
   * @param outputs the root module's outputs so far
   */
  void prepareRemoval(Run run, JsonObject outputs) throws ClusterClientException;

  /** Returns the run's resources that the cloud still lists after removal. */
  List<String> remainingResources(String run) throws ClusterClientException;

  /** Returns the manual checks. */
  List<CheckResult> manualChecks(Run run);
}
