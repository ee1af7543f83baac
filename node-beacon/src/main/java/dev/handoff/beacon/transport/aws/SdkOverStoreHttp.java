package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.transport.HttpCall;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.StoreHttp;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Sends the SDK's requests through {@link StoreHttp}. The SDK's own HTTP clients neither switch to
 * another network interface after a failure nor limit the size of a response.
 */
record SdkOverStoreHttp(StoreHttp http) implements SdkHttpClient {

  /**
   * The size limit of a BatchGetItem response, in bytes. It protects the heap: any process on a
   * peer can fill the peer's item with thousands of empty values, and the SDK's objects for them
   * take about twenty times the size of their JSON.
   */
  static final int MAX_BATCH_BYTES = 256 << 10;

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        try {
          return sendRequest(request);
        } catch (IOException e) {
          throw new IOException(request.httpRequest().getUri() + ": " + e, e);
        }
      }

      @Override
      public void abort() {
        // Do nothing, because the SDK also interrupts the calling thread, which ends the call at
        // its next read.
      }
    };
  }

  private HttpExecuteResponse sendRequest(HttpExecuteRequest request) throws IOException {
    SdkHttpRequest head = request.httpRequest();
    boolean isBatchRead =
        head.firstMatchingHeader("X-Amz-Target").orElse("").endsWith(".BatchGetItem");
    String body;
    try (InputStream content = request.contentStreamProvider().orElseThrow().newStream()) {
      body = new String(content.readAllBytes(), StandardCharsets.UTF_8);
    }
    int maxBytes = isBatchRead ? MAX_BATCH_BYTES : HttpCall.MAX_BYTES;
    Response response =
        http.send(head.method().name(), head.getUri(), head.headers(), body, maxBytes);
    byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
    return HttpExecuteResponse.builder()
        .response(
            SdkHttpResponse.builder()
                .statusCode(response.status())
                .headers(response.headers())
                .build())
        .responseBody(AbortableInputStream.create(new ByteArrayInputStream(bytes)))
        .build();
  }

  @Override
  public void close() {}
}
