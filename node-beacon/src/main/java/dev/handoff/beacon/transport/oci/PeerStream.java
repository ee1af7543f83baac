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
 * Reads the latest beat from a peer's single-partition stream.
 *
 * <p>The first cursor starts a few seconds back, and further back if it finds nothing. It advances
 * only after several messages, so most reads repeat the same request ({@link CachedSignatureGet}).
 * Cursors expire after five minutes, and the service then returns 400. A new cursor starts after
 * the last message seen. A read is usually one call, because all readers of a partition share five
 * calls per second. An oversized backlog is skipped, because only the latest beat matters.
 */
final class PeerStream {

  /** How far back the first cursor starts. Doubles each time nothing is found. */
  private static final Duration INITIAL_LOOKBACK = Duration.ofSeconds(15);

  /** A peer that was alive until now has written within this time, even with rare beats. */
  private static final Duration BACKLOG_LOOKBACK = Duration.ofMinutes(1);

  /** Limits the lookback. Beats older than a quarter of an hour do not matter. */
  private static final int MAX_LOOKBACK_DOUBLINGS = 6;

  /** An older cursor is discarded: the beacon was paused, or the link watched the peer. */
  static final Duration MAX_CURSOR_AGE = Duration.ofMinutes(4);

  /** A cursor is always advanced after this time. */
  static final Duration CURSOR_REFRESH_INTERVAL = Duration.ofMinutes(1);

  /** How many messages are read again before the cursor is moved on. */
  static final int MESSAGES_BEFORE_ADVANCE = 4;

  /** This many messages fit into a response unless beats exceed 7 KB. */
  private static final int MAX_MESSAGES = 100;

  /** Calls per read. The rest waits for the next read, because readers share the limit. */
  private static final int MAX_CALLS_PER_READ = 2;

  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;

  private final OciCall call;
  private final URI url;
  private final String key;
  private final LongSupplier nanoClock;
  private final AtomicReference<Position> position = new AtomicReference<>(Position.initial());

  /**
   * The read position.
   *
   * @param request the next request; null: no cursor
   * @param cursorSinceNanos when the cursor was created or advanced, in nanoseconds
   * @param offset of the latest message; -1: none yet
   * @param beat of that message; null: unreadable
   * @param searchCount the number of start positions tried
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

    /** Nothing was found that far back. */
    Position withWiderSearch() {
      boolean isAtMaxLookback = searchCount >= MAX_LOOKBACK_DOUBLINGS;
      return new Position(
          isAtMaxLookback ? request : null, cursorSinceNanos, offset, beat, searchCount + 1);
    }

    boolean isSearchComplete() {
      return offset >= 0 || searchCount > MAX_LOOKBACK_DOUBLINGS;
    }
  }

  /** There is no such stream, or this node may not read it: the others can still be read. */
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
   * Reads to the end of the stream.
   *
   * @return the latest beat; null if missing or unreadable
   * @throws StoreUnavailableException if it cannot be determined
   * @throws InaccessibleStreamException if a retry would not help
   */
  @Nullable PeerBeat readLatestBeat()
      throws StoreUnavailableException, InaccessibleStreamException {
    try {
      return saveFurthestPosition(readMessages(position.get())).beat;
    } catch (IOException | JsonParseException | IllegalStateException e) {
      throw new StoreUnavailableException("the heartbeats of " + key + " at " + url + ": " + e, e);
    }
  }

  /** Keeps the furthest position of concurrent reads. */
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
        // A healthy link suspends these reads for days. Skip the backlog of that time.
        current = current.withCursor(createCursorInPast(BACKLOG_LOOKBACK), nanoClock.getAsLong());
      }
      saveFurthestPosition(current);
    }
    return current;
  }

  /** Returns whether a new cursor may help. Status 400 is usual but not guaranteed. */
  private static boolean mayIndicateExpiredCursor(Response response) {
    int status = response.status();
    return status >= BAD_REQUEST && status < 500 && status != 401 && status != 429;
  }

  /** Creates a cursor after the last message seen, or else at an earlier time. */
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
      return createCursor("LATEST", null, null); // That message is past the retention period.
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
      return null; // No evidence.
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
