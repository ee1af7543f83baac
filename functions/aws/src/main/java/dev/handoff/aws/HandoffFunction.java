package dev.handoff.aws;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestStreamHandler;
import dev.handoff.dispatch.EventLog;
import dev.handoff.events.json.MalformedMessageException;
import io.micronaut.context.ApplicationContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.crac.Core;

/**
 * The Lambda handler. A single function handles scheduled runs, the DynamoDB stream of the nodes
 * table, and operator commands. The scheduled runs therefore keep the function warm for urgent
 * heartbeats.
 */
public final class HandoffFunction implements RequestStreamHandler {

  /** Lambda's payload limit for synchronous invocations. */
  private static final int MAX_EVENT_BYTES = 6 << 20;

  private final LambdaResponder responder;

  /**
   * The SnapStart hook. This field keeps the hook from being garbage collected, because the
   * checkpoint context holds only a weak reference to it.
   */
  private final SnapStartWarmUp warmUp;

  /**
   * Builds the controller and registers the SnapStart hook. Lambda calls this constructor once for
   * each process.
   *
   * @throws IllegalArgumentException if an environment variable is missing or invalid, see {@link
   *     dev.handoff.aws.client.AwsSettings#of}
   */
  public HandoffFunction() {
    ApplicationContext context =
        ApplicationContext.builder()
            .deduceEnvironment(false)
            .deduceCloudEnvironment(false)
            .banner(false)
            .start();
    responder = context.getBean(LambdaResponder.class);
    warmUp = context.getBean(SnapStartWarmUp.class);
    Core.getGlobalContext().register(warmUp);
  }

  @Override
  public void handleRequest(InputStream input, OutputStream output, Context context)
      throws IOException {
    EventLog log =
        new EventLog(line -> context.getLogger().log(line + "\n"), context.getAwsRequestId());
    String json = new String(input.readNBytes(MAX_EVENT_BYTES), StandardCharsets.UTF_8);
    LambdaEvent event;
    try {
      event = LambdaEvent.parse(json);
    } catch (MalformedMessageException e) {
      throw new IllegalArgumentException(e);
    }
    output.write(responder.handleEvent(event, log).getBytes(StandardCharsets.UTF_8));
  }
}
