package dev.handoff.beacon.config;

import dev.handoff.beacon.config.OciConfig.Bucket;
import dev.handoff.beacon.config.OciConfig.Function;
import dev.handoff.beacon.config.OciConfig.Identity;
import dev.handoff.beacon.config.OciConfig.Stream;
import dev.handoff.config.Fields;
import dev.handoff.config.Formats;
import dev.handoff.config.Problems;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a transport of type {@code oci}; see {@link ConfigReader}. */
final class OciReader {

  private static final List<String> USER = List.of("tenancy", "user", "fingerprint", "key-file");

  private static final Duration DEFAULT_EVALUATION_INTERVAL = Duration.ofMinutes(1);

  private static final Pattern REALM = Pattern.compile(".*\\.oci\\.(.+)");

  private final TransportFields transport;
  private final Fields fields;
  private final Problems problems;

  OciReader(TransportFields transport) {
    this.transport = transport;
    this.fields = transport.fields();
    this.problems = transport.problems();
  }

  OciConfig read() {
    String region = fields.text("region", Formats.NAME);
    URI messages = transport.store("messages");
    URI storage = service("objectstorage", region, messages);
    Bucket bucket =
        new Bucket(
            transport.store("objects", storage),
            fields.text("namespace", Formats.NAME),
            fields.text("bucket", Formats.NAME));
    Stream stream = new Stream(messages, ocid("stream", "stream"));
    Function function =
        new Function(
            transport.store("invoke"),
            ocid("function", "fnfunc"),
            fields.duration(
                "evaluation-interval",
                DEFAULT_EVALUATION_INTERVAL,
                Duration.ZERO,
                Duration.ofDays(1)));
    URI[] stores = {bucket.endpoint(), stream.endpoint(), function.endpoint()};
    Identity identity = identity(service("auth", region, messages), stores);
    return new OciConfig(stream, bucket, function, identity, transport.paths(stores));
  }

  /** Each realm has its own domain, such as oraclecloud.eu. The stream's endpoint shows which. */
  private URI service(String name, String region, URI messages) {
    if ("http".equals(messages.getScheme())) {
      return messages; // A server on loopback has all services at one address.
    }
    Matcher realm = REALM.matcher(messages.getHost());
    return URI.create(
        "https://%s.%s.%s"
            .formatted(name, region, realm.matches() ? realm.group(1) : "oraclecloud.com"));
  }

  private String ocid(String key, String type) {
    String id = fields.text(key, Formats.ANY);
    String start = "ocid1." + type + ".";
    if (!id.isEmpty() && !id.matches("\\Q" + start + "\\E[A-Za-z0-9._-]+")) {
      problems.add(
          fields.placeOf(key),
          "'" + key + "' of the transport cannot be " + Problems.quoted(id),
          "the OCID of a " + key + ": " + start + "…");
    }
    return id;
  }

  private Identity identity(URI auth, URI... stores) {
    Identity.Instance instance =
        new Identity.Instance(
            transport.url("metadata", TransportFields.METADATA),
            transport.store("federation", auth));
    String kind = transport.credentials("instance", "api-key");
    if ("api-key".equals(kind)) {
      transport.requireLoopback("an API key", stores);
      return user();
    }
    if (USER.stream().anyMatch(key -> fields.optional(key) != null)) {
      problems.add(
          fields.place(),
          "the transport has an API key, but its credentials are the instance's",
          "'credentials: api-key' with a key, or no key");
    }
    return instance;
  }

  private Identity user() {
    String tenancy = ocid("tenancy", "tenancy");
    String user = ocid("user", "user");
    String fingerprint = fields.text("fingerprint", Formats.ANY);
    Path file = Path.of(fields.text("key-file", Formats.PATH));
    if (problems.none() && !Files.isReadable(file)) {
      problems.add(
          fields.placeOf("key-file"),
          "'key-file' of the transport cannot be read",
          "an API key as PEM without a password");
    }
    return new Identity.ApiKey(tenancy, user, fingerprint, file);
  }
}
