package dev.handoff.tools.acceptance.aws;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import dev.handoff.console.installation.AwsAccess;
import dev.handoff.console.installation.AwsInstallation;
import dev.handoff.console.installation.Deployment;
import dev.handoff.console.installation.NoCredentialsException;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.init.cost.AwsRunCost;
import dev.handoff.init.cost.Cost;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.AcceptanceCheck;
import dev.handoff.tools.acceptance.CheckResult;
import dev.handoff.tools.acceptance.CheckResult.Outcome;
import dev.handoff.tools.acceptance.Outputs;
import dev.handoff.tools.acceptance.Poller;
import dev.handoff.tools.acceptance.Poller.PollResult;
import dev.handoff.tools.acceptance.Run;
import dev.handoff.tools.acceptance.Site;
import dev.handoff.tools.acceptance.Testbed;
import dev.handoff.tools.acceptance.terraform.Unrecorded;
import dev.handoff.tools.lab.AwsApiServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;

/** An AWS account, or a local AWS API server such as moto. */
public final class AwsSite implements Site {

  private static final String LOCAL_ACCOUNT = "123456789012";
  private static final String FUNCTION = "handoff-aws-lambda.zip";
  private static final String BEACON = "handoff-beacon.rpm";
  private static final String EMAILS = "emails";

  /** The tagging service lists removed resources for a while. */
  private static final Duration DELISTING_TIMEOUT = Duration.ofMinutes(10);

  private final Map<String, String> environment;
  private final Region region;
  private final @Nullable String endpoint;
  private final Files files;
  private final AwsAccess access;

  /**
   * The files to install.
   *
   * @param function the function's zip
   * @param beacon the beacon's package
   * @param emails who gets the alerts; may be empty
   */
  public record Files(Path function, Path beacon, List<String> emails) {
    /** A started run has its own copies. */
    public static final Files NONE = new Files(Path.of(""), Path.of(""), List.of());

    public Files {
      emails = List.copyOf(emails);
    }
  }

  /**
   * @param environment the environment variables
   * @param endpoint a local API server, or null for AWS
   * @param files {@link Files#NONE} for a started run
   */
  public AwsSite(
      Map<String, String> environment, Region region, @Nullable String endpoint, Files files) {
    this.region = region;
    this.endpoint = endpoint;
    this.files = files;
    this.environment = new HashMap<>(environment);
    this.environment.put("AWS_REGION", region.id());
    if (endpoint == null) {
      access = AwsAccess.of(this.environment);
    } else {
      isolate(endpoint);
      access =
          new AwsAccess(
              this.environment,
              StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test")));
    }
  }

  /** Keeps the user's variables and profiles from reaching real AWS. */
  private void isolate(String server) {
    environment.keySet().removeIf(name -> name.startsWith("AWS_"));
    environment.put("AWS_REGION", region.id());
    environment.put("AWS_ENDPOINT_URL", server);
    environment.put("AWS_ACCESS_KEY_ID", "test");
    environment.put("AWS_SECRET_ACCESS_KEY", "test");
    environment.put("AWS_CONFIG_FILE", "/dev/null");
    environment.put("AWS_SHARED_CREDENTIALS_FILE", "/dev/null");
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
  }

  @Override
  public Run.Target target() throws ClusterClientException {
    return new Run.Target("aws", region.id(), account(), endpoint);
  }

  private String account() throws ClusterClientException {
    if (endpoint != null) {
      return LOCAL_ACCOUNT;
    }
    try {
      access.check();
      // arn:aws:sts::ACCOUNT:…
      return access.caller(region).split(":", -1)[4];
    } catch (NoCredentialsException e) {
      throw new ClusterClientException(e.getMessage() + "; " + NoCredentialsException.FIX, false);
    } catch (SdkException e) {
      throw new ClusterClientException("cannot get your AWS identity: " + e.getMessage(), false);
    }
  }

  @Override
  public String module() {
    return "aws";
  }

  @Override
  public Map<String, String> environment() {
    return environment;
  }

  @Override
  public Map<String, Path> files() {
    return Map.of(FUNCTION, files.function, BEACON, files.beacon);
  }

  @Override
  public Map<String, String> variables(Path folder) {
    return Map.of(
        "artifact",
        folder.resolve(FUNCTION).toString(),
        "beacon",
        folder.resolve(BEACON).toString(),
        EMAILS,
        new Gson().toJson(files.emails),
        "local",
        Boolean.toString(endpoint != null));
  }

  @Override
  public List<String> creates() {
    return List.of(
        "a dedicated network with one subnet",
        "two nodes and a client (3 instances t3.micro, Amazon Linux 2023)",
        "an Elastic IP, a route, and a private IP that move between the nodes",
        "the controller: a function, two tables, a schedule, a topic, two queues, alarms",
        "roles and policies, and a bucket with the beacon's package");
  }

  @Override
  public Cost hourlyCost() {
    return AwsRunCost.ofAnHour();
  }

  @Override
  public Duration expected() {
    return endpoint == null ? Duration.ofMinutes(30) : Duration.ofMinutes(5);
  }

  @Override
  public List<String> standIns() {
    return endpoint == null
        ? List.of()
        : List.of(
            "AWS: a local API server, which checks no permissions and runs no instances",
            "the instances: beacon processes on this machine",
            "the service: a small web server beside each beacon",
            "the function: its code, run by this process",
            "DynamoDB: DynamoDB Local",
            "the network: connections on this machine that lead to where the server has an"
                + " address");
  }

  @Override
  public Unrecorded.Ids ids(String run) {
    return (type, planned) -> {
      String account = account();
      try (AwsApi api = AwsApi.open(access, region)) {
        return new RunResources(api, account, run).of(type, planned);
      }
    };
  }

  @Override
  public Testbed open(JsonObject outputs, Consumer<String> progress) throws ClusterClientException {
    ClusterSpec spec = Outputs.spec(outputs);
    AwsApi api = AwsApi.open(access, region);
    if (endpoint != null) {
      return LocalTestbed.start(
          spec,
          AwsApiServer.of(endpoint, spec, environment),
          new AlertQueue(api, Outputs.text(outputs, "alerts")),
          progress);
    }
    try {
      Deployment deployment = Deployment.parse(outputs.toString());
      AwsTestbed testbed =
          new AwsTestbed(new AwsInstallation(deployment, access), api, spec, outputs);
      testbed.apply();
      return testbed;
    } catch (Deployment.MalformedDeploymentException e) {
      throw new IllegalStateException("the module's output 'deployment' is invalid", e);
    }
  }

  /** Does nothing: Terraform empties the bucket and deletes non-empty tables. */
  @Override
  public void prepareRemoval(Run run, JsonObject outputs) {}

  @Override
  public List<String> remainingResources(String run) throws ClusterClientException {
    List<String> left = new ArrayList<>();
    String account = account();
    try (AwsApi api = AwsApi.open(access, region)) {
      RunResources resources = new RunResources(api, account, run);
      new Poller(new SystemTime())
          .until(
              "AWS lists nothing of this run",
              DELISTING_TIMEOUT,
              () -> {
                left.clear();
                left.addAll(resources.all());
                return left.isEmpty()
                    ? PollResult.found(true)
                    : PollResult.missing(left.toString());
              });
    } catch (ClusterClientException e) {
      if (left.isEmpty()) {
        throw e;
      }
    }
    return left;
  }

  @Override
  public List<CheckResult> manualChecks(Run run) {
    String emails = run.variables().getOrDefault(EMAILS, "[]");
    return List.of(
        new CheckResult(
            AcceptanceCheck.MAIL,
            Outcome.FOR_A_PERSON,
            emails.equals("[]")
                ? "give --email next time, confirm the mail from AWS, and look for the alerts"
                : "did alerts and an alarm arrive at "
                    + emails
                    + " after the mail was confirmed?"));
  }
}
