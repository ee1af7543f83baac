package dev.handoff.beacon.transport.oci;

import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.events.json.MalformedMessageException;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An object that this node polls. Its content is downloaded only when it has changed. Reads may run
 * concurrently, and never return older content than an earlier read.
 */
final class StoredObject<T> {

  private static final int NOT_MODIFIED = 304;
  private static final int NOT_FOUND = 404;

  private final OciCall call;
  private final CachedSignatureGet query;
  private final Parser<T> parser;
  private long readCount;
  private CachedRead<T> cached = new CachedRead<>(0, null, null);

  /**
   * Result of a read.
   *
   * @param readNumber its sequence number, in start order
   * @param etag the object's ETag, or null
   */
  private record CachedRead<T>(long readNumber, @Nullable String etag, @Nullable T value) {}

  /** Turns the object's text into its value. */
  interface Parser<T> {
    T parse(String text) throws MalformedMessageException;
  }

  StoredObject(OciCall call, URI url, Parser<T> parser) {
    this.call = call;
    this.query = new CachedSignatureGet(url);
    this.parser = parser;
  }

  /**
   * Reads the object.
   *
   * @return its content; null if it does not exist
   * @throws StoreUnavailableException if it cannot be determined
   */
  @Nullable T read() throws StoreUnavailableException {
    CachedRead<T> before = startRead();
    Map<String, String> condition =
        before.etag == null ? Map.of() : Map.of("If-None-Match", before.etag);
    try {
      Response response = call.sendWithCachedSignature(query, condition);
      if (response.isOk()) {
        T value = parser.parse(response.body());
        return finishRead(new CachedRead<>(before.readNumber, response.header("etag"), value));
      }
      if (response.status() == NOT_MODIFIED) {
        return finishRead(before);
      }
      if (response.status() == NOT_FOUND && OciCall.errorCode(response).equals("ObjectNotFound")) {
        return finishRead(new CachedRead<>(before.readNumber, null, null));
      }
      throw new StoreUnavailableException(
          this + " cannot be read: " + OciCall.describeError(response));
    } catch (IOException e) {
      throw new StoreUnavailableException(this + ": " + e, e);
    } catch (MalformedMessageException e) {
      throw new StoreUnavailableException(this + " is malformed: " + e.getMessage(), e);
    }
  }

  /** Returns the cached value with a new sequence number. */
  private synchronized CachedRead<T> startRead() {
    return new CachedRead<>(++readCount, cached.etag, cached.value);
  }

  private synchronized @Nullable T finishRead(CachedRead<T> result) {
    if (result.readNumber > cached.readNumber) {
      cached = result;
    }
    return cached.value;
  }

  @Override
  public String toString() {
    return query.request().url().toString();
  }
}
