package dev.handoff.commands.doctor;

import dev.handoff.events.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.AuthorizationErrorException;
import software.amazon.awssdk.services.sns.model.InvalidParameterException;
import software.amazon.awssdk.services.sns.model.NotFoundException;

/** Checks that alerts reach a subscriber. */
final class TopicChecks {

  private static final String AREA = "topic";

  private final SnsClient client;
  private final String installationTopic;

  /**
   * Creates the checks for the SNS topics that deliver alerts.
   *
   * @param installationTopic the ARN of the only topic to which the controller may publish, or an
   *     empty string if it is unknown
   */
  TopicChecks(SnsClient client, String installationTopic) {
    this.client = client;
    this.installationTopic = installationTopic;
  }

  List<Check> run(List<ClusterSpec> specs) {
    List<Check> checks = new ArrayList<>();
    TreeSet<String> topics = new TreeSet<>();
    for (ClusterSpec spec : specs) {
      String topic = spec.topic();
      if (topic == null) {
        checks.add(
            Check.warn(
                AREA,
                spec.cluster() + " has no topic: failovers send no alerts",
                "alerts: {topic: "
                    + (installationTopic.isEmpty() ? "arn:aws:sns:…" : installationTopic)
                    + "} in its spec"));
        continue;
      }
      topics.add(topic);
      if (!installationTopic.isEmpty() && !topic.equals(installationTopic)) {
        checks.add(
            Check.warn(
                AREA,
                "%s sends alerts to %s, but the function was installed to publish to %s"
                    .formatted(spec.cluster(), topic, installationTopic),
                "name that topic in the spec, or permit sns:Publish on the other"));
      }
    }
    if (!installationTopic.isEmpty()) {
      topics.add(installationTopic);
    }
    topics.forEach(topic -> checks.add(checkTopic(topic)));
    return checks;
  }

  private Check checkTopic(String topicArn) {
    try {
      return checkSubscriptions(
          topicArn, client.getTopicAttributes(get -> get.topicArn(topicArn)).attributes());
    } catch (NotFoundException | InvalidParameterException e) {
      return Check.fail(
          AREA,
          "there is no topic " + topicArn + ": " + e.getMessage(),
          "create it, or name another in the spec");
    } catch (AuthorizationErrorException e) {
      return Check.warn(
          AREA,
          "you are not allowed to read " + topicArn,
          "to have it checked, ask for sns:GetTopicAttributes");
    } catch (SdkException e) {
      return Check.fail(AREA, topicArn + ": " + e.getMessage(), "check your network connection");
    }
  }

  static Check checkSubscriptions(String topicArn, Map<String, String> attributes) {
    String confirmed = attributes.getOrDefault("SubscriptionsConfirmed", "0");
    String pending = attributes.getOrDefault("SubscriptionsPending", "0");
    if (!confirmed.equals("0")) {
      return Check.ok(AREA, topicArn + " has " + confirmed + " confirmed subscription(s)");
    }
    return pending.equals("0")
        ? Check.fail(
            AREA,
            topicArn + " has no subscription: alerts are not delivered",
            "aws sns subscribe --protocol email --notification-endpoint YOU@EXAMPLE.ORG"
                + " --topic-arn "
                + topicArn)
        : Check.fail(
            AREA,
            "nobody has confirmed the subscription to " + topicArn + " yet",
            "follow the link in the mail from SNS; also check the spam folder");
  }
}
