package dev.handoff.console.acceptance;

import com.google.gson.JsonObject;
import dev.handoff.console.acceptance.terraform.Unrecorded;
import dev.handoff.console.cost.Cost;
import dev.handoff.status.client.ClusterClientException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What differs between clouds, and between a cloud and a local server. */
public interface Site {

  /**
   * The account that would be used.
   *
   * @throws Failure if the cloud does not say, for example because there are no credentials
   */
  Run.Target target() throws ClusterClientException;

  /** Name of the root module in {@code infra/terraform/acceptance}. */
  String module();

  /** The variables of Terraform's process, without those of the module. */
  Map<String, String> environment();

  /** What is installed: files by the names that the run's folder gives them. */
  Map<String, Path> files();

  /**
   * The variables of the root module, without {@code run}.
   *
   * @param files the folder with the {@link #files}
   */
  Map<String, String> variables(Path files) throws ClusterClientException;

  /** What is created, a line each. */
  List<String> creates();

  /** What an hour of it costs. */
  Cost hourlyCost();

  /** How long a run takes, as far as that is known. */
  Duration expected();

  /** What is not the cloud itself in this run, a line each; none on a real account. */
  List<String> standIns();

  /** How Terraform's import calls what this cloud has. */
  Unrecorded.Ids ids(String run);

  /**
   * Starts or finds the cluster that was created.
   *
   * @param outputs of the root module
   */
  Testbed open(JsonObject outputs, Consumer<String> progress) throws ClusterClientException;

  /**
   * Makes everything ready to be removed by Terraform; called again after a crash.
   *
   * @param outputs of the root module, as far as there are any yet
   */
  void prepareRemoval(Run run, JsonObject outputs) throws ClusterClientException;

  /** What of a run the cloud still lists after everything was removed. */
  List<String> remains(String run) throws ClusterClientException;

  /** What only a person can see. */
  List<CheckResult> forPeople(Run run);
}
