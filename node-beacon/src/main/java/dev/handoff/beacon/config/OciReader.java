package dev.handoff.beacon.config;

import dev.handoff.beacon.config.OciConfig.Bucket;
import dev.handoff.beacon.config.OciConfig.Function;
import dev.handoff.beacon.config.OciConfig.Identity;
import dev.handoff.beacon.config.OciConfig.Stream;
import dev.handoff.config.Fields;
import dev.handoff.config.Formats;
import dev.handoff.config.Problems;
import dev.handoff.events.Schedule;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a transport of type {@code oci}; see {@link ConfigReader}. */
final class OciReader {

  private static final List<String> API_KEY_FIELDS =
      List.of("tenancy", "user", "fingerprint", "key-file");

  private static final Duration DEFAULT_EVALUATION_INTERVAL = Schedule.INTERVAL;

  private static final Pattern REALM_DOMAIN = Pattern.compile(".*\\.oci\\.(.+)");

  private final TransportFields transport;
  private final Fields fields;
  private final Problems problems;

  OciReader(TransportFields transport) {
    this.transport = transport;
    this.fields = transport.fields();
    this.problems = transport.problems();
  }

  OciConfig read() {
    String region = fields.readText("region", Formats.NAME);
    URI messages = transport.readStoreUrl("messages");
    URI storage = defaultServiceEndpoint("objectstorage", region, messages);
    Bucket bucket =
        new Bucket(
            transport.readStoreUrl("objects", storage),
            fields.readText("namespace", Formats.NAME),
            fields.readText("bucket", Formats.NAME));
    Stream stream = new Stream(messages, parseOcid("stream", "stream"));
    Function function =
        new Function(
            transport.readStoreUrl("invoke"),
            parseOcid("function", "fnfunc"),
            fields.readDuration(
                "evaluation-interval",
                DEFAULT_EVALUATION_INTERVAL,
                Duration.ZERO,
                Duration.ofDays(1)));
    URI[] storeEndpoints = {bucket.endpoint(), stream.endpoint(), function.endpoint()};
    Identity identity =
        parseIdentity(defaultServiceEndpoint("auth", region, messages), storeEndpoints);
    return new OciConfig(
        stream, bucket, function, identity, transport.readNetworkInterfaces(storeEndpoints));
  }

  /**
   * Returns the default endpoint of an Oracle Cloud service. The domain is taken from the stream's
   * endpoint, because each realm has its own, such as oraclecloud.eu.
   */
  private URI defaultServiceEndpoint(String serviceName, String region, URI streamEndpoint) {
    if ("http".equals(streamEndpoint.getScheme())) {
      // Reuse the stream's endpoint, because plain HTTP means a server on loopback, which offers
      // all services at one address.
      return streamEndpoint;
    }
    Matcher realm = REALM_DOMAIN.matcher(streamEndpoint.getHost());
    return URI.create(
        "https://%s.%s.%s"
            .formatted(serviceName, region, realm.matches() ? realm.group(1) : "oraclecloud.com"));
  }

  private String parseOcid(String key, String resourceType) {
    String id = fields.readText(key, Formats.ANY);
    String prefix = "ocid1." + resourceType + ".";
    if (!id.isEmpty() && !id.matches("\\Q" + prefix + "\\E[A-Za-z0-9._-]+")) {
      problems.add(
          fields.placeOf(key),
          "'" + key + "' of the transport cannot be " + Problems.quote(id),
          "the OCID of a " + key + ": " + prefix + "…");
    }
    return id;
  }

  private Identity parseIdentity(URI defaultAuthEndpoint, URI... storeEndpoints) {
    Identity.Instance instance =
        new Identity.Instance(
            transport.readUrl("metadata", TransportFields.DEFAULT_METADATA_URL),
            transport.readStoreUrl("federation", defaultAuthEndpoint));
    String kind = transport.readCredentialsType("instance", "api-key");
    if ("api-key".equals(kind)) {
      transport.checkStoresAreLoopback("an API key", storeEndpoints);
      return parseApiKey();
    }
    if (API_KEY_FIELDS.stream().anyMatch(key -> fields.optionalValue(key) != null)) {
      problems.add(
          fields.place(),
          "the transport has an API key, but its credentials are the instance's",
          "'credentials: api-key' with a key, or no key");
    }
    return instance;
  }

  private Identity parseApiKey() {
    String tenancy = parseOcid("tenancy", "tenancy");
    String user = parseOcid("user", "user");
    String fingerprint = fields.readText("fingerprint", Formats.ANY);
    Path file = Path.of(fields.readText("key-file", Formats.PATH));
    if (problems.hasNoErrors() && !Files.isReadable(file)) {
      problems.add(
          fields.placeOf("key-file"),
          "'key-file' of the transport cannot be read",
          "an API key as PEM without a password");
    }
    return new Identity.ApiKey(tenancy, user, fingerprint, file);
  }
}
