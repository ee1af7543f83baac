package dev.handoff.aws.local;

import dev.handoff.testing.requests.AwsRecordingFront;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * A fake of Lambda's {@code ListEventSourceMappings}, written from its API reference. It shows the
 * mapping that an installation has from its nodes table to the alias {@code live}.
 */
public final class FakeEventSource implements AutoCloseable {

  private static final URI NOWHERE = URI.create("http://127.0.0.1:1");

  private final AwsRecordingFront front;
  private volatile boolean isEnabled = true;

  public FakeEventSource(String installation) {
    front =
        AwsRecordingFront.before(
            NOWHERE,
            (_, exchange, _) -> {
              String query = exchange.getRequestURI().getQuery();
              String found =
                  ("FunctionName=" + installation + ":live").equals(query)
                      ? describeMapping(installation)
                      : "";
              String reply = "{\"EventSourceMappings\": [" + found + "]}";
              AwsRecordingFront.answer(exchange, 200, reply.getBytes(StandardCharsets.UTF_8));
            });
  }

  private String describeMapping(String installation) {
    return """
    {"UUID": "u-1", "State": "%s", "LastProcessingResult": "OK",
     "EventSourceArn": "arn:aws:dynamodb:us-east-1:123456789012:table/%s-nodes/stream/1"}
    """
        .formatted(isEnabled ? "Enabled" : "Disabled", installation);
  }

  public URI endpoint() {
    return front.endpoint();
  }

  public void setEnabled(boolean enabled) {
    isEnabled = enabled;
  }

  @Override
  public void close() {
    front.close();
  }
}
