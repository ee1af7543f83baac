package dev.handoff.beacon.transport.oci;

import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.events.json.MalformedMessageException;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An object in Object Storage that this node polls. Its content is downloaded only when it has
 * changed. Reads may run concurrently, and never return older content than an earlier read.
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
   * The cached result of one read of the object.
   *
   * @param readNumber the read's sequence number, assigned when the read starts
   * @param etag the object's ETag, or null if there is none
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
   * Reads the object from Object Storage.
   *
   * @return the parsed content, or null if the object does not exist
   * @throws StoreUnavailableException if the object cannot be read or parsed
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

  /** Starts a read: returns the cached content with the new read's sequence number. */
  private synchronized CachedRead<T> startRead() {
    return new CachedRead<>(++readCount, cached.etag, cached.value);
  }

  /**
   * Caches a read's result unless a later read has already finished, and returns the newest
   * content.
   */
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
