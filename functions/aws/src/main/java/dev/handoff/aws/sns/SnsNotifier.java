package dev.handoff.aws.sns;

import com.google.gson.JsonObject;
import dev.handoff.controller.port.Notifier;
import dev.handoff.events.Alert;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.PublishRequest;

/**
 * Publishes each alert as one SNS message for all subscribers. E-mail and SMS subscribers receive
 * the alert as text, while queues, functions and webhooks receive it as JSON. The message has
 * attributes that subscription filter policies can match.
 */
public final class SnsNotifier implements Notifier {

  private static final List<String> JSON_PROTOCOLS =
      List.of("sqs", "lambda", "http", "https", "firehose");

  private final SnsClient client;

  public SnsNotifier(SnsClient client) {
    this.client = client;
  }

  @Override
  public Delivery send(String topic, Alert alert) {
    PublishRequest.Builder publish =
        PublishRequest.builder()
            .topicArn(topic)
            .subject(alert.subject())
            .messageStructure("json")
            .message(buildPerProtocolMessage(alert))
            .messageAttributes(buildMessageAttributes(alert));
    if (topic.endsWith(".fifo")) {
      publish.messageGroupId(alert.cluster()).messageDeduplicationId(alert.id());
    }
    try {
      client.publish(publish.build());
      return new Delivery.Delivered();
    } catch (AwsServiceException e) {
      boolean temporary = e.statusCode() >= 500 || e.isThrottlingException();
      return temporary
          ? new Delivery.Failed(describePublishFailure(topic, alert, e))
          : new Delivery.Refused(describePublishFailure(topic, alert, e));
    } catch (SdkException e) {
      return new Delivery.Failed(describePublishFailure(topic, alert, e));
    }
  }

  private static String describePublishFailure(String topic, Alert alert, SdkException e) {
    return "alert %s to %s: %s".formatted(alert.id(), topic, e.getMessage());
  }

  private static String buildPerProtocolMessage(Alert alert) {
    JsonObject byProtocol = new JsonObject();
    byProtocol.addProperty("default", alert.text());
    JSON_PROTOCOLS.forEach(protocol -> byProtocol.addProperty(protocol, alert.json()));
    return byProtocol.toString();
  }

  private static Map<String, MessageAttributeValue> buildMessageAttributes(Alert alert) {
    Map<String, MessageAttributeValue> attributes = new HashMap<>();
    alert
        .attributes()
        .forEach((name, value) -> {
          // Skip empty attributes, because SNS rejects the whole message if an attribute has no
          // value.
          if (!value.isEmpty()) {
            attributes.put(
                name,
                MessageAttributeValue.builder().dataType("String").stringValue(value).build());
          }
        });
    return attributes;
  }
}
