package dev.handoff.aws.chain;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.ec2.Ec2Fixture;
import dev.handoff.aws.sns.SubscribedQueue;
import dev.handoff.commands.installation.FakeNode;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * A node crashes, and its peer's urgent beat goes through the stream and the function to EC2 and
 * SNS. The steps are the same on every server, so those that need Docker also run without it.
 */
abstract class ChainCase {

  static final String NAME = "chain";

  @SuppressWarnings("InlineFormatString") // It is too long to stand inside a call.
  private static final String SPEC =
      """
      cluster: web
      heartbeat: {interval: 1s, timeout: 10s}
      nodes:
        n1: {instance: %s, interface: %s}
        n2: {instance: %s, interface: %s}
      groups:
        web:
          resources:
            eip: {type: elastic-ip, allocation: %s}
      alerts: {topic: "%s"}
      """;

  /** Returns the endpoint of EC2, SNS and SQS, on which the installation's topic exists. */
  abstract URI server();

  abstract String account();

  abstract DynamoDbClient store();

  /** Invokes the function as an operator does, and returns its answer. */
  abstract String invoke(String event);

  /** Delivers the stream's new records, if the server does not do that by itself. */
  void deliver() {}

  @Test
  void aCrashMovesTheElasticIpAndSendsOneMail() {
    try (Ec2Fixture world = Ec2Fixture.withInstances(server());
        SubscribedQueue people =
            new SubscribedQueue(
                server(), "arn:aws:sns:eu-central-1:" + account() + ":" + NAME + "-alerts");
        DynamoDbClient store = store()) {
      ClusterSpec spec = apply(world, people.topic());
      FakeNode first = node(store, spec, "n1");
      FakeNode second = node(store, spec, "n2");
      beatUntilActive(first, List.of(first, second));
      assertEquals(spec.nodes().getFirst().networkInterface(), world.interfaceOfElasticIp());

      second.miss(first);
      beatUntilActive(second, List.of(second));
      second.beat(false);
      deliver();

      assertEquals(spec.nodes().getLast().networkInterface(), world.interfaceOfElasticIp());
      List<String> subjects = new ArrayList<>();
      await()
          .untilAsserted(() -> {
            people.take().forEach(mail -> subjects.add(mail.subject()));
            assertEquals(
                1,
                subjects.stream().filter(s -> s.contains("moved n1 -> n2")).count(),
                subjects::toString);
          });
    }
  }

  private ClusterSpec apply(Ec2Fixture world, String topic) {
    NodeSpec first = world.spec.nodes().getFirst();
    NodeSpec second = world.spec.nodes().getLast();
    world.ec2.createTags(r ->
        r.resources(world.allocation, first.networkInterface(), second.networkInterface())
            .tags(Tag.builder().key("handoff").value(NAME).build()));
    String text =
        SPEC.formatted(
            first.instance(),
            first.networkInterface(),
            second.instance(),
            second.networkInterface(),
            world.allocation,
            topic);
    ClusterSpec spec =
        assertInstanceOf(SpecResult.Valid.class, SpecReader.read("cluster.yaml", text)).spec();
    String command = Json.write(OperatorCommand.Apply.ofSpec(spec), OperatorCommand.class);
    String answer =
        invoke(
            "{\"operator\": {\"cluster\": \"web\", \"by\": \"test\", \"command\": "
                + command
                + "}}");
    assertTrue(answer.contains("\"done\""), answer);
    return spec;
  }

  private FakeNode node(DynamoDbClient store, ClusterSpec spec, String name) {
    String key =
        "arn:aws:ec2:eu-central-1:"
            + account()
            + ":instance/"
            + spec.node(name).orElseThrow().instance();
    return new FakeNode(store, new Tables(NAME), key, spec, name);
  }

  private void beatUntilActive(FakeNode next, List<FakeNode> alive) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(500))
        .until(() -> {
          alive.forEach(node -> node.beat(false));
          deliver();
          return next.isActive();
        });
  }
}
