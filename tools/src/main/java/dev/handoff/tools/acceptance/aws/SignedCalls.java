package dev.handoff.tools.acceptance.aws;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;

/**
 * Calls services whose SDK clients would add megabytes for a call or two. Signs with the SDK's
 * signer, sends once, and returns text.
 */
final class SignedCalls implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(170);

  private static final int MAX_REPLY_BYTES = 8 << 20;

  private final Region region;
  private final AwsCredentialsProvider credentials;
  private final AwsV4HttpSigner signer = AwsV4HttpSigner.create();
  private final SdkHttpClient http =
      UrlConnectionHttpClient.builder()
          .connectionTimeout(CONNECT_TIMEOUT)
          .socketTimeout(READ_TIMEOUT)
          .build();

  SignedCalls(Region region, AwsCredentialsProvider credentials) {
    this.region = region;
    this.credentials = credentials;
  }

  /** A response with any status. */
  record Answer(boolean isSuccess, String body) {}

  /**
   * Calls once.
   *
   * @param service the signing name
   * @throws IOException if there is no answer
   * @throws software.amazon.awssdk.core.exception.SdkException if there are no credentials
   */
  Answer call(String service, URI uri, Map<String, String> headers, String body)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    SdkHttpRequest.Builder plain = SdkHttpRequest.builder().method(SdkHttpMethod.POST).uri(uri);
    headers.forEach(plain::putHeader);
    plain.putHeader("Content-Length", Integer.toString(bytes.length));
    HttpExecuteResponse response =
        http.prepareRequest(signed(service, plain.build(), bytes)).call();
    String text = "";
    if (response.responseBody().isPresent()) {
      AbortableInputStream stream = response.responseBody().get();
      try (InputStream in = stream) {
        text = new String(in.readNBytes(MAX_REPLY_BYTES), StandardCharsets.UTF_8);
      }
    }
    return new Answer(response.httpResponse().isSuccessful(), text);
  }

  private HttpExecuteRequest signed(String service, SdkHttpRequest plain, byte[] bytes) {
    ContentStreamProvider content = () -> new ByteArrayInputStream(bytes);
    SignedRequest signed =
        signer.sign(sign ->
            sign.identity(credentials.resolveCredentials())
                .request(plain)
                .payload(content)
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                .putProperty(AwsV4HttpSigner.REGION_NAME, region.id()));
    return HttpExecuteRequest.builder()
        .request(signed.request())
        .contentStreamProvider(content)
        .build();
  }

  @Override
  public void close() {
    http.close();
  }
}
