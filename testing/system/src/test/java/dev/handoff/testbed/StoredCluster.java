package dev.handoff.testbed;

import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.DynamoDbJournal;
import dev.handoff.aws.dynamodb.DynamoDbNodeChannel;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Phase;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.ResourceReport.State;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Reads a cluster from the store. A test can poll this, whereas the command starts a JVM. */
public final class StoredCluster implements AutoCloseable {

  private static final int MOST_ENTRIES = 1000;

  private final String installation;
  private final String name;
  private final DynamoDbClient client;
  private final ClusterStore store;
  private final NodeChannel channel;
  private final Journal journal;

  StoredCluster(String installation, String name) {
    this.installation = installation;
    this.name = name;
    URI endpoint = DynamoDbLocalServer.shared().endpoint();
    AwsSettings settings =
        new AwsSettings(
            DynamoDbLocalServer.REGION,
            DynamoDbLocalServer.ACCOUNT,
            installation,
            new AwsSettings.Endpoints(endpoint, endpoint, endpoint, endpoint, endpoint));
    client = DynamoDbLocalServer.shared().client(installation);
    store = new DynamoDbClusterStore(client, new Tables(installation));
    channel = new DynamoDbNodeChannel(client, settings, new SystemTime());
    journal = new DynamoDbJournal(client, new Tables(installation));
  }

  public boolean exists() {
    return store.read(name) instanceof Reading.Found;
  }

  public ClusterRecord record() {
    Reading reading = store.read(name);
    if (reading instanceof Reading.Found found) {
      return found.record();
    }
    throw new AssertionError("there is no record of " + name + ": " + reading);
  }

  public Optional<Beat> beat(VirtualMachine node) {
    return channel.read(record().spec()).get(node.name()) instanceof NodeReading.Heard heard
        ? Optional.of(heard.beat())
        : Optional.empty();
  }

  /** Returns all items of the installation's tables. It can read those of any build. */
  public Set<Map<String, AttributeValue>> items() {
    return client.listTablesPaginator().tableNames().stream()
        .filter(table -> table.startsWith(installation + "-"))
        .flatMap(table -> client.scanPaginator(r -> r.tableName(table)).items().stream())
        .collect(Collectors.toSet());
  }

  /** Returns the number that the journal's next entry will have. */
  public long nextEntry() {
    return record().alerting().nextEntry();
  }

  /** Returns the events of the entries with this number or a later one, the oldest first. */
  public List<ClusterEvent> eventsFrom(long number) {
    return journal.newest(name, MOST_ENTRIES).stream()
        .filter(entry -> entry.number() >= number)
        .map(JournalEntry::details)
        .toList();
  }

  /** Returns whether a group is settled on a node, whatever the others do. */
  public boolean servesOn(String group, VirtualMachine node) {
    Assignment assignment = record().group(group);
    return assignment.phase() instanceof Phase.Settled && node.name().equals(assignment.owner());
  }

  /** Returns whether a node itself says that a group, and all of its services, run there. */
  public boolean isUp(String group, VirtualMachine node) {
    return beat(node)
        .filter(beat -> beat.group(group).filter(g -> g.progress() == Progress.ACTIVE).isPresent())
        .filter(beat -> beat.resources().stream().allMatch(r -> r.state() == State.RUNNING))
        .isPresent();
  }

  /** Returns whether all nodes are present and follow the spec, and each group is settled. */
  public boolean isAtRest() {
    ClusterRecord record = record();
    return record.hold() == null
        && record.spec().groups().stream().allMatch(group -> isAtRest(record.group(group.name())))
        && record.spec().nodes().stream()
            .map(node -> record.node(node.name()))
            .allMatch(node -> node.presence() == Presence.ONLINE && node.formerPlans() == null);
  }

  private static boolean isAtRest(Assignment group) {
    return group.phase() instanceof Phase.Settled
        // A node that is back from a pause may still be stopping its services.
        && group.otherHolders().isEmpty()
        && group.awaitingInspection().isEmpty()
        && group.hold() == null;
  }

  /** Returns whether a failure is counted against any node. */
  public boolean hasFailures() {
    return record().nodes().values().stream()
        .flatMap(node -> node.failures().values().stream())
        .anyMatch(failures -> failures.count() > 0);
  }

  @Override
  public void close() {
    client.close();
  }
}
