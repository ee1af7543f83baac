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
 * The Lambda handler. One function serves the schedule, the nodes table's stream and operators, so
 * the schedule keeps it warm for urgent beats.
 */
public final class HandoffFunction implements RequestStreamHandler {

  /** Lambda's payload limit for synchronous invocations. */
  private static final int MAX_EVENT_BYTES = 6 << 20;

  private final LambdaResponder responder;

  /** The checkpoint context holds only a weak reference to this. */
  private final SnapStartWarmUp warmUp;

  /**
   * Called by Lambda once for each process.
   *
   * @throws IllegalArgumentException if the environment is not complete, see {@link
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
