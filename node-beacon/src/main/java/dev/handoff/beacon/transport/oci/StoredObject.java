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
  private long readings;
  private Cached<T> cached = new Cached<>(0, null, null);

  /**
   * Result of a read.
   *
   * @param reading its sequence number, in start order
   * @param tag the object's ETag, or null
   */
  private record Cached<T>(long reading, @Nullable String tag, @Nullable T value) {}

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
    Cached<T> before = begin();
    Map<String, String> condition =
        before.tag == null ? Map.of() : Map.of("If-None-Match", before.tag);
    try {
      Response answer = call.sendCached(query, condition);
      if (answer.isOk()) {
        T value = parser.parse(answer.body());
        return end(new Cached<>(before.reading, answer.header("etag"), value));
      }
      if (answer.status() == NOT_MODIFIED) {
        return end(before);
      }
      if (answer.status() == NOT_FOUND && OciCall.code(answer).equals("ObjectNotFound")) {
        return end(new Cached<>(before.reading, null, null));
      }
      throw new StoreUnavailableException(this + " cannot be read: " + OciCall.refusal(answer));
    } catch (IOException e) {
      throw new StoreUnavailableException(this + ": " + e, e);
    } catch (MalformedMessageException e) {
      throw new StoreUnavailableException(this + " is malformed: " + e.getMessage(), e);
    }
  }

  /** Returns the cached value with a new sequence number. */
  private synchronized Cached<T> begin() {
    return new Cached<>(++readings, cached.tag, cached.value);
  }

  private synchronized @Nullable T end(Cached<T> found) {
    if (found.reading > cached.reading) {
      cached = found;
    }
    return cached.value;
  }

  @Override
  public String toString() {
    return query.request().url().toString();
  }
}
