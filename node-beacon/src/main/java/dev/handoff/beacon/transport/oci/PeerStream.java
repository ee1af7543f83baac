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
  private static final int DOUBLINGS = 6;

  /** An older cursor is discarded: the beacon was paused, or the link watched the peer. */
  static final Duration MAX_CURSOR_AGE = Duration.ofMinutes(4);

  /** A cursor is always advanced after this time. */
  static final Duration CURSOR_REFRESH_INTERVAL = Duration.ofMinutes(1);

  /** How many messages are read again before the cursor is moved on. */
  static final int READ_AGAIN = 4;

  /** This many messages fit into a response unless beats exceed 7 KB. */
  private static final int MAX_MESSAGES = 100;

  /** Calls per read. The rest waits for the next read, because readers share the limit. */
  private static final int MAX_CALLS = 2;

  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;

  private final OciCall call;
  private final URI url;
  private final String key;
  private final LongSupplier nanos;
  private final AtomicReference<Position> position = new AtomicReference<>(Position.initial());

  /**
   * The read position.
   *
   * @param request the next request; null: no cursor
   * @param since when the cursor was created or advanced, in nanoseconds
   * @param offset of the latest message; -1: none yet
   * @param beat of that message; null: unreadable
   * @param searched the number of start positions tried
   */
  private record Position(
      @Nullable CachedSignatureGet request,
      long since,
      long offset,
      @Nullable PeerBeat beat,
      int searched) {

    /** Returns the position before anything has been read from the stream. */
    static Position initial() {
      return new Position(null, 0, -1, null, 0);
    }

    Position withCursor(CachedSignatureGet other, long nowNanos) {
      return new Position(other, nowNanos, offset, beat, searched);
    }

    Position withoutCursor() {
      return new Position(null, since, offset, beat, searched);
    }

    /** Nothing was found that far back. */
    Position withWiderSearch() {
      boolean last = searched >= DOUBLINGS;
      return new Position(last ? request : null, since, offset, beat, searched + 1);
    }

    boolean isSearched() {
      return offset >= 0 || searched > DOUBLINGS;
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
   * @param nanos a monotonic clock
   */
  PeerStream(OciCall call, URI url, String key, LongSupplier nanos) {
    this.call = call;
    this.url = url;
    this.key = key;
    this.nanos = nanos;
  }

  /**
   * Reads to the end of the stream.
   *
   * @return the latest beat; null if missing or unreadable
   * @throws StoreUnavailableException if it cannot be determined
   * @throws InaccessibleStreamException if a retry would not help
   */
  @Nullable PeerBeat newest() throws StoreUnavailableException, InaccessibleStreamException {
    try {
      return keep(read(position.get())).beat;
    } catch (IOException | JsonParseException | IllegalStateException e) {
      throw new StoreUnavailableException("the heartbeats of " + key + " at " + url + ": " + e, e);
    }
  }

  /** Keeps the furthest position of concurrent reads. */
  private Position keep(Position read) {
    return position.accumulateAndGet(
        read, (known, fresh) -> known.offset > fresh.offset ? known : fresh);
  }

  private Position read(Position from)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    boolean old = nanos.getAsLong() - from.since > MAX_CURSOR_AGE.toNanos();
    Position now = old ? from.withoutCursor() : from;
    boolean fresh = false;
    for (int i = 0; i < MAX_CALLS; i++) {
      CachedSignatureGet request = now.request;
      if (request == null) {
        request = cursor(now);
        fresh = true;
        now = now.withCursor(request, nanos.getAsLong());
      }
      Response answer;
      try {
        answer = call.sendCached(request, Map.of());
      } catch (HttpCall.TooLargeException _) {
        return now.withCursor(cursor("LATEST", null, null), nanos.getAsLong());
      }
      if (mayBeExpired(answer) && !fresh) {
        now = now.withoutCursor();
        continue;
      }
      JsonArray messages = JsonParser.parseString(checked(answer)).getAsJsonArray();
      now = advance(now, messages, answer.header("opc-next-cursor"));
      if (messages.size() < MAX_MESSAGES) {
        now = now.isSearched() ? now : now.withWiderSearch();
        if (now.isSearched()) {
          return now;
        }
      } else if (old && from.offset >= 0 && i == 0) {
        // A healthy link suspends these reads for days. Skip the backlog of that time.
        now = now.withCursor(cursorBefore(BACKLOG_LOOKBACK), nanos.getAsLong());
      }
      keep(now);
    }
    return now;
  }

  /** Returns whether a new cursor may help. Status 400 is usual but not guaranteed. */
  private static boolean mayBeExpired(Response answer) {
    int status = answer.status();
    return status >= BAD_REQUEST && status < 500 && status != 401 && status != 429;
  }

  /** Creates a cursor after the last message seen, or else at an earlier time. */
  private CachedSignatureGet cursor(Position from)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    if (from.offset >= 0) {
      return cursor("AFTER_OFFSET", from.offset, null);
    }
    return cursorBefore(INITIAL_LOOKBACK.multipliedBy(1L << Math.min(from.searched, DOUBLINGS)));
  }

  private CachedSignatureGet cursorBefore(Duration back)
      throws IOException, StoreUnavailableException, InaccessibleStreamException {
    Instant time = call.clock().instant().minus(back).truncatedTo(ChronoUnit.MILLIS);
    return cursor("AT_TIME", null, time);
  }

  private CachedSignatureGet cursor(String type, @Nullable Long offset, @Nullable Instant time)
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
    Response answer = call.send(OciRequest.post(URI.create(url + "/cursors"), input.toString()));
    if (answer.status() == BAD_REQUEST && offset != null) {
      return cursor("LATEST", null, null); // That message is past the retention period.
    }
    JsonObject output = JsonParser.parseString(checked(answer)).getAsJsonObject();
    return request(output.get("value").getAsString());
  }

  private CachedSignatureGet request(String cursor) {
    String value = URLEncoder.encode(cursor, StandardCharsets.UTF_8);
    return new CachedSignatureGet(
        URI.create(url + "/messages?cursor=" + value + "&limit=" + MAX_MESSAGES));
  }

  private Position advance(Position before, JsonArray messages, @Nullable String next) {
    long offset = before.offset;
    PeerBeat beat = before.beat;
    if (!messages.isEmpty()) {
      JsonObject newest = messages.get(messages.size() - 1).getAsJsonObject();
      long found = newest.get("offset").getAsLong();
      if (found > offset) {
        offset = found;
        beat =
            newest.get("value") instanceof JsonPrimitive value ? beat(value.getAsString()) : null;
      }
    }
    Position after = new Position(before.request, before.since, offset, beat, before.searched);
    long nowNanos = nanos.getAsLong();
    boolean stays =
        messages.size() < READ_AGAIN && nowNanos - before.since < CURSOR_REFRESH_INTERVAL.toNanos();
    return stays || next == null ? after : after.withCursor(request(next), nowNanos);
  }

  private @Nullable PeerBeat beat(String value) {
    try {
      String json = new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
      return PeerBeats.read(key, json);
    } catch (IllegalArgumentException _) {
      return null; // No evidence.
    }
  }

  private String checked(Response answer)
      throws StoreUnavailableException, InaccessibleStreamException {
    if (answer.isOk()) {
      return answer.body();
    }
    String why = "the heartbeats of " + key + " cannot be read: " + OciCall.refusal(answer);
    if (answer.status() == NOT_FOUND) {
      throw new InaccessibleStreamException(why);
    }
    throw new StoreUnavailableException(why);
  }
}
