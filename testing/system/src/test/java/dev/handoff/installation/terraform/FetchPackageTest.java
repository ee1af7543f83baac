package dev.handoff.installation.terraform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.installation.Policies;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.Ec2Metadata;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/**
 * Runs the download of a node's user data. moto checks no signature, so the bucket here is a fake
 * that answers only a request which is signed exactly as AWS's own signer would sign it.
 */
@Requires(Tool.CURL)
final class FetchPackageTest {

  private static final String PACKAGE = "s3://bucket/beacon+1.deb?versionId=3sL4k.q_J";

  /** Of the text "abc". */
  private static final String SHA_256 =
      "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

  @TempDir Path folder = Path.of("");

  @Test
  void theInstancesRoleCanDownloadOneVersionWithoutTheAwsCli() throws IOException {
    Program.Result result = fetch("ASIANODE", SHA_256);

    assertEquals(0, result.code(), result::output);
    assertEquals("abc", Files.readString(folder.resolve("package")));
  }

  @Test
  void noProgramGetsASecretAsAnArgument() throws IOException {
    Path spies = Files.createDirectory(folder.resolve("spies"));
    for (String program :
        List.of("curl", "openssl", "sed", "tr", "od", "sha256sum", "printf", "echo")) {
      String spy =
          "#!/bin/sh\necho \"$*\" >>arguments\nPATH=${PATH#*:} exec " + program + " \"$@\"\n";
      assertTrue(Files.writeString(spies.resolve(program), spy).toFile().setExecutable(true));
    }

    assertEquals(0, fetch("ASIANODE", SHA_256).code());

    String arguments = Files.readString(folder.resolve("arguments"));
    assertTrue(arguments.contains("/bucket/beacon"), arguments);
    assertFalse(arguments.matches("(?s).*(secret|-token:|Signature).*"), arguments);
  }

  @Test
  void aBucketThatCannotBeReadGetsOneError() throws IOException {
    assertFails(
        fetch("ASIAOTHER", SHA_256), "cannot download " + PACKAGE + " (status 403 AccessDenied)");
  }

  @Test
  void aPackageWithAnotherDigestGetsOneError() throws IOException {
    assertFails(fetch("ASIANODE", "0".repeat(64)), "has the SHA-256 " + SHA_256);
  }

  private static void assertFails(Program.Result result, String message) {
    assertEquals(1, result.code(), result::output);
    assertEquals(1, result.output().lines().count(), result::output);
    assertTrue(result.output().contains(message), result::output);
  }

  private Program.Result fetch(String accessKey, String digest) throws IOException {
    LoopbackServer bucket =
        LoopbackServer.start(exchange ->
            answer(exchange, "http://127.0.0.1:" + exchange.getLocalAddress().getPort()));
    String endpoint = bucket.endpoint().toString();
    Path script =
        Policies.root().resolve("infra/terraform/aws-node/fetch-package.sh").toAbsolutePath();
    try (Ec2Metadata instance = new Ec2Metadata("1", "i-1", accessKey)) {
      return Program.shell(
              "set -eu; PATH=$PWD/spies:$PATH; sleep() { :; }; . '%s'; fetch_package '%s' %s package %s eu-central-1"
                  .formatted(script, PACKAGE, digest, endpoint))
          .with(
              Map.of(
                  "AWS_EC2_METADATA_SERVICE_ENDPOINT",
                  instance.endpoint().toString(),
                  "no_proxy",
                  "*"))
          .run(folder);
    } finally {
      bucket.close();
    }
  }

  private static void answer(HttpExchange exchange, String endpoint) throws IOException {
    try (exchange) {
      var headers = exchange.getRequestHeaders();
      boolean allowed =
          signature(endpoint, headers.getFirst("x-amz-date"))
                  .equals(headers.getFirst("Authorization"))
              && exchange
                  .getRequestURI()
                  .toString()
                  .equals("/bucket/beacon%2B1.deb?versionId=3sL4k.q_J");
      byte[] body =
          (allowed ? "abc" : "<?xml?>\n<Error><Code>AccessDenied</Code></Error>").getBytes(UTF_8);
      exchange.sendResponseHeaders(allowed ? 200 : 403, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static String signature(String endpoint, String time) {
    Instant at = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX").parse(time, Instant::from);
    SdkHttpRequest request =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.GET)
            .uri(URI.create(endpoint + "/bucket/beacon%2B1.deb?versionId=3sL4k.q_J"))
            .protocol("https") // Without TLS, the signer would always sign the payload.
            .build();
    return AwsV4HttpSigner.create()
        .sign(r ->
            r.identity(AwsSessionCredentialsIdentity.create("ASIANODE", "secret", "token"))
                .request(request)
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                .putProperty(AwsV4HttpSigner.REGION_NAME, "eu-central-1")
                .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                .putProperty(AwsV4HttpSigner.SIGNING_CLOCK, Clock.fixed(at, ZoneOffset.UTC)))
        .request()
        .firstMatchingHeader("Authorization")
        .orElseThrow();
  }
}
