package dev.handoff.commands.connection;

import dev.handoff.commands.installation.AwsAccess;
import dev.handoff.commands.installation.AwsInstallation;
import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.Deployments;
import dev.handoff.commands.installation.Installation;
import dev.handoff.commands.installation.InstallationClient;
import dev.handoff.commands.installation.NoCredentialsException;
import dev.handoff.commands.installation.NoDeploymentException;
import dev.handoff.commands.installation.OciAccess;
import dev.handoff.commands.installation.OciDeployment;
import dev.handoff.commands.installation.OciInstallation;
import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.client.LabClient;
import dev.handoff.lab.client.LabFile;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.help.OptionSection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Option;
import software.amazon.awssdk.regions.Region;

/** Options that select a controller: an installation or a running lab. */
public final class TargetOptions implements OptionSection {

  private static final String TOKEN_VARIABLE = "HANDOFF_TOKEN";
  private static final String STACK_VARIABLE = "HANDOFF_STACK";
  private static final String DEPLOYMENT_VARIABLE = "HANDOFF_DEPLOYMENT";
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
          "The name of the cluster. Default: the cluster named in ./cluster.yaml, or else"
              + " the installation's only cluster.")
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

  private final Map<String, String> environment;
  private final Time time;
  private @Nullable AwsAccess awsAccess;

  /**
   * Creates the options with the given environment variables.
   *
   * @param time the clock that the installation's clients use for timestamps and waits
   */
  public TargetOptions(Map<String, String> environment, Time time) {
    this.time = time;
    this.environment = Map.copyOf(environment);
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

    @Override
    public int getExitCode() {
      return ExitCode.UNREACHABLE;
    }
  }

  /**
   * Connects to the selected cluster.
   *
   * @throws InvalidInputException if several controllers are selected, or the selection is invalid
   * @throws NoControllerException if no controller is found, or the lookup fails
   */
  public ClusterClient open() throws NoControllerException, InvalidInputException {
    return connect(false, selectedClusterName());
  }

  /**
   * Connects like {@link #open}, but to all clusters unless {@code --cluster} names one.
   *
   * @throws InvalidInputException if several controllers are selected, or the selection is invalid
   * @throws NoControllerException if there is no controller, or the lookup fails
   */
  public ClusterClient openAll() throws NoControllerException, InvalidInputException {
    return connect(false, cluster);
  }

  private @Nullable String selectedClusterName() {
    return cluster != null ? cluster : SpecHere.readClusterName().orElse(null);
  }

  /**
   * Connects like {@link #open}, for a command that changes the cluster. If several running labs
   * match, this method fails instead of choosing the newest lab.
   *
   * @throws InvalidInputException if the selection is ambiguous or invalid
   * @throws NoControllerException if there is no controller, or the lookup fails
   */
  public ClusterClient openToChange() throws NoControllerException, InvalidInputException {
    return connect(true, selectedClusterName());
  }

  /**
   * Connects like {@link #openToChange}, to the cluster that {@code --cluster} names, or else to
   * the cluster of the given spec. The spec is not used to choose among running labs.
   *
   * @throws InvalidInputException if the selection is ambiguous or invalid
   * @throws NoControllerException if there is no controller, or the lookup fails
   */
  public ClusterClient openToApply(ClusterSpec spec)
      throws NoControllerException, InvalidInputException {
    return connect(true, cluster == null ? spec.cluster() : cluster);
  }

  private ClusterClient connect(boolean changesCluster, @Nullable String clusterName)
      throws NoControllerException, InvalidInputException {
    SelectedDeployment selected = selectDeployment();
    if (selected == null) {
      return connectToLab(changesCluster);
    }
    if (selected instanceof SelectedDeployment.OnAws) {
      requireAwsCredentials();
    }
    return new InstallationClient(openInstallation(selected), clusterName);
  }

  /** The deployment that the user has selected, on either AWS or Oracle Cloud. */
  private sealed interface SelectedDeployment {
    record OnAws(Deployment deployment) implements SelectedDeployment {
      @Override
      public CloudName cloud() {
        return CloudName.aws;
      }

      @Override
      public String region() {
        return deployment.region();
      }
    }

    record OnOci(OciDeployment deployment) implements SelectedDeployment {
      @Override
      public CloudName cloud() {
        return CloudName.oci;
      }

      @Override
      public String region() {
        return deployment.region();
      }
    }

    CloudName cloud();

    String region();
  }

  private Installation openInstallation(SelectedDeployment selected) throws NoControllerException {
    return switch (selected) {
      case SelectedDeployment.OnAws(Deployment deployed) ->
          new AwsInstallation(deployed, awsAccess(), time);
      case SelectedDeployment.OnOci(OciDeployment deployed) -> {
        try {
          yield new OciInstallation(
              deployed, OciAccess.loadCredentials(environment), environment, time);
        } catch (NoCredentialsException e) {
          throw new NoControllerException(String.valueOf(e.getMessage()));
        }
      }
    };
  }

  /**
   * Returns the settings for calling AWS. They are created on first use, so that commands for a lab
   * do not wait for the AWS SDK to load.
   */
  private AwsAccess awsAccess() {
    if (awsAccess == null) {
      awsAccess = AwsAccess.of(environment);
    }
    return awsAccess;
  }

  private void requireAwsCredentials() throws NoControllerException {
    try {
      awsAccess().requireCredentials();
    } catch (NoCredentialsException e) {
      throw new NoControllerException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns the selected installation. Does not accept a lab.
   *
   * @throws InvalidInputException if no installation is selected, or the selection is invalid
   * @throws NoControllerException if the cloud's credentials are missing, or the lookup fails
   */
  public Installation openInstallation() throws NoControllerException, InvalidInputException {
    SelectedDeployment selected = selectDeployment();
    if (selected == null) {
      throw new InvalidInputException(NO_DEPLOYMENT_MESSAGE);
    }
    return openInstallation(selected);
  }

  /** Returns the value of {@code --cluster}, or null if the option was not given. */
  public @Nullable String cluster() {
    return cluster;
  }

  /**
   * Returns the deployment that the options, the environment or the current directory select, or
   * null if the command should connect to a lab.
   */
  private @Nullable SelectedDeployment selectDeployment()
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
      return readDeploymentFile(deployment);
    }
    if (stack != null) {
      if (cloud == CloudName.oci) {
        throw new InvalidInputException(
            "a stack is on AWS, not on Oracle Cloud (--cloud); see --deployment");
      }
      return readStackDeployment(stack);
    }
    return findDefaultDeployment();
  }

  private @Nullable SelectedDeployment findDefaultDeployment()
      throws NoControllerException, InvalidInputException {
    String stackVariable = environment.getOrDefault(STACK_VARIABLE, "");
    String fileVariable = environment.getOrDefault(DEPLOYMENT_VARIABLE, "");
    if (cloud == CloudName.oci) {
      stackVariable = "";
    } else if (cloud == CloudName.aws && !stackVariable.isEmpty()) {
      fileVariable = "";
    }
    if (!stackVariable.isEmpty() && !fileVariable.isEmpty()) {
      throw new InvalidInputException(
          ("both %s and %s are set; unset one, or choose with --stack, --deployment or"
                  + " --cloud")
              .formatted(STACK_VARIABLE, DEPLOYMENT_VARIABLE));
    }
    if (!stackVariable.isEmpty()) {
      requireNoRunningLab(STACK_VARIABLE + "=" + stackVariable, "--stack " + stackVariable);
      return readStackDeployment(stackVariable);
    }
    if (!fileVariable.isEmpty()) {
      requireNoRunningLab(DEPLOYMENT_VARIABLE + "=" + fileVariable, "--deployment " + fileVariable);
      return readDeploymentFile(Path.of(fileVariable));
    }
    Path localFile = Path.of(System.getProperty("user.dir"), "deployment.json");
    if (Files.exists(localFile)) {
      requireNoRunningLab("./deployment.json", "--deployment deployment.json");
      return readDeploymentFile(localFile);
    }
    if (cloud != null) {
      throw new InvalidInputException(
          "no installation on %s is selected; use %s"
              .formatted(
                  cloud.describe(),
                  cloud == CloudName.oci
                      ? "--deployment FILE, or set " + DEPLOYMENT_VARIABLE
                      : "--stack NAME or --deployment FILE, or set " + STACK_VARIABLE));
    }
    return null;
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

  private SelectedDeployment readStackDeployment(String stackName)
      throws NoControllerException, InvalidInputException {
    Region stackRegion = region == null ? awsAccess().region().orElse(null) : Region.of(region);
    if (stackRegion == null) {
      throw new InvalidInputException(
          "the region of stack '%s' is unknown; use --region, or set AWS_REGION"
              .formatted(stackName));
    }
    requireAwsCredentials();
    try {
      return new SelectedDeployment.OnAws(awsAccess().readStackDeployment(stackName, stackRegion));
    } catch (NoDeploymentException e) {
      throw new NoControllerException(String.valueOf(e.getMessage()));
    }
  }

  private SelectedDeployment readDeploymentFile(Path file) throws InvalidInputException {
    try {
      String json = Files.readString(file);
      SelectedDeployment selected =
          Deployments.isOnOci(json)
              ? new SelectedDeployment.OnOci(Deployments.parseOci(json))
              : new SelectedDeployment.OnAws(Deployment.parse(json));
      if (cloud != null && cloud != selected.cloud()) {
        throw new InvalidInputException(
            "%s: it is on %s, not on %s (--cloud)"
                .formatted(file, selected.cloud().describe(), cloud.describe()));
      }
      if (region != null && !region.equals(selected.region())) {
        throw new InvalidInputException(
            "%s: it is in %s, not in %s (--region)".formatted(file, selected.region(), region));
      }
      return selected;
    } catch (IOException e) {
      throw new InvalidInputException(file + ": it cannot be read: " + e);
    } catch (Deployment.MalformedDeploymentException e) {
      throw new InvalidInputException(file + ": " + e.getMessage());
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
      return running.stream()
          .filter(lab -> lab.url().equals(endpoint))
          .findFirst()
          .map(LabClient::new)
          .orElseThrow(() ->
              new NoControllerException(
                  "no lab runs at " + endpoint + "; check the URL, or set " + TOKEN_VARIABLE));
    }
    if (running.isEmpty()) {
      throw new NoControllerException(
          NO_DEPLOYMENT_MESSAGE
              + " To try Handoff without a cloud, start 'handoff lab' in another terminal.");
    }
    return new LabClient(RunningLabs.chooseLab(running, cluster, changesCluster));
  }
}
