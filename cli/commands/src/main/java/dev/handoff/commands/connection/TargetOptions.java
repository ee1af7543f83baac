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

  private static final String TOKEN = "HANDOFF_TOKEN";
  private static final String STACK = "HANDOFF_STACK";
  private static final String DEPLOYMENT = "HANDOFF_DEPLOYMENT";
  private static final String NOT_FOUND =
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
  private @Nullable AwsAccess access;

  /**
   * Creates the options with the given environment variables.
   *
   * @param time the clock by which the selected installation is read and waited for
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
   * @throws NoControllerException if there is none, or the lookup fails
   */
  public ClusterClient open() throws NoControllerException, InvalidInputException {
    return connect(false, chosen());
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

  private @Nullable String chosen() {
    return cluster != null ? cluster : SpecHere.cluster().orElse(null);
  }

  /**
   * Connects like {@link #open}, but for a change: never guesses among labs.
   *
   * @throws InvalidInputException if the selection is ambiguous or invalid
   * @throws NoControllerException if there is no controller, or the lookup fails
   */
  public ClusterClient openToChange() throws NoControllerException, InvalidInputException {
    return connect(true, chosen());
  }

  /**
   * Connects like {@link #openToChange}, to the cluster of a spec unless another one is named.
   *
   * @throws InvalidInputException if the selection is ambiguous or invalid
   * @throws NoControllerException if there is no controller, or the lookup fails
   */
  public ClusterClient openToApply(ClusterSpec spec)
      throws NoControllerException, InvalidInputException {
    return connect(true, cluster == null ? spec.cluster() : cluster);
  }

  private ClusterClient connect(boolean changes, @Nullable String name)
      throws NoControllerException, InvalidInputException {
    Site site = site();
    if (site == null) {
      return lab(changes);
    }
    if (site instanceof Site.OnAws) {
      check();
    }
    return new InstallationClient(installation(site), name);
  }

  /** A selected installation. */
  private sealed interface Site {
    record OnAws(Deployment deployment) implements Site {
      @Override
      public CloudName cloud() {
        return CloudName.aws;
      }

      @Override
      public String region() {
        return deployment.region();
      }
    }

    record OnOci(OciDeployment deployment) implements Site {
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

  private Installation installation(Site site) throws NoControllerException {
    return switch (site) {
      case Site.OnAws(Deployment deployed) -> new AwsInstallation(deployed, access(), time);
      case Site.OnOci(OciDeployment deployed) -> {
        try {
          yield new OciInstallation(
              deployed, OciAccess.credentials(environment), environment, time);
        } catch (NoCredentialsException e) {
          throw new NoControllerException(String.valueOf(e.getMessage()));
        }
      }
    };
  }

  /** Initializes lazily, so lab commands do not wait for the SDK. */
  private AwsAccess access() {
    if (access == null) {
      access = AwsAccess.of(environment);
    }
    return access;
  }

  private void check() throws NoControllerException {
    try {
      access().check();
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
  public Installation installation() throws NoControllerException, InvalidInputException {
    Site site = site();
    if (site == null) {
      throw new InvalidInputException(NOT_FOUND);
    }
    return installation(site);
  }

  /** Returns the selected cluster, or null. */
  public @Nullable String cluster() {
    return cluster;
  }

  /** Returns the selected installation, or null for a lab. */
  private @Nullable Site site() throws NoControllerException, InvalidInputException {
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
      return ofFile(deployment);
    }
    if (stack != null) {
      if (cloud == CloudName.oci) {
        throw new InvalidInputException(
            "a stack is on AWS, not on Oracle Cloud (--cloud); see --deployment");
      }
      return ofStack(stack);
    }
    return ofVariables();
  }

  private @Nullable Site ofVariables() throws NoControllerException, InvalidInputException {
    String stackVariable = environment.getOrDefault(STACK, "");
    String fileVariable = environment.getOrDefault(DEPLOYMENT, "");
    if (cloud == CloudName.oci) {
      stackVariable = "";
    } else if (cloud == CloudName.aws && !stackVariable.isEmpty()) {
      fileVariable = "";
    }
    if (!stackVariable.isEmpty() && !fileVariable.isEmpty()) {
      throw new InvalidInputException(
          ("both %s and %s are set; unset one, or choose with --stack, --deployment or"
                  + " --cloud")
              .formatted(STACK, DEPLOYMENT));
    }
    if (!stackVariable.isEmpty()) {
      refuseIfALabRuns(STACK + "=" + stackVariable, "--stack " + stackVariable);
      return ofStack(stackVariable);
    }
    if (!fileVariable.isEmpty()) {
      refuseIfALabRuns(DEPLOYMENT + "=" + fileVariable, "--deployment " + fileVariable);
      return ofFile(Path.of(fileVariable));
    }
    Path here = Path.of(System.getProperty("user.dir"), "deployment.json");
    if (Files.exists(here)) {
      refuseIfALabRuns("./deployment.json", "--deployment deployment.json");
      return ofFile(here);
    }
    if (cloud != null) {
      throw new InvalidInputException(
          "no installation on %s is selected; use %s"
              .formatted(
                  cloud.describe(),
                  cloud == CloudName.oci
                      ? "--deployment FILE, or set " + DEPLOYMENT
                      : "--stack NAME or --deployment FILE, or set " + STACK));
    }
    return null;
  }

  /** Keeps a leftover variable or file from sending a lab command to production. */
  private static void refuseIfALabRuns(String source, String option)
      throws NoControllerException, InvalidInputException {
    List<LabFile.Endpoint> running = RunningLabs.all();
    if (!running.isEmpty()) {
      throw new InvalidInputException(
          ("%s names an installation, and a lab of cluster %s is running; choose "
                  + "one: %s, or %s")
              .formatted(
                  source,
                  running.getFirst().cluster(),
                  option,
                  "--endpoint " + running.getFirst().url()));
    }
  }

  private Site ofStack(String name) throws NoControllerException, InvalidInputException {
    Region where = region == null ? access().region().orElse(null) : Region.of(region);
    if (where == null) {
      throw new InvalidInputException(
          "the region of stack '%s' is unknown; use --region, or set AWS_REGION".formatted(name));
    }
    check();
    try {
      return new Site.OnAws(access().deployment(name, where));
    } catch (NoDeploymentException e) {
      throw new NoControllerException(String.valueOf(e.getMessage()));
    }
  }

  private Site ofFile(Path file) throws InvalidInputException {
    try {
      String json = Files.readString(file);
      Site site =
          Deployments.isOnOci(json)
              ? new Site.OnOci(Deployments.onOci(json))
              : new Site.OnAws(Deployment.parse(json));
      if (cloud != null && cloud != site.cloud()) {
        throw new InvalidInputException(
            "%s: it is on %s, not on %s (--cloud)"
                .formatted(file, site.cloud().describe(), cloud.describe()));
      }
      if (region != null && !region.equals(site.region())) {
        throw new InvalidInputException(
            "%s: it is in %s, not in %s (--region)".formatted(file, site.region(), region));
      }
      return site;
    } catch (IOException e) {
      throw new InvalidInputException(file + ": it cannot be read: " + e);
    } catch (Deployment.MalformedDeploymentException e) {
      throw new InvalidInputException(file + ": " + e.getMessage());
    }
  }

  private ClusterClient lab(boolean changes) throws NoControllerException, InvalidInputException {
    String token = environment.get(TOKEN);
    if (endpoint != null && token != null) {
      return new LabClient(new LabFile.Endpoint("", 0, endpoint, token));
    }
    List<LabFile.Endpoint> running = RunningLabs.all();
    if (endpoint != null) {
      return running.stream()
          .filter(lab -> lab.url().equals(endpoint))
          .findFirst()
          .map(LabClient::new)
          .orElseThrow(() ->
              new NoControllerException(
                  "no lab runs at " + endpoint + "; check the URL, or set " + TOKEN));
    }
    if (running.isEmpty()) {
      throw new NoControllerException(
          NOT_FOUND + " To try Handoff without a cloud, start 'handoff lab' in another terminal.");
    }
    return new LabClient(RunningLabs.choose(running, cluster, changes));
  }
}
