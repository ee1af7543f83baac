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
 * Reads messages from the only partition of an OCI stream. All readers share a limit of five reads
 * per second. Cursors expire after five minutes.
 *
 * <p>Methods retry throttled calls. They throw {@link
 * dev.handoff.controller.port.CloudUnavailableException} if the service refuses or does not
 * respond.
 */
final class Partition {

  private static final String PARTITION_ID = "0";

  /** The maximum size of one read from a stream (1 MB), approximated in characters. */
  private static final int MAX_CHARS = 1_000_000;

  private final Stream client;
  private final String name;
  private final String streamId;
  private final RetryingCaller calls;

  Partition(Stream client, String name, String streamId, RetryingCaller calls) {
    this.client = client;
    this.name = name;
    this.streamId = streamId;
    this.calls = calls;
  }

  /**
   * The result of one read from a stream.
   *
   * @param messages the messages in arrival order, or an empty list at the end of the stream
   * @param nextCursor the cursor for the next read
   */
  record Batch(List<Message> messages, String nextCursor) {

    boolean isEmpty() {
      return messages.isEmpty();
    }

    /**
     * Returns whether the batch is too small to have been truncated by a read limit. That is the
     * case if it has fewer messages than requested, and less than half of the maximum size of 1 MB.
     */
    boolean isBelowReadLimits(int maxMessages) {
      return messages.size() < maxMessages
          && messages.stream().mapToLong(m -> m.text().length()).sum() < MAX_CHARS / 2;
    }

    /** Returns the newest message. The batch must not be empty. */
    Message lastMessage() {
      return messages.getLast();
    }
  }

  /** The stream's OCID. */
  String streamId() {
    return streamId;
  }

  /** Creates a cursor for messages at or after this time. */
  String createCursorAt(Instant time) {
    return createCursorOrThrow(
        cursorDetailsBuilder(CreateCursorDetails.Type.AtTime).time(Date.from(time)));
  }

  /** Creates a cursor at the oldest retained message. */
  String createCursorAtOldest() {
    return createCursorOrThrow(cursorDetailsBuilder(CreateCursorDetails.Type.TrimHorizon));
  }

  /** Creates a cursor after an offset. Returns empty if the offset is too old. */
  Optional<String> createCursorAfter(long offset) {
    return tryCreateCursor(
        cursorDetailsBuilder(CreateCursorDetails.Type.AfterOffset).offset(offset));
  }

  private static CreateCursorDetails.Builder cursorDetailsBuilder(CreateCursorDetails.Type type) {
    return CreateCursorDetails.builder().partition(PARTITION_ID).type(type);
  }

  private String createCursorOrThrow(CreateCursorDetails.Builder details) {
    return calls.callWithRetries(
        "creating a cursor for " + this, () -> sendCreateCursorRequest(details));
  }

  private Optional<String> tryCreateCursor(CreateCursorDetails.Builder details) {
    return calls.callAllowingError(
        Partition::isBadRequest,
        "creating a cursor for " + this,
        () -> sendCreateCursorRequest(details));
  }

  private String sendCreateCursorRequest(CreateCursorDetails.Builder details) {
    return client
        .createCursor(
            CreateCursorRequest.builder()
                .streamId(streamId)
                .createCursorDetails(details.build())
                .build())
        .getCursor()
        .getValue();
  }

  /**
   * Reads a batch of messages, starting at a cursor.
   *
   * @param maxMessages the maximum number of messages to read, from 1 to 10,000
   */
  Batch read(String cursor, int maxMessages) {
    return calls.callWithRetries("reading " + this, () -> fetchMessages(cursor, maxMessages));
  }

  /**
   * Reads a batch of messages, starting at a cursor. Returns empty if the cursor has expired, or
   * points to messages that the stream no longer retains.
   */
  Optional<Batch> readIfCursorValid(String cursor, int maxMessages) {
    return calls.callAllowingError(
        Partition::isBadRequest, "reading " + this, () -> fetchMessages(cursor, maxMessages));
  }

  private Batch fetchMessages(String cursor, int maxMessages) {
    GetMessagesResponse response =
        client.getMessages(
            GetMessagesRequest.builder()
                .streamId(streamId)
                .cursor(cursor)
                .limit(maxMessages)
                .build());
    return new Batch(
        response.getItems().stream().map(Partition::fromSdkMessage).toList(),
        RetryingCaller.requireField(response.getOpcNextCursor(), "opc-next-cursor"));
  }

  private static Message fromSdkMessage(com.oracle.bmc.streaming.model.Message message) {
    return new Message(
        message.getOffset(),
        message.getTimestamp().toInstant(),
        new String(message.getValue(), StandardCharsets.UTF_8));
  }

  private static boolean isBadRequest(BmcException error) {
    return error.getStatusCode() == 400;
  }

  @Override
  public String toString() {
    return "the stream " + name;
  }
}
