package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.ServerClock;
import dev.handoff.beacon.transport.StoreHttp;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends signed requests. Retries once after a 401 (NotAuthenticated) with a fixable cause: clock
 * skew, a stale token or a reused signature.
 */
final class OciCall {

  private static final int NOT_AUTHENTICATED = 401;

  private final StoreHttp http;
  private final OciCredentials credentials;
  private final ServerClock clock;

  /**
   * Whether Oracle's services accept a reused signature. This is assumed until they reject a reused
   * signature but accept a fresh one.
   */
  private volatile boolean canReuseSignatures = true;

  OciCall(StoreHttp http, OciCredentials credentials, ServerClock clock) {
    this.http = http;
    this.credentials = credentials;
    this.clock = clock;
  }

  ServerClock clock() {
    return clock;
  }

  /**
   * Signs and sends a request. The response may have an error status.
   *
   * @throws IOException if no complete response arrived, or no key is available
   */
  Response send(OciRequest request) throws IOException {
    return sendWithAuthRetry(key ->
        http.send(
            request.method(), request.url(), buildSignedHeaders(request, key), request.body()));
  }

  /**
   * Sends a request with a custom timeout.
   *
   * @param timeout how long to wait for the answer
   */
  Response send(OciRequest request, Duration timeout) throws IOException {
    return sendWithAuthRetry(key ->
        http.send(
            request.method(),
            request.url(),
            buildSignedHeaders(request, key),
            request.body(),
            timeout));
  }

  /**
   * Sends a GET request, reusing its cached signature if possible.
   *
   * @param headers additional headers, which are not signed
   * @throws IOException if no complete response arrived, or no key is available
   */
  Response sendWithCachedSignature(CachedSignatureGet query, Map<String, String> headers)
      throws IOException {
    return sendWithAuthRetry(key -> {
      if (!canReuseSignatures) {
        query.invalidate();
      }
      CachedSignatureGet.SignedHeaders previous = query.cachedSignature();
      CachedSignatureGet.SignedHeaders used = query.signOrReuse(key, clock.instant());
      Response response = sendGetRequest(query, used, headers);
      if (response.status() != NOT_AUTHENTICATED || !used.equals(previous)) {
        return response;
      }
      query.invalidate();
      Response retryResponse =
          sendGetRequest(query, query.signOrReuse(key, clock.instant()), headers);
      canReuseSignatures = retryResponse.status() == NOT_AUTHENTICATED;
      return retryResponse;
    });
  }

  /** Formats a service error, for example {@code 404 BucketNotFound: there is no bucket 'b'}. */
  static String describeError(Response response) {
    String id = response.header("opc-request-id");
    String code = errorCode(response);
    return response.status()
        + (code.isEmpty() ? "" : " " + code + ": " + readJsonField(response, "message"))
        + (id == null ? "" : " (opc-request-id " + id + ")");
  }

  /**
   * Returns the error code of a response, for example {@code ObjectNotFound}, or an empty string if
   * there is none.
   */
  static String errorCode(Response response) {
    return readJsonField(response, "code");
  }

  private interface Attempt {
    Response sendSignedWith(SigningKey key) throws IOException;
  }

  private Response sendWithAuthRetry(Attempt attempt) throws IOException {
    SigningKey key = credentials.get();
    Response response = attempt.sendSignedWith(key);
    boolean clockWasCorrected = clock.adjust(response.header("date"));
    if (response.status() == NOT_AUTHENTICATED
        && (clockWasCorrected || credentials.replaceRejectedKey(key))) {
      return attempt.sendSignedWith(credentials.get());
    }
    return response;
  }

  private Response sendGetRequest(
      CachedSignatureGet query,
      CachedSignatureGet.SignedHeaders signed,
      Map<String, String> unsignedHeaders)
      throws IOException {
    return http.send(
        "GET", query.request().url(), mergeHeaders(signed.headers(), unsignedHeaders), "");
  }

  private Map<String, List<String>> buildSignedHeaders(OciRequest request, SigningKey key) {
    return mergeHeaders(key.sign(request, clock.instant()), request.headers());
  }

  private static Map<String, List<String>> mergeHeaders(
      Map<String, List<String>> signed, Map<String, String> unsigned) {
    Map<String, List<String>> headers = new LinkedHashMap<>(signed);
    unsigned.forEach((name, value) -> headers.put(name, List.of(value)));
    return headers;
  }

  private static String readJsonField(Response response, String fieldName) {
    try {
      JsonElement body = JsonParser.parseString(response.body());
      JsonElement value = body instanceof JsonObject object ? object.get(fieldName) : null;
      return value == null || !value.isJsonPrimitive() ? "" : value.getAsString();
    } catch (JsonParseException _) {
      // Ignore a body that is not JSON, such as a proxy's error page. The HTTP status is enough to
      // describe the error.
      return "";
    }
  }
}
