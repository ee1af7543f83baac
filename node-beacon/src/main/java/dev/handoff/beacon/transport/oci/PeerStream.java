package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.HttpCall;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.PeerBeats;
import dev.handoff.beacon.transport.StoreUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the latest heartbeat from a peer's single-partition stream.
 *
 * <p>The first cursor starts a few seconds in the past, and further back if it finds nothing. The
 * cursor advances only after several messages, so that most reads repeat the same request and can
 * reuse its signature ({@link CachedSignatureGet}). Cursors expire after five minutes, and the
 * service then returns 400. A new cursor starts after the last message seen.
 *
 * <p>A read usually makes only one call, because all readers of a partition share a limit of five
 * calls per second. An oversized backlog is skipped, because only the latest heartbeat matters.
 */
final class PeerStream {

  /**
   * How far in the past the first cursor starts. The lookback doubles each time no message is
   * found.
   */
  private static final Duration INITIAL_LOOKBACK = Duration.ofSeconds(15);

  /**
   * How far in the past reading resumes when a backlog is skipped. A live peer has written within
   * this time, even if it sends heartbeats rarely.
   */
  private static final Duration BACKLOG_LOOKBACK = Duration.ofMinutes(1);

  /**
   * The maximum number of times that the lookback is doubled. This reaches back about a quarter of
   * an hour, and older heartbeats do not matter.
   */
  private static final int MAX_LOOKBACK_DOUBLINGS = 6;

  /**
   * The maximum age of a stream cursor. An older cursor is replaced, because cursors expire after
   * five minutes. A cursor gets this old only if the stream is not read, for example while the
   * beacon is paused or monitors the peer over the peer link.
   */
  static final Duration MAX_CURSOR_AGE = Duration.ofMinutes(4);

  /** The time after which a cursor is advanced, however few messages have arrived. */
  static final Duration CURSOR_REFRESH_INTERVAL = Duration.ofMinutes(1);

  /**
   * How many messages a read must return before the reader moves its stream cursor past them.
   * Moving the cursor changes the request's URL, which then needs a costly new signature. It is
   * cheaper to download a few messages again.
   */
  static final int MESSAGES_BEFORE_ADVANCE = 4;

  /**
   * The maximum number of messages to request in one call. They fit within the response size limit
   * unless heartbeats exceed 7 KB.
   */
  private static final int MAX_MESSAGES = 100;

  /**
   * The maximum number of message requests in one read. Further messages wait for the next read,
   * because all readers share the stream's rate limit.
   */
  private static final int MAX_CALLS_PER_READ = 2;

  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;

  private final OciCall call;
  private final URI url;
  private final String key;
  private final LongSupplier nanoClock;
  private final AtomicReference<Position> position = new AtomicReference<>(Position.initial());

  /**
   * The reader's position in the stream.
   *
   * @param request the request for the next read, or null if there is no cursor
   * @param cursorSinceNanos when the cursor was created or advanced, in nanoseconds
   * @param offset the offset of the latest message, or -1 if none has been read
   * @param beat the heartbeat in that message, or null if it is missing or malformed
   * @param searchCount the number of lookback periods that were searched without finding a message
   */
  private record Position(
      @Nullable CachedSignatureGet request,
      long cursorSinceNanos,
      long offset,
      @Nullable PeerBeat beat,
      int searchCount) {

    /** Returns the position before anything has been read from the stream. */
    static Position initial() {
      return new Position(null, 0, -1, null, 0);
    }

    Position withCursor(CachedSignatureGet cursorRequest, long nowNanos) {
      return new Position(cursorRequest, nowNanos, offset, beat, searchCount);
    }

    Position withoutCursor() {
      return new Position(null, cursorSinceNanos, offset, beat, searchCount);
    }

    /**
     * Returns a copy whose next read looks twice as far back, for use when no message was found. At
     * the maximum lookback, the copy keeps the current cursor.
     */
    Position withWiderSearch() {
      boolean isAtMaxLookback = searchCount >= MAX_LOOKBACK_DOUBLINGS;
      return new Position(
          isAtMaxLookback ? request : null, cursorSinceNanos, offset, beat, searchCount + 1);
    }

    boolean isSearchComplete() {
      return offset >= 0 || searchCount > MAX_LOOKBACK_DOUBLINGS;
    }
  }

  /**
   * Thrown if a peer's stream does not exist or this node may not read it. The other peers' streams
   * can still be read.
   */
  static final class InaccessibleStreamException extends Exception {
    private static final long serialVersionUID = 1L;

    InaccessibleStreamException(String message) {
      super(message);
    }
  }

  /**
   * Creates a reader of one peer's stream.
   *
   * @param url the stream's base URL
   * @param key the peer's key in the plan
   * @param nanoClock a monotonic clock
   */
  PeerStream(OciCall call, URI url, String key, LongSupplier nanoClock) {
    this.call = call;
    this.url = url;
    this.key = key;
    this.nanoClock = nanoClock;
  }

  /**
   * Reads the stream's new messages, and returns the latest heartbeat found so far. A long backlog
   * may take several reads.
   *
   * @return the heartbeat, or null if it is missing or malformed
   * @throws StoreUnavailableException if the latest heartbeat cannot be determined
   * @throws InaccessibleStreamException if the stream does not exist or this node may not read it
   */
  @Nullable PeerBeat readLatestBeat()
      throws StoreUnavailableException, InaccessibleStreamException {
    try {
      return saveFurthestPosition(readMessages(position.get())).beat;
    } catch (IOException | JsonParseException | IllegalStateException e) {
      throw new StoreUnavailableException("the heartbeats of " + key + " at " + url + ": " + e, e);
    }
  }

  /**
   * Saves a read position unless a concurrent read has got further, and returns the further of the
   * two.
   */
  private Position saveFurthestPosition(Position candidate) {
    return position.accumulateAndGet(
        candidate, (saved, fresh) -> saved.offset > fresh.offset ? saved : fresh);
  }

  private Position readMessages(Position from)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    boolean isCursorStale =
        nanoClock.getAsLong() - from.cursorSinceNanos > MAX_CURSOR_AGE.toNanos();
    Position current = isCursorStale ? from.withoutCursor() : from;
    boolean isCursorNew = false;
    for (int i = 0; i < MAX_CALLS_PER_READ; i++) {
      CachedSignatureGet request = current.request;
      if (request == null) {
        request = createCursorAt(current);
        isCursorNew = true;
        current = current.withCursor(request, nanoClock.getAsLong());
      }
      Response response;
      try {
        response = call.sendWithCachedSignature(request, Map.of());
      } catch (HttpCall.TooLargeException _) {
        return current.withCursor(createCursor("LATEST", null, null), nanoClock.getAsLong());
      }
      if (mayIndicateExpiredCursor(response) && !isCursorNew) {
        current = current.withoutCursor();
        continue;
      }
      JsonArray messages = JsonParser.parseString(bodyOrThrow(response)).getAsJsonArray();
      current = advancePosition(current, messages, response.header("opc-next-cursor"));
      if (messages.size() < MAX_MESSAGES) {
        current = current.isSearchComplete() ? current : current.withWiderSearch();
        if (current.isSearchComplete()) {
          return current;
        }
      } else if (isCursorStale && from.offset >= 0 && i == 0) {
        // Skip the backlog and resume at recent messages. The backlog can span days, because the
        // stream is not read while the peer link is healthy.
        current = current.withCursor(createCursorInPast(BACKLOG_LOOKBACK), nanoClock.getAsLong());
      }
      saveFurthestPosition(current);
    }
    return current;
  }

  /**
   * Returns whether an error response may mean that the cursor has expired. The service usually
   * reports that with status 400, but does not guarantee it.
   */
  private static boolean mayIndicateExpiredCursor(Response response) {
    int status = response.status();
    return status >= BAD_REQUEST && status < 500 && status != 401 && status != 429;
  }

  /**
   * Creates a cursor after the last message seen or, if none was seen, at the start of the current
   * lookback period. Returns the request that reads from the cursor.
   */
  private CachedSignatureGet createCursorAt(Position from)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    if (from.offset >= 0) {
      return createCursor("AFTER_OFFSET", from.offset, null);
    }
    return createCursorInPast(
        INITIAL_LOOKBACK.multipliedBy(1L << Math.min(from.searchCount, MAX_LOOKBACK_DOUBLINGS)));
  }

  private CachedSignatureGet createCursorInPast(Duration lookback)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    Instant time = call.clock().instant().minus(lookback).truncatedTo(ChronoUnit.MILLIS);
    return createCursor("AT_TIME", null, time);
  }

  private CachedSignatureGet createCursor(
      String type, @Nullable Long offset, @Nullable Instant time)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    JsonObject input = new JsonObject();
    input.addProperty("partition", "0");
    input.addProperty("type", type);
    if (offset != null) {
      input.addProperty("offset", offset);
    }
    if (time != null) {
      input.addProperty("time", time.toString());
    }
    Response response = call.send(OciRequest.post(URI.create(url + "/cursors"), input.toString()));
    if (response.status() == BAD_REQUEST && offset != null) {
      // Start at the end of the stream instead, because the message at the requested offset has
      // expired.
      return createCursor("LATEST", null, null);
    }
    JsonObject output = JsonParser.parseString(bodyOrThrow(response)).getAsJsonObject();
    return buildMessagesRequest(output.get("value").getAsString());
  }

  private CachedSignatureGet buildMessagesRequest(String cursor) {
    String value = URLEncoder.encode(cursor, StandardCharsets.UTF_8);
    return new CachedSignatureGet(
        URI.create(url + "/messages?cursor=" + value + "&limit=" + MAX_MESSAGES));
  }

  private Position advancePosition(
      Position before, JsonArray messages, @Nullable String nextCursor) {
    long offset = before.offset;
    PeerBeat beat = before.beat;
    if (!messages.isEmpty()) {
      JsonObject newest = messages.get(messages.size() - 1).getAsJsonObject();
      long newestOffset = newest.get("offset").getAsLong();
      if (newestOffset > offset) {
        offset = newestOffset;
        beat =
            newest.get("value") instanceof JsonPrimitive value
                ? decodeHeartbeat(value.getAsString())
                : null;
      }
    }
    Position after =
        new Position(before.request, before.cursorSinceNanos, offset, beat, before.searchCount);
    long nowNanos = nanoClock.getAsLong();
    boolean keepsCursor =
        messages.size() < MESSAGES_BEFORE_ADVANCE
            && nowNanos - before.cursorSinceNanos < CURSOR_REFRESH_INTERVAL.toNanos();
    return keepsCursor || nextCursor == null
        ? after
        : after.withCursor(buildMessagesRequest(nextCursor), nowNanos);
  }

  private @Nullable PeerBeat decodeHeartbeat(String base64Json) {
    try {
      String json = new String(Base64.getDecoder().decode(base64Json), StandardCharsets.UTF_8);
      return PeerBeats.read(key, json);
    } catch (IllegalArgumentException _) {
      // Treat a malformed heartbeat as missing, because it does not show that the peer is alive.
      return null;
    }
  }

  private String bodyOrThrow(Response response)
      throws StoreUnavailableException, InaccessibleStreamException {
    if (response.isOk()) {
      return response.body();
    }
    String message =
        "the heartbeats of " + key + " cannot be read: " + OciCall.describeError(response);
    if (response.status() == NOT_FOUND) {
      throw new InaccessibleStreamException(message);
    }
    throw new StoreUnavailableException(message);
  }
}
