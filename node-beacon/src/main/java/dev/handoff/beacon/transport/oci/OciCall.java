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

  /** Whether the services accept a reused signature. Assumed until one is rejected. */
  private volatile boolean repeatable = true;

  OciCall(StoreHttp http, OciCredentials credentials, ServerClock clock) {
    this.http = http;
    this.credentials = credentials;
    this.clock = clock;
  }

  ServerClock clock() {
    return clock;
  }

  /**
   * Sends a request. The response may be an error.
   *
   * @throws IOException if no complete response arrived, or no key is available
   */
  Response send(OciRequest request) throws IOException {
    return send(
        key -> http.send(request.method(), request.url(), signed(request, key), request.body()));
  }

  /**
   * Sends a request with a custom timeout.
   *
   * @param timeout how long to wait for the answer
   */
  Response send(OciRequest request, Duration timeout) throws IOException {
    return send(key ->
        http.send(request.method(), request.url(), signed(request, key), request.body(), timeout));
  }

  /**
   * Sends a repeated GET.
   *
   * @param headers sent but not signed
   * @throws IOException if no complete response arrived, or no key is available
   */
  Response sendCached(CachedSignatureGet query, Map<String, String> headers) throws IOException {
    return send(key -> {
      if (!repeatable) {
        query.invalidate();
      }
      CachedSignatureGet.Signed before = query.last();
      CachedSignatureGet.Signed used = query.signed(key, clock.instant());
      Response answer = get(query, used, headers);
      if (answer.status() != NOT_AUTHENTICATED || !used.equals(before)) {
        return answer;
      }
      query.invalidate();
      Response second = get(query, query.signed(key, clock.instant()), headers);
      repeatable = second.status() == NOT_AUTHENTICATED;
      return second;
    });
  }

  /** Formats a service error, for example {@code 404 BucketNotFound: there is no bucket 'b'}. */
  static String refusal(Response answer) {
    String id = answer.header("opc-request-id");
    String code = code(answer);
    return answer.status()
        + (code.isEmpty() ? "" : " " + code + ": " + text(answer, "message"))
        + (id == null ? "" : " (opc-request-id " + id + ")");
  }

  /** The error's name, for example {@code ObjectNotFound}; empty: it has none. */
  static String code(Response answer) {
    return text(answer, "code");
  }

  private interface Attempt {
    Response by(SigningKey key) throws IOException;
  }

  private Response send(Attempt attempt) throws IOException {
    SigningKey key = credentials.get();
    Response answer = attempt.by(key);
    boolean wasWrong = clock.adjust(answer.header("date"));
    if (answer.status() == NOT_AUTHENTICATED && (wasWrong || credentials.refused(key))) {
      return attempt.by(credentials.get());
    }
    return answer;
  }

  private Response get(
      CachedSignatureGet query, CachedSignatureGet.Signed signed, Map<String, String> unsigned)
      throws IOException {
    return http.send("GET", query.request().url(), all(signed.headers(), unsigned), "");
  }

  private Map<String, List<String>> signed(OciRequest request, SigningKey key) {
    return all(key.sign(request, clock.instant()), request.headers());
  }

  private static Map<String, List<String>> all(
      Map<String, List<String>> signed, Map<String, String> unsigned) {
    Map<String, List<String>> headers = new LinkedHashMap<>(signed);
    unsigned.forEach((name, value) -> headers.put(name, List.of(value)));
    return headers;
  }

  private static String text(Response answer, String name) {
    try {
      JsonElement body = JsonParser.parseString(answer.body());
      JsonElement value = body instanceof JsonObject object ? object.get(name) : null;
      return value == null || !value.isJsonPrimitive() ? "" : value.getAsString();
    } catch (JsonParseException _) {
      return ""; // A proxy's page, perhaps; the status says enough.
    }
  }
}
