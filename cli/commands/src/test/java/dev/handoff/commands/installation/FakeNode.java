package dev.handoff.commands.installation;

import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.events.BeaconReport;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * A fake node that writes beats to DynamoDB and reads orders like a beacon. Its services start
 * instantly.
 */
public final class FakeNode {

  private final DynamoDbClient client;
  private final String table;
  private final String key;
  private final ClusterSpec spec;
  private final String name;
  private List<GroupReport> reports = List.of();
  private String planVersion = "";
  private String incarnation = "";
  private String lastBeat = "";
  private long sequence;
  private List<MissedBeat> missed = List.of();

  /** Creates a node without a heartbeat; {@code key} is its instance's ARN. */
  public FakeNode(DynamoDbClient client, Tables tables, String key, ClusterSpec spec, String name) {
    this.client = client;
    this.table = tables.nodes();
    this.key = key;
    this.spec = spec;
    this.name = name;
  }

  /** Sends an urgent beat and accepts its orders. The next beat reports them. */
  public void beat(boolean leaving) {
    send(leaving);
    takeOn(orders());
  }

  /** From now on, its beats report that those of a peer have stopped. */
  public void miss(FakeNode peer) {
    missed =
        List.of(
            new MissedBeat(
                peer.name, "boot-of-" + peer.name, peer.sequence, spec.beat().timeout()));
  }

  /** Sends a beat if the orders have changed since the last. */
  public void obey() {
    List<GroupReport> before = reports;
    takeOn(orders());
    if (!reports.equals(before)) {
      beat(false);
    }
  }

  /** Writes a malformed urgent beat. */
  public void sendMalformedBeat() {
    put("poison");
  }

  private static Map<String, AttributeValue> item(String node, String kind) {
    return Map.of("node", AttributeValue.fromS(node), "kind", AttributeValue.fromS(kind));
  }

  private Map<String, AttributeValue> orders() {
    Map<String, AttributeValue> orders = item("controller/" + key, "orders");
    return client.getItem(get -> get.tableName(table).key(orders).consistentRead(true)).item();
  }

  private void send(boolean leaving) {
    sequence++;
    List<GroupReport> shown = leaving ? backup() : reports;
    Beat beat =
        Beat.builder(spec.cluster(), name, "boot-of-" + name)
            .sequence(sequence)
            .uptime(Duration.ofSeconds(sequence))
            .sent(Instant.now())
            .urgent(true)
            .leaving(leaving)
            .missed(missed)
            .planVersion(planVersion)
            .groups(shown)
            .resources(services(shown))
            .beacon(BeaconReport.EMPTY.withIncarnation(incarnation))
            .build();
    put(Json.write(beat));
  }

  /** Returns the stream's event for the last beat. */
  public String streamEvent() {
    return """
    {"Records": [{"dynamodb": {"SequenceNumber": "1", "NewImage":
      {"by": {"S": "node"}, "urgent": {"S": "1"}, "beat": {"S": %s}}}}]}\
    """
        .formatted(Json.write(lastBeat));
  }

  private void put(String beat) {
    lastBeat = beat;
    client.updateItem(update ->
        update
            .tableName(table)
            .key(item(key, "beat"))
            .updateExpression("SET beat = :beat, #by = :by, urgent = :urgent")
            .expressionAttributeNames(Map.of("#by", "by"))
            .expressionAttributeValues(
                Map.of(
                    ":beat", AttributeValue.fromS(beat),
                    ":by", AttributeValue.fromS("node"),
                    ":urgent", AttributeValue.fromS("1"))));
  }

  private List<ResourceReport> services(List<GroupReport> shown) {
    return spec.groups().stream()
        .flatMap(group -> group.services().stream().map(service -> report(shown, group, service)))
        .toList();
  }

  private static ResourceReport report(List<GroupReport> shown, GroupSpec group, Service service) {
    boolean active =
        shown.stream()
            .filter(report -> report.group().equals(group.name()))
            .anyMatch(report -> report.progress() == Progress.ACTIVE);
    boolean runs = active || service.runs() == Service.Runs.EVERYWHERE;
    return ResourceReport.basic(service.name(), runs ? State.RUNNING : State.STOPPED, 0, null);
  }

  private List<GroupReport> backup() {
    return reports.stream()
        .map(report -> new GroupReport(report.group(), report.epoch(), Progress.BACKUP))
        .toList();
  }

  private void takeOn(Map<String, AttributeValue> item) {
    AttributeValue text = item.get("orders");
    if (text == null || orders(text.s()).isClusterDestroyed()) {
      return;
    }
    planVersion = orders(text.s()).planVersion();
    incarnation = orders(text.s()).stamp().incarnation();
    List<GroupReport> obeyed = new ArrayList<>();
    for (Order order : orders(text.s()).orders()) {
      Progress progress = order.role() == Role.ACTIVE ? Progress.ACTIVE : Progress.BACKUP;
      obeyed.add(new GroupReport(order.group(), order.epoch(), progress));
    }
    reports = obeyed;
  }

  private static Orders orders(String json) {
    try {
      return Json.read(json, Orders.class);
    } catch (MalformedMessageException e) {
      throw new IllegalStateException("orders that are none", e);
    }
  }

  /** Returns whether the node's order is active. */
  public boolean isActive() {
    return reports.stream().anyMatch(report -> report.progress() == Progress.ACTIVE);
  }
}
