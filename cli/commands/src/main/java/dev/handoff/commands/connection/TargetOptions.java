package dev.handoff.commands.connection;

import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.DeploymentSource;
import dev.handoff.commands.installation.Installation;
import dev.handoff.commands.installation.InstallationClient;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.SuggestedCommands;
import dev.handoff.lab.client.LabClient;
import dev.handoff.lab.client.LabFile;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.help.OptionSection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Options that select a controller, which is an installation or a running lab, and a cluster.
 *
 * <p>A command has one target. The deployment file names its installation and cluster, and an
 * option overrides only what it names. If the environment, the directory or the credentials point
 * elsewhere, that is a {@link Disagreement}.
 */
public final class TargetOptions implements OptionSection {

  private static final String TOKEN_VARIABLE = "HANDOFF_TOKEN";
  private static final String LOCAL_FILE_OPTION = "--deployment deployment.json";
  private static final String NO_DEPLOYMENT_MESSAGE =
      "No deployment found. Pass --deployment FILE or --stack NAME, or go to the directory with deployment.json, which 'terraform apply' or, with SAM, 'handoff enroll' writes.";

  @Option(
      names = "--stack",
      paramLabel = "NAME",
      description = "The CloudFormation stack of the installation. Default: HANDOFF_STACK.")
  private @Nullable String stack;

  @Option(
      names = "--deployment",
      paramLabel = "FILE",
      description =
          "A file with the output of 'terraform output -json', or with the stack output"
              + " 'Deployment'. Default: HANDOFF_DEPLOYMENT, or else ./deployment.json.")
  private @Nullable Path deployment;

  @Option(
      names = "--cloud",
      paramLabel = "aws|oci",
      description =
          "Connect only to an installation in this cloud. If both HANDOFF_STACK and"
              + " HANDOFF_DEPLOYMENT are set, 'aws' selects HANDOFF_STACK.")
  private @Nullable CloudName cloud;

  @Option(
      names = "--region",
      paramLabel = "REGION",
      description = "The region of the stack. Default: AWS_REGION, or the region of your profile.")
  private @Nullable String region;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "The name of the cluster. Default: the cluster that the deployment file or"
              + " ./cluster.yaml names, or else the installation's only cluster.")
  private @Nullable String cluster;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description =
          "The URL of a running lab. Set HANDOFF_TOKEN to override the lab's access token."
              + " If no installation is configured, the command finds a running lab"
              + " automatically. If several labs are running, read-only commands use the newest,"
              + " and other commands require this option.")
  private @Nullable String endpoint;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  private final Map<String, String> environment;
  private final Installations installations;

  /** The cluster of the spec that is being applied, if the directory selects another one. */
  private @Nullable String clusterOfSpec;

  /** Creates the options with the given environment variables. */
  public TargetOptions(Map<String, String> environment, Installations installations) {
    this.environment = Map.copyOf(environment);
    this.installations = installations;
  }

  @Override
  public String heading() {
    return "Connection options";
  }

  /** No controller was found. The message suggests a fix. */
  public static final class NoControllerException extends Exception implements IExitCodeGenerator {
    public NoControllerException(String message) {
      super(message);
    }

    NoControllerException(Exception cause) {
      super(cause.getMessage(), cause);
    }

    @Override
    public int getExitCode() {
      return ExitCode.UNREACHABLE;
    }
  }

  /** What a command does with its target, which decides how it treats a {@link Disagreement}. */
  private enum Purpose {
    READ,
    CHANGE,
    /** Shell completion, which has nowhere to print and must be quick. */
    COMPLETE
  }

  /**
   * Connects to the selected cluster, for a command that only reads. Prints a warning for each
   * {@link Disagreement}.
   *
   * @throws InvalidInputException if several controllers are selected, or the selection is invalid
   * @throws NoControllerException if no controller is found, or the lookup fails
   */
  public ClusterClient open() throws NoControllerException, InvalidInputException {
    return connectToSelectedCluster(Purpose.READ);
  }

  /**
   * Connects like {@link #open}, but does not look for disagreements.
   *
   * @throws InvalidInputException if several controllers are selected, or the selection is invalid
   * @throws NoControllerException if no controller is found, or the lookup fails
   */
  public ClusterClient openToComplete() throws NoControllerException, InvalidInputException {
    return connectToSelectedCluster(Purpose.COMPLETE);
  }

  /**
   * Connects like {@link #open}, but to all clusters unless {@code --cluster} names one.
   *
   * @throws InvalidInputException if several controllers are selected, or the selection is invalid
   * @throws NoControllerException if there is no controller, or the lookup fails
   */
  public ClusterClient openAll() throws NoControllerException, InvalidInputException {
    return connect(selectDeployment(Purpose.READ), cluster, Purpose.READ);
  }

  /**
   * Connects to the selected cluster, for a command that changes it.
   *
   * @throws InvalidInputException if there is a {@link Disagreement}, several running labs match,
   *     or the selection is invalid
   * @throws NoControllerException if there is no controller, or the lookup fails
   */
  public ClusterClient openToChange() throws NoControllerException, InvalidInputException {
    return connectToSelectedCluster(Purpose.CHANGE);
  }

  /**
   * Connects to the cluster of the given spec, like {@link #openToChange}, or like {@link #open}
   * for a dry run. The spec is not used to choose among running labs.
   *
   * @throws InvalidInputException if {@code --cluster} names another cluster, or the selection is
   *     ambiguous or invalid
   * @throws NoControllerException if there is no controller, or the lookup fails
   */
  public ClusterClient openToApply(ClusterSpec spec, boolean isDryRun)
      throws NoControllerException, InvalidInputException {
    if (cluster != null && !cluster.equals(spec.cluster())) {
      throw new Disagreement(
              "--cluster names %s, but the spec is for the cluster %s"
                  .formatted(cluster, spec.cluster()),
              "Leave out --cluster, or give another file")
          .toRefusal();
    }
    Purpose purpose = isDryRun ? Purpose.READ : Purpose.CHANGE;
    DeploymentSource source = selectDeployment(purpose);
    String ofDirectory = source == null ? null : findDefaultCluster(source, Purpose.COMPLETE);
    if (ofDirectory != null && !ofDirectory.equals(spec.cluster())) {
      clusterOfSpec = spec.cluster();
    }
    return connect(source, spec.cluster(), purpose);
  }

  /**
   * Returns the selected installation, for {@code doctor}. Does not accept a lab.
   *
   * @throws InvalidInputException if no installation is selected, or the selection is invalid
   * @throws NoControllerException if the credentials are missing, or the lookup fails
   */
  public Installation openInstallation() throws NoControllerException, InvalidInputException {
    DeploymentSource source = selectDeployment(Purpose.READ);
    if (source == null) {
      throw new InvalidInputException(
          endpoint == null
              ? NO_DEPLOYMENT_MESSAGE
              : "--endpoint names a lab, but this command checks an installation");
    }
    return installations.open(source.deployment());
  }

  /**
   * Returns the spec in {@code ./cluster.yaml}, unless an option selects a target or a lab is
   * running.
   *
   * @throws NoControllerException if the running labs cannot be listed
   */
  public Optional<ClusterSpec> findLocalSpec() throws NoControllerException {
    return suggestedCommands().options().isEmpty() && RunningLabs.listNewestFirst().isEmpty()
        ? WorkingDirectory.findSpec()
        : Optional.empty();
  }

  /** Returns the value of {@code --cluster}, or null if the option was not given. */
  public @Nullable String cluster() {
    return cluster;
  }

  /** Returns the options that another command needs to reach the same target from here. */
  public SuggestedCommands suggestedCommands() {
    Map<String, String> given = new LinkedHashMap<>();
    given.put("--stack", Objects.toString(stack, ""));
    given.put("--deployment", Objects.toString(deployment, ""));
    given.put("--endpoint", Objects.toString(endpoint, ""));
    given.put("--cloud", Objects.toString(cloud, ""));
    given.put("--region", Objects.toString(region, ""));
    given.put("--cluster", Objects.toString(cluster == null ? clusterOfSpec : cluster, ""));
    given.values().removeIf(String::isEmpty);
    return new SuggestedCommands(given);
  }

  private ClusterClient connectToSelectedCluster(Purpose purpose)
      throws NoControllerException, InvalidInputException {
    DeploymentSource source = selectDeployment(purpose);
    String name = source == null || cluster != null ? cluster : findDefaultCluster(source, purpose);
    return connect(source, name, purpose);
  }

  /**
   * Connects to an installation, or to a lab if the source is null.
   *
   * @param clusterName the installation's cluster, or null if none is selected
   */
  private ClusterClient connect(
      @Nullable DeploymentSource source, @Nullable String clusterName, Purpose purpose)
      throws NoControllerException, InvalidInputException {
    if (source == null) {
      return connectToLab(purpose == Purpose.CHANGE);
    }
    Installation installation = installations.open(source.deployment());
    try {
      if (purpose != Purpose.COMPLETE) {
        refuseOrWarn(Disagreement.ofAccounts(source, installation, "--deployment FILE"), purpose);
      }
    } catch (InvalidInputException e) {
      installation.close();
      throw e;
    }
    return new InstallationClient(installation, clusterName);
  }

  private void refuseOrWarn(Optional<Disagreement> disagreement, Purpose purpose)
      throws InvalidInputException {
    if (disagreement.isPresent() && purpose == Purpose.CHANGE) {
      throw disagreement.get().toRefusal();
    }
    if (disagreement.isPresent() && purpose == Purpose.READ) {
      command.commandLine().getErr().println(disagreement.get().toWarning());
    }
  }

  /**
   * Returns the cluster that the deployment file names, or else the one that the current directory
   * names, or null if there is neither.
   */
  private @Nullable String findDefaultCluster(DeploymentSource source, Purpose purpose)
      throws InvalidInputException {
    Optional<String> ofSpec = WorkingDirectory.findSpec().map(ClusterSpec::cluster);
    Optional<String> ofLocalFile = WorkingDirectory.findDeployment().map(DeploymentSource::cluster);
    if (ofSpec.isPresent()) {
      refuseOrWarn(compareClusters(source, WorkingDirectory.SPEC_FILE, ofSpec.get()), purpose);
    } else if (ofLocalFile.isPresent() && deployment == null) {
      // The option --deployment replaces ./deployment.json, but a variable may be a leftover.
      refuseOrWarn(
          compareClusters(source, WorkingDirectory.DEPLOYMENT_FILE, ofLocalFile.get()), purpose);
    }
    return Optional.ofNullable(source.cluster())
        .or(() -> ofSpec)
        .or(() -> ofLocalFile)
        .or(WorkingDirectory::guessClusterOfSpec)
        .orElse(null);
  }

  private static Optional<Disagreement> compareClusters(
      DeploymentSource source, String file, String clusterOfFile) {
    String remedy =
        "Choose one with --cluster %s or --cluster %s".formatted(source.cluster(), clusterOfFile);
    return Disagreement.ofClusters(source, file, clusterOfFile, remedy);
  }

  /**
   * Returns the deployment that the options, the environment or the current directory select, or
   * null if the command should connect to a lab.
   */
  private @Nullable DeploymentSource selectDeployment(Purpose purpose)
      throws NoControllerException, InvalidInputException {
    if (Stream.of(stack, deployment, endpoint).filter(given -> given != null).count() > 1) {
      throw new InvalidInputException(
          "--stack, --deployment and --endpoint each name a controller; give one of them");
    }
    if (endpoint != null) {
      if (cloud != null) {
        throw new InvalidInputException(
            "--cloud applies to an installation; --endpoint names a lab");
      }
      return null;
    }
    if (deployment != null) {
      return requireCloudAndRegion(DeploymentSource.read(deployment));
    }
    if (stack != null) {
      if (cloud == CloudName.oci) {
        throw new InvalidInputException(
            "a stack is on AWS, not on Oracle Cloud (--cloud); see --deployment");
      }
      return new DeploymentSource("--stack " + stack, installations.readStack(stack, region), null);
    }
    return findDefaultDeployment(purpose);
  }

  private @Nullable DeploymentSource findDefaultDeployment(Purpose purpose)
      throws NoControllerException, InvalidInputException {
    List<TargetVariable> variables =
        TargetVariable.listSetIn(environment).stream()
            .filter(variable -> cloud != CloudName.oci || !variable.namesStack())
            .toList();
    if (variables.size() > 1 && cloud == null) {
      throw new InvalidInputException(
          "both %s and %s are set; unset one, or choose with --stack, --deployment or --cloud"
              .formatted(TargetVariable.STACK, TargetVariable.DEPLOYMENT));
    }
    if (!variables.isEmpty()) {
      return readVariable(variables.getFirst(), purpose);
    }
    Path localFile = WorkingDirectory.resolve(WorkingDirectory.DEPLOYMENT_FILE);
    if (Files.exists(localFile)) {
      requireNoRunningLab(WorkingDirectory.DEPLOYMENT_FILE, LOCAL_FILE_OPTION);
      return requireCloudAndRegion(
          DeploymentSource.read(localFile).withName(WorkingDirectory.DEPLOYMENT_FILE));
    }
    if (cloud != null) {
      throw new InvalidInputException(
          "no installation on %s is selected; use %s"
              .formatted(
                  cloud.describe(),
                  cloud == CloudName.oci
                      ? "--deployment FILE, or set " + TargetVariable.DEPLOYMENT
                      : "--stack NAME or --deployment FILE, or set " + TargetVariable.STACK));
    }
    return null;
  }

  private DeploymentSource readVariable(TargetVariable variable, Purpose purpose)
      throws NoControllerException, InvalidInputException {
    requireNoRunningLab(variable.toString(), variable.toOption());
    DeploymentSource source = requireCloudAndRegion(variable.read(installations, region));
    Optional<DeploymentSource> local = WorkingDirectory.findDeployment();
    if (local.isPresent()) {
      String remedy = "Choose one with %s or %s".formatted(variable.toOption(), LOCAL_FILE_OPTION);
      refuseOrWarn(Disagreement.ofInstallations(source, local.get(), remedy), purpose);
    } else {
      String remedy =
          "Unset %s, or confirm it with %s".formatted(variable.name(), variable.toOption());
      refuseOrWarn(
          WorkingDirectory.findInstallationName()
              .flatMap(name -> Disagreement.ofNames(source, name, remedy)),
          purpose);
    }
    return source;
  }

  /** Returns the source, after checking it against {@code --cloud} and {@code --region}. */
  private DeploymentSource requireCloudAndRegion(DeploymentSource source)
      throws InvalidInputException {
    Deployment named = source.deployment();
    if (cloud != null && cloud != named.cloud()) {
      throw new InvalidInputException(
          "%s: it is on %s, not on %s (--cloud)"
              .formatted(source.name(), named.cloud().describe(), cloud.describe()));
    }
    if (region != null && !region.equals(named.region())) {
      throw new InvalidInputException(
          "%s: it is in %s, not in %s (--region)".formatted(source.name(), named.region(), region));
    }
    return source;
  }

  /**
   * Throws if a lab is running, so that the user must choose the target explicitly. Otherwise a
   * leftover environment variable or {@code deployment.json} could send a command that is meant for
   * the lab to production.
   */
  private static void requireNoRunningLab(String deploymentSource, String suggestedOption)
      throws NoControllerException, InvalidInputException {
    List<LabFile.Endpoint> running = RunningLabs.listNewestFirst();
    if (!running.isEmpty()) {
      throw new InvalidInputException(
          ("%s names an installation, and a lab of cluster %s is running; choose "
                  + "one: %s, or %s")
              .formatted(
                  deploymentSource,
                  running.getFirst().cluster(),
                  suggestedOption,
                  "--endpoint " + running.getFirst().url()));
    }
  }

  private ClusterClient connectToLab(boolean changesCluster)
      throws NoControllerException, InvalidInputException {
    String token = environment.get(TOKEN_VARIABLE);
    if (endpoint != null && token != null) {
      return new LabClient(new LabFile.Endpoint("", 0, endpoint, token));
    }
    List<LabFile.Endpoint> running = RunningLabs.listNewestFirst();
    if (endpoint != null) {
      running = running.stream().filter(lab -> lab.url().equals(endpoint)).toList();
      if (running.isEmpty()) {
        throw new NoControllerException(
            "no lab runs at " + endpoint + "; check the URL, or set " + TOKEN_VARIABLE);
      }
    }
    if (running.isEmpty()) {
      throw new NoControllerException(
          NO_DEPLOYMENT_MESSAGE
              + " To try Handoff without a cloud, start 'handoff lab' in another terminal.");
    }
    return new LabClient(RunningLabs.chooseLab(running, cluster, changesCluster));
  }
}
