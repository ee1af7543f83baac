package dev.handoff.tools.acceptance.aws;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.sns.SnsNotifier;
import dev.handoff.aws.sns.SubscribedQueue;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.port.Notifier;
import dev.handoff.controller.port.Time;
import dev.handoff.events.Alert;
import dev.handoff.installation.Policies;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import dev.handoff.ui.client.ClusterClientException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.services.sns.SnsClient;

/** Runs the check of the filter for pages on moto, with the controller's own alerts. */
@Requires(Tool.MOTO)
final class PagerFilterTest {

  private final List<Alert> alerts = alertsOf("node-unreachable-and-back", "all-unreachable");

  @Test
  void passesWithTheFilterOfTheManual() throws Exception {
    String detail = check(readFilterOfTheManual(), alerts);

    assertTrue(detail.startsWith("it passed a page and its all-clear"), detail);
  }

  @Test
  void failsIfSnsDropsTheAttributes() {
    List<Alert> bare =
        alerts.stream()
            .map(a -> new Alert(a.id(), a.cluster(), a.subject(), a.text(), a.json(), Map.of()))
            .toList();

    assertFails("until the filter passes the page", () -> check(readFilterOfTheManual(), bare));
  }

  @Test
  void failsIfTheFilterDropsTheAllClear() {
    assertFails(
        "until the filter passes the all-clear",
        () -> check("{\"severity\": [\"critical\"]}", alerts));
  }

  @Test
  void failsIfTheFilterPassesAWarning() {
    assertFails(
        "passed what must not page", () -> check("{\"resolves\": [\"true\", \"false\"]}", alerts));
  }

  @Test
  void failsIfThereWasNoWarningToDrop() {
    assertFails(
        "no warning was sent", () -> check(readFilterOfTheManual(), alertsOf("all-unreachable")));
  }

  /** Returns the filter of the Terraform module. SubscribersTest compares it with the manual's. */
  static String readFilterOfTheManual() throws IOException {
    String module =
        Files.readString(Policies.root().resolve("infra/terraform/acceptance/aws/alerts.tf"));
    return Pattern.compile("filter_policy += <<-EOT\\s+(.+)")
        .matcher(module)
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private static List<Alert> alertsOf(String... scenes) {
    // Give each scene its own IDs, because each journal begins with the same number.
    return Stream.of(scenes)
        .flatMap(scene ->
            ((MemoryNotifier) SimulatedCluster.after(scene).ports().notifier())
                .delivered().stream()
                    .map(MemoryNotifier.Message::alert)
                    .map(a ->
                        new Alert(
                            a.id(),
                            a.cluster(),
                            a.subject(),
                            a.text(),
                            a.json().replace("\"id\":\"", "\"id\":\"" + scene),
                            a.attributes())))
        .toList();
  }

  private static void assertFails(String reason, Executable check) {
    var failure = assertThrows(ClusterClientException.class, check);

    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::getMessage);
  }

  /** Publishes the alerts to a topic with both queues, and returns the detail of the check. */
  private static String check(String policy, List<Alert> published) throws ClusterClientException {
    URI moto = MotoServer.shared().endpoint();
    try (var unfiltered = new SubscribedQueue(moto);
        var filtered = new SubscribedQueue(moto, unfiltered.topic());
        AwsApi api = NodeCommandsTest.api();
        SnsClient sns =
            CallLimits.singleAttempt(Duration.ofMinutes(1))
                .configure(
                    SnsClient.builder(), DynamoDbLocalServer.REGION, moto, DynamoDbLocalServer.TEST)
                .build()) {
      filtered.setFilterPolicy(policy);
      for (Alert alert : published) {
        assertInstanceOf(
            Notifier.Delivery.Delivered.class,
            new SnsNotifier(sns).send(unfiltered.topic(), alert));
      }
      var filter =
          new PagerFilter(
              new AlertQueue(api, unfiltered.queueUrl()),
              new AlertQueue(api, filtered.queueUrl()),
              new LongPauses());
      return filter.verify(filter.awaitPage());
    }
  }

  /** A clock on which each pause takes an hour, so that a wait ends after its second poll. */
  private static final class LongPauses implements Time {
    private Duration elapsed = Duration.ZERO;

    @Override
    public Instant now() {
      return Instant.EPOCH.plus(elapsed);
    }

    @Override
    public long nanos() {
      return elapsed.toNanos();
    }

    @Override
    public void pause(Duration duration) {
      elapsed = elapsed.plusHours(1);
    }
  }
}
