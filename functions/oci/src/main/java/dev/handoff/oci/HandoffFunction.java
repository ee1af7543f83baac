package dev.handoff.oci;

import com.fnproject.fn.api.InputEvent;
import com.fnproject.fn.api.OutputEvent;
import com.fnproject.fn.api.OutputEvent.Status;
import dev.handoff.dispatch.EventLog;
import dev.handoff.events.json.MalformedMessageException;
import io.micronaut.context.ApplicationContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The handler of the OCI function. An installation deploys it twice: once for beacons, alarms and
 * schedules, and once for operator commands (see {@link AcceptedCalls}).
 */
public final class HandoffFunction {

  /** Oracle's payload size limit. */
  private static final int MAX_EVENT_BYTES = 6 << 20;

  private static final String JSON = "application/json";

  private final FunctionResponder responder;

  /**
   * Builds the controller from the function's configuration. The Fn Development Kit (FDK) calls
   * this constructor once for each container.
   *
   * @throws IllegalArgumentException if the configuration is not complete, see {@link
   *     dev.handoff.oci.client.OciSettings#of} and {@link AcceptedCalls#fromEnvironment}
   */
  public HandoffFunction() {
    this(
        ApplicationContext.builder()
            .deduceEnvironment(false)
            .deduceCloudEnvironment(false)
            .banner(false)
            .start()
            .getBean(FunctionResponder.class));
  }

  HandoffFunction(FunctionResponder responder) {
    this.responder = responder;
  }

  /**
   * Handles one invocation. The Fn Development Kit (FDK) reports an exception as a function
   * failure, and the caller sees status 502.
   *
   * @throws IllegalArgumentException if the body is not an event that the function knows
   */
  @SuppressWarnings("SystemOut")
  public OutputEvent handle(InputEvent input) {
    // Log to System.out, because the Fn runtime redirects it to the function's log.
    EventLog log = new EventLog(System.out::println, input.getCallID());
    String json = input.consumeBody(HandoffFunction::readRequestBody);
    FunctionEvent event;
    try {
      event = FunctionEvent.parse(json);
    } catch (MalformedMessageException e) {
      throw new IllegalArgumentException(e);
    }
    byte[] reply = responder.handleEvent(event, log).getBytes(StandardCharsets.UTF_8);
    return OutputEvent.fromBytes(reply, Status.Success, JSON);
  }

  private static String readRequestBody(InputStream body) {
    try {
      return new String(body.readNBytes(MAX_EVENT_BYTES), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the event", e);
    }
  }
}
