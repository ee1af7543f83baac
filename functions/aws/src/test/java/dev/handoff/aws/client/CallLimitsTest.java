package dev.handoff.aws.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.testing.aws.AwsFaults;
import dev.handoff.testing.aws.AwsFaults.Fault;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

class CallLimitsTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  private final AwsFaults front = AwsFaults.before(URI.create("http://127.0.0.1:1"));

  @AfterEach
  void stop() {
    front.close();
  }

  /** The SDK's own budget of retries is spent long before the hundredth call. */
  @Test
  void retriesGoOnAfterManyFailedCalls() {
    front.always("ListTables", Fault.SERVER_ERROR);
    var limits = CallLimits.retrying(3, LONG, LONG);
    var immediate =
        limits.retries().toBuilder().backoffStrategy(BackoffStrategy.retryImmediately()).build();

    assertEquals(300, attempts(new CallLimits(LONG, LONG, immediate), 100));
  }

  @ParameterizedTest
  @CsvSource({"THROTTLE_JSON, 3", "SERVER_ERROR, 1", "FORBID_JSON, 1"})
  void retryingThrottledRepeatsNothingElse(Fault fault, int expected) {
    front.always("ListTables", fault);

    assertEquals(
        expected,
        attempts(
            CallLimits.retryingThrottled(3, BackoffStrategy.retryImmediately(), LONG, LONG), 1));
  }

  /** Makes calls that fail, with one client, and counts the requests. */
  private int attempts(CallLimits limits, int calls) {
    try (DynamoDbClient client =
        limits
            .configure(
                DynamoDbClient.builder(),
                DynamoDbLocalServer.REGION,
                front.endpoint(),
                DynamoDbLocalServer.TEST)
            .build()) {
      for (int i = 0; i < calls; i++) {
        assertThrows(SdkException.class, client::listTables);
      }
    }
    return front.calls().size();
  }
}
