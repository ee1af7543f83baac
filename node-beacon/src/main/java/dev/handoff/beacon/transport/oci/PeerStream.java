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
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the latest heartbeat from a peer's single-partition stream.
 *
 * <p>The reader searches for the latest heartbeat with a cursor that starts a few seconds in the
 * past, and further back if it finds nothing. It then follows the stream with that cursor. The
 * cursor advances only after several messages, so that most reads repeat the same request and can
 * reuse its signature ({@link CachedSignatureGet}).
 *
 * <p>If the cursor has expired or its messages are too large to read, the reader forgets what it
 * has read, and searches again. It never resumes at a saved offset: the stream is not read while
 * the peer link is healthy, and meanwhile the message at that offset may have expired.
 *
 * <p>A read usually makes only one call, because all readers of a partition share a limit of five
 * calls per second.
 */
final class PeerStream {

  /**
   * How far in the past the first cursor starts. The lookback doubles each time no message is
   * found.
   */
  private static final Duration INITIAL_LOOKBACK = Duration.ofSeconds(15);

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

  /**
   * The position that the latest read has reached. Reads may overlap, and any of them may be saved
   * last. That is harmless, because reading from an earlier position only repeats some messages.
   */
  private volatile Position position = Position.INITIAL;

  /**
   * The reader's position in the stream.
   *
   * @param request the request for the next read, or null if there is no cursor
   * @param cursorSinceNanos when the cursor was created or advanced, in nanoseconds
   * @param beat the heartbeat in the latest message that was read, or null if there is no such
   *     message or it is malformed
   * @param lookbackDoublings how often the search has doubled its lookback, or {@link
   *     #MAX_LOOKBACK_DOUBLINGS} once a message was found, which also ends the search
   */
  private record Position(
      @Nullable CachedSignatureGet request,
      long cursorSinceNanos,
      @Nullable PeerBeat beat,
      int lookbackDoublings) {

    /** The position at which a search starts. */
    static final Position INITIAL = new Position(null, 0, null, 0);

    Position withCursor(CachedSignatureGet cursorRequest, long nowNanos) {
      return new Position(cursorRequest, nowNanos, beat, lookbackDoublings);
    }

    /** Returns a copy that has read a message with this heartbeat, and so has ended its search. */
    Position withMessage(@Nullable PeerBeat latestBeat) {
      return new Position(request, cursorSinceNanos, latestBeat, MAX_LOOKBACK_DOUBLINGS);
    }

    /** Returns a position whose next read looks twice as far back. */
    Position withWiderSearch() {
      return new Position(null, 0, null, lookbackDoublings + 1);
    }

    boolean isSearchComplete() {
      return lookbackDoublings >= MAX_LOOKBACK_DOUBLINGS;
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
   * Reads the stream's new messages, and returns the heartbeat in its last message.
   *
   * @return the heartbeat, or null if it is missing or malformed. Also null if this read has not
   *     reached the last message, because the search or a backlog can take several reads
   * @throws StoreUnavailableException if a call fails
   * @throws InaccessibleStreamException if the stream does not exist or this node may not read it
   */
  @Nullable PeerBeat readLatestBeat()
      throws StoreUnavailableException, InaccessibleStreamException {
    try {
      return readToEndOfStream();
    } catch (IOException | JsonParseException | IllegalStateException e) {
      throw new StoreUnavailableException("the heartbeats of " + key + " at " + url + ": " + e, e);
    }
  }

  private @Nullable PeerBeat readToEndOfStream()
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    Position current = position;
    if (current.request != null
        && nanoClock.getAsLong() - current.cursorSinceNanos > MAX_CURSOR_AGE.toNanos()) {
      current = Position.INITIAL;
    }
    for (int i = 0; i < MAX_CALLS_PER_READ; i++) {
      Progress progress = readOnePage(current);
      current = progress.position;
      position = current;
      if (progress.isAtEnd) {
        return current.beat;
      }
    }
    return null;
  }

  /**
   * The result of one request for messages.
   *
   * @param isAtEnd whether the position's heartbeat is known to be the latest
   */
  private record Progress(Position position, boolean isAtEnd) {}

  private Progress readOnePage(Position from)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    boolean isCursorNew = from.request == null;
    CachedSignatureGet request =
        from.request == null ? createCursorInPast(from.lookbackDoublings) : from.request;
    Position current = isCursorNew ? from.withCursor(request, nanoClock.getAsLong()) : from;
    Response response;
    try {
      response = call.sendWithCachedSignature(request, Map.of());
    } catch (HttpCall.TooLargeException _) {
      // Search again among the recent messages. If even those are too large, wait for the next one.
      return new Progress(
          isCursorNew
              ? current.withMessage(null).withCursor(createCursor(null), nanoClock.getAsLong())
              : Position.INITIAL,
          false);
    }
    if (mayIndicateExpiredCursor(response) && !isCursorNew) {
      return new Progress(Position.INITIAL, false);
    }
    JsonArray messages = JsonParser.parseString(bodyOrThrow(response)).getAsJsonArray();
    current = advancePosition(current, messages, response.header("opc-next-cursor"));
    return current.isSearchComplete()
        ? new Progress(current, messages.size() < MAX_MESSAGES)
        : new Progress(current.withWiderSearch(), false);
  }

  /**
   * Returns whether an error response may mean that the cursor has expired. The service usually
   * reports that with status 400, but does not guarantee it.
   */
  private static boolean mayIndicateExpiredCursor(Response response) {
    int status = response.status();
    return status >= BAD_REQUEST && status < 500 && status != 401 && status != 429;
  }

  private CachedSignatureGet createCursorInPast(int lookbackDoublings)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    Duration lookback = INITIAL_LOOKBACK.multipliedBy(1L << lookbackDoublings);
    return createCursor(call.clock().instant().minus(lookback).truncatedTo(ChronoUnit.MILLIS));
  }

  /**
   * Creates a cursor, and returns the request that reads from it.
   *
   * @param time the time at which the cursor starts, or null for the end of the stream
   */
  private CachedSignatureGet createCursor(@Nullable Instant time)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    JsonObject input = new JsonObject();
    input.addProperty("partition", "0");
    input.addProperty("type", time == null ? "LATEST" : "AT_TIME");
    if (time != null) {
      input.addProperty("time", time.toString());
    }
    Response response = call.send(OciRequest.post(URI.create(url + "/cursors"), input.toString()));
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
    Position after = before;
    if (!messages.isEmpty()) {
      JsonObject newest = messages.get(messages.size() - 1).getAsJsonObject();
      after =
          before.withMessage(
              newest.get("value") instanceof JsonPrimitive value
                  ? decodeHeartbeat(value.getAsString())
                  : null);
    }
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
