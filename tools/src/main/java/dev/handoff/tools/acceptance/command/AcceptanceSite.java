package dev.handoff.tools.acceptance.command;

import dev.handoff.cli.Artifacts;
import dev.handoff.cli.CloudName;
import dev.handoff.cli.InvalidInputException;
import dev.handoff.console.installation.AwsAccess;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.Run;
import dev.handoff.tools.acceptance.Site;
import dev.handoff.tools.acceptance.aws.AwsSite;
import dev.handoff.tools.acceptance.oci.OciSite;
import dev.handoff.tools.lab.AwsApiServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import software.amazon.awssdk.regions.Region;

/** Options for the target of an acceptance run and the files to install. */
final class AcceptanceSite {

  private static final String HOME = "handoff.home";
  private static final int CONNECT_MILLIS = 5_000;

  /** Matches the rule in the Terraform modules. */
  private static final Pattern EMAIL = Pattern.compile("[^@\\s]+@[^@\\s]+");

  @Option(
      names = "--cloud",
      paramLabel = "aws|oci",
      defaultValue = "aws",
      description = "The cloud to test. Default: aws.")
  private CloudName cloud = CloudName.aws;

  @Option(
      names = "--region",
      paramLabel = "REGION",
      description = "The region to test in. Default: AWS_REGION, or the region of your profile.")
  private @Nullable String region;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description =
          "Use a local AWS API server such as moto instead of an account. Local processes"
              + " replace the instances, and the report says what was simulated.")
  private @Nullable String endpoint;

  @Option(
      names = "--function",
      paramLabel = "FILE",
      description = "The Lambda zip to install. Default: the one that comes with this version.")
  private @Nullable Path function;

  @Option(
      names = "--package",
      paramLabel = "FILE",
      description =
          "The .rpm of the beacon for the nodes. Default: the one that comes with this"
              + " version.")
  private @Nullable Path beacon;

  @Option(
      names = "--email",
      paramLabel = "ADDRESS",
      description = "Also send the alerts to this address. Can be repeated.")
  private List<String> emails = new ArrayList<>();

  @Mixin private final OracleOptions oracle = new OracleOptions();

  /** Options for Oracle Cloud only. */
  static final class OracleOptions {
    @Option(
        names = "--compartment",
        paramLabel = "OCID",
        description = "Oracle Cloud: the compartment for all resources.")
    @Nullable String compartment;

    @Option(
        names = "--image",
        paramLabel = "IMAGE",
        description = "Oracle Cloud: the image of the function in OCIR.")
    @Nullable String image;

    @Option(
        names = "--home-region",
        paramLabel = "REGION",
        description =
            "Oracle Cloud: the region for groups and policies. Default: the value of"
                + " --region.")
    @Nullable String homeRegion;
  }

  private final Map<String, String> environment;

  AcceptanceSite(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  /**
   * Returns the selected site.
   *
   * @param former the run to resume, which supplies region and endpoint; null for a new run
   * @throws ClusterClientException if a new run's local server is unreachable
   */
  Site site(@Nullable Run former) throws InvalidInputException, ClusterClientException {
    if (former != null) {
      cloud = CloudName.valueOf(former.target().cloud());
      region = region == null ? former.target().region() : region;
      endpoint = endpoint == null ? former.target().endpoint() : endpoint;
    }
    for (String email : emails) {
      if (!EMAIL.matcher(email).matches()) {
        throw new InvalidInputException("--email: '" + email + "' is not an e-mail address");
      }
    }
    return switch (cloud) {
      case aws -> aws(former != null);
      case oci -> oci(former);
    };
  }

  private Site aws(boolean begun) throws InvalidInputException, ClusterClientException {
    if (endpoint != null) {
      checkLocal(endpoint);
    }
    if (oracle.compartment != null || oracle.image != null || oracle.homeRegion != null) {
      throw new InvalidInputException(
          "--compartment, --image and --home-region require --cloud oci");
    }
    AwsSite.Files files =
        begun
            ? AwsSite.Files.NONE
            : new AwsSite.Files(
                existing(function, "functions/aws", "handoff-aws-lambda.zip", "--function"),
                beacon(),
                emails);
    if (endpoint != null && !begun) {
      checkReachable(URI.create(endpoint));
    }
    return new AwsSite(environment, region(), endpoint, files);
  }

  private Site oci(@Nullable Run former) throws InvalidInputException {
    if (endpoint != null || function != null) {
      throw new InvalidInputException("--endpoint and --function require --cloud aws");
    }
    String compartment = former == null ? oracle.compartment : former.target().account();
    if (region == null || compartment == null) {
      throw new InvalidInputException("--cloud oci needs --region and --compartment");
    }
    if (former == null && oracle.image == null) {
      throw new InvalidInputException(
          "--cloud oci needs --image: the function's image in OCIR; see docs/get-started/oci.md");
    }
    return new OciSite(
        environment,
        new OciSite.Place(
            region, oracle.homeRegion == null ? region : oracle.homeRegion, compartment),
        former == null
            ? new OciSite.Files(String.valueOf(oracle.image), beacon(), emails)
            : OciSite.Files.NONE);
  }

  /** Rejects a real AWS endpoint, as the lab does. */
  private static void checkLocal(String endpoint) throws InvalidInputException {
    try {
      AwsApiServer.check(endpoint);
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException("--endpoint: " + e.getMessage());
    }
  }

  /** Fails fast. Terraform would retry for minutes, then fail each resource. */
  private static void checkReachable(URI server) throws ClusterClientException {
    int standard = "https".equals(server.getScheme()) ? 443 : 80;
    int port = server.getPort() < 0 ? standard : server.getPort();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.getHost(), port), CONNECT_MILLIS);
    } catch (IOException e) {
      throw new ClusterClientException(
          "no server answers at %s (%s); 'moto_server -p %d' starts one"
              .formatted(server, e.getMessage(), port),
          false);
    }
  }

  private Region region() throws InvalidInputException {
    if (region != null) {
      return Region.of(region);
    }
    return AwsAccess.of(environment)
        .region()
        .orElseThrow(() ->
            new InvalidInputException("the region is missing: use --region, or set AWS_REGION"));
  }

  private Path beacon() throws InvalidInputException {
    Path found = existing(beacon, "infra/packages", "handoff-beacon-*.rpm", "--package");
    if (found.getFileName().toString().contains("aarch64")) {
      throw new InvalidInputException(
          "%s is for ARM, and the nodes are x86_64; name a package for them with --package"
              .formatted(found));
    }
    return found;
  }

  private static Path existing(@Nullable Path given, String module, String pattern, String option)
      throws InvalidInputException {
    if (given != null) {
      if (!Files.isRegularFile(given)) {
        throw new InvalidInputException(option + " " + given + ": there is no such file");
      }
      return given.toAbsolutePath();
    }
    Path built = Artifacts.folder(home(), module);
    if (Files.isDirectory(built)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(built, pattern)) {
        for (Path file : files) {
          return file.toAbsolutePath();
        }
      } catch (IOException e) {
        throw new InvalidInputException(built + ": it cannot be read: " + e);
      }
    }
    throw new InvalidInputException(
        "there is no %s in %s; './mvnw package -Prelease -DskipTests' builds it, or name one with %s"
            .formatted(pattern, built, option));
  }

  private static Path home() {
    return Path.of(System.getProperty(HOME, "")).toAbsolutePath();
  }

  /** Returns the folder with the Terraform modules and policies. */
  Path infra() throws InvalidInputException {
    Path infra = home().resolve("infra");
    if (!Files.isDirectory(infra.resolve("terraform/acceptance"))) {
      throw new InvalidInputException(
          "the Terraform modules are not in " + infra + "; run ./handoff from a clone of Handoff");
    }
    return infra;
  }
}
