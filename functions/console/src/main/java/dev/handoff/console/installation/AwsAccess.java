package dev.handoff.console.installation;

import dev.handoff.aws.client.AwsSettings;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.ServiceMetadata;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;

/**
 * The settings for calling AWS.
 *
 * @param environment environment variables; the SDK's {@code AWS_ENDPOINT_URL}, {@code
 *     AWS_ENDPOINT_URL_LAMBDA} and so on override endpoints
 * @param credentials the caller's credentials
 */
public record AwsAccess(Map<String, String> environment, AwsCredentialsProvider credentials) {

  /** The timeout is short, because commands work without the caller's identity. */
  private static final Duration STS_TIMEOUT = Duration.ofSeconds(6);

  public AwsAccess {
    environment = Map.copyOf(environment);
  }

  /** Uses the default chain: environment, profile, single sign-on. */
  public static AwsAccess of(Map<String, String> environment) {
    return new AwsAccess(environment, DefaultCredentialsProvider.builder().build());
  }

  /** Returns the region from the environment or the profile. */
  public Optional<Region> region() {
    for (String name : new String[] {"AWS_REGION", "AWS_DEFAULT_REGION"}) {
      String region = environment.getOrDefault(name, "");
      if (!region.isBlank()) {
        return Optional.of(Region.of(region));
      }
    }
    try {
      return Optional.ofNullable(new AwsProfileRegionProvider().getRegion());
    } catch (SdkException e) {
      // There is no profile, or it names no region.
      return Optional.empty();
    }
  }

  /**
   * Checks early that credentials exist.
   *
   * @throws NoCredentials if there are none
   */
  public void check() throws NoCredentials {
    try {
      credentials.resolveCredentials();
    } catch (SdkException e) {
      throw new NoCredentials(
          "there are no AWS credentials: neither in the environment, nor by a profile (%s)"
              .formatted(profileError()));
    }
  }

  /** Returns the profile's error. It is usually the relevant part of the chain's long message. */
  private static String profileError() {
    try (ProfileCredentialsProvider profile = ProfileCredentialsProvider.create()) {
      profile.resolveCredentials();
      return "the profile has credentials now";
    } catch (SdkException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Returns the function's settings for use in this process. */
  public AwsSettings settings(Deployment deployment) {
    Map<String, String> variables = new HashMap<>(environment);
    variables.put("AWS_REGION", deployment.region());
    variables.put("HANDOFF_ACCOUNT", deployment.account());
    variables.put("HANDOFF_TABLES", deployment.tables());
    return AwsSettings.of(variables);
  }

  /** Returns the endpoint for a signing name such as {@code lambda}. */
  public URI endpoint(String service, Region region) {
    return custom(service)
        .orElseGet(() -> URI.create("https://" + ServiceMetadata.of(service).endpointFor(region)));
  }

  private Optional<URI> custom(String service) {
    String url =
        environment.getOrDefault(
            "AWS_ENDPOINT_URL_" + service.toUpperCase(Locale.ROOT),
            environment.getOrDefault("AWS_ENDPOINT_URL", ""));
    return url.isEmpty() ? Optional.empty() : Optional.of(URI.create(url));
  }

  /**
   * Asks AWS for the caller's identity.
   *
   * @return the caller's ARN
   * @throws SdkException if the call fails
   */
  public String caller(Region region) {
    StsClientBuilder builder =
        StsClient.builder()
            .region(region)
            .credentialsProvider(credentials)
            .httpClient(UrlConnectionHttpClient.create())
            .overrideConfiguration(o -> o.apiCallTimeout(STS_TIMEOUT));
    custom("sts").ifPresent(builder::endpointOverride);
    try (StsClient sts = builder.build()) {
      return sts.getCallerIdentity().arn();
    }
  }

  /**
   * Finds the deployment of a CloudFormation stack.
   *
   * @throws NoDeployment if there is none, or the call fails
   */
  public Deployment deployment(String stack, Region region) throws NoDeployment {
    try (SignedCalls calls = new SignedCalls(region, credentials)) {
      return new Stacks(endpoint("cloudformation", region), calls).deployment(stack);
    }
  }
}
