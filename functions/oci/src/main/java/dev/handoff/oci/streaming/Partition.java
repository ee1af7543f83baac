package dev.handoff.oci.streaming;

import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.streaming.Stream;
import com.oracle.bmc.streaming.model.CreateCursorDetails;
import com.oracle.bmc.streaming.requests.CreateCursorRequest;
import com.oracle.bmc.streaming.requests.GetMessagesRequest;
import com.oracle.bmc.streaming.responses.GetMessagesResponse;
import dev.handoff.oci.attempt.RetryingCaller;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;

/**
 * A stream's only partition. All readers share a limit of five reads per second. Cursors expire
 * after five minutes.
 *
 * <p>Methods retry throttled calls. They throw {@link
 * dev.handoff.controller.port.CloudUnavailableException} if the service refuses or does not
 * respond.
 */
final class Partition {

  private static final String PARTITION_ID = "0";

  /** Size limit of one read. */
  private static final int MAX_CHARS = 1_000_000;

  private final Stream client;
  private final String name;
  private final String stream;
  private final RetryingCaller calls;

  Partition(Stream client, String name, String stream, RetryingCaller calls) {
    this.client = client;
    this.name = name;
    this.stream = stream;
    this.calls = calls;
  }

  /**
   * Result of one read.
   *
   * @param messages in arrival order; empty at the end of the stream
   * @param next cursor for the next read
   */
  record Batch(List<Message> messages, String next) {

    boolean isEmpty() {
      return messages.isEmpty();
    }

    /** Whether the batch is below both limits of a read: one megabyte and the requested count. */
    boolean isComplete(int maxMessages) {
      return messages.size() < maxMessages
          && messages.stream().mapToLong(m -> m.text().length()).sum() < MAX_CHARS / 2;
    }

    /** Returns the newest message. The batch must not be empty. */
    Message last() {
      return messages.getLast();
    }
  }

  /** The stream's OCID. */
  String stream() {
    return stream;
  }

  /** Creates a cursor for messages at or after this time. */
  String at(Instant time) {
    return createOrThrow(cursor(CreateCursorDetails.Type.AtTime).time(Date.from(time)));
  }

  /** Creates a cursor at the oldest retained message. */
  String horizon() {
    return createOrThrow(cursor(CreateCursorDetails.Type.TrimHorizon));
  }

  /** Creates a cursor after an offset. Returns empty if the offset is too old. */
  Optional<String> after(long offset) {
    return create(cursor(CreateCursorDetails.Type.AfterOffset).offset(offset));
  }

  private static CreateCursorDetails.Builder cursor(CreateCursorDetails.Type type) {
    return CreateCursorDetails.builder().partition(PARTITION_ID).type(type);
  }

  private String createOrThrow(CreateCursorDetails.Builder details) {
    return calls.make("creating a cursor for " + this, () -> value(details));
  }

  private Optional<String> create(CreateCursorDetails.Builder details) {
    return calls.unless(
        Partition::isInvalid, "creating a cursor for " + this, () -> value(details));
  }

  private String value(CreateCursorDetails.Builder details) {
    return client
        .createCursor(
            CreateCursorRequest.builder()
                .streamId(stream)
                .createCursorDetails(details.build())
                .build())
        .getCursor()
        .getValue();
  }

  /**
   * Reads from a cursor.
   *
   * @param maxMessages messages, 1 to 10,000
   */
  Batch read(String cursor, int maxMessages) {
    return calls.make("reading " + this, () -> get(cursor, maxMessages));
  }

  /** Reads from a cursor. Returns empty if it has expired or its messages were trimmed. */
  Optional<Batch> resume(String cursor, int maxMessages) {
    return calls.unless(Partition::isInvalid, "reading " + this, () -> get(cursor, maxMessages));
  }

  private Batch get(String cursor, int maxMessages) {
    GetMessagesResponse response =
        client.getMessages(
            GetMessagesRequest.builder()
                .streamId(stream)
                .cursor(cursor)
                .limit(maxMessages)
                .build());
    return new Batch(
        response.getItems().stream().map(Partition::message).toList(),
        RetryingCaller.required(response.getOpcNextCursor(), "opc-next-cursor"));
  }

  private static Message message(com.oracle.bmc.streaming.model.Message message) {
    return new Message(
        message.getOffset(),
        message.getTimestamp().toInstant(),
        new String(message.getValue(), StandardCharsets.UTF_8));
  }

  private static boolean isInvalid(BmcException refusal) {
    return refusal.getStatusCode() == 400;
  }

  @Override
  public String toString() {
    return "the stream " + name;
  }
}
