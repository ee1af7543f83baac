package dev.handoff.aws;

import com.google.gson.JsonObject;
import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EventLog;
import dev.handoff.events.BeaconReport;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Warms up the JVM by simulating complete failovers, from the DynamoDB stream event to the last
 * alert, so that their classes are loaded and their hot methods compiled. The simulation runs the
 * production code, including the SDK's request signer. The SDK clients have no valid credentials,
 * and talk to the in-memory {@link PrimingCloud}.
 */
final class FailoverPriming {

  private static final int ROUNDS = 8;
  private static final String BOOT_ID = "boot-1";
  private static final String OWNER = "node-a";
  private static final String BACKUP = "node-b";
  private static final long SEQUENCE = 7;
  private static final Duration TIME_WITHOUT_BEATS = Duration.ofSeconds(5);

  /** The kinds of owner failure that the warm-up simulates. */
  private enum Failure {
    SERVICE_FAILS,
    SHUTS_DOWN,
    BEATS_STOP,
    LINK_IS_LOST
  }

  private final PrimingCloud cloud;
  private final Ports ports;
  private final ClusterRecord initialRecord;
  private final LambdaResponder responder;

  private FailoverPriming(PrimingCloud cloud, Ports ports, ClusterRecord initialRecord) {
    this.cloud = cloud;
    this.ports = ports;
    this.initialRecord = initialRecord;
    var metrics = EmbeddedMetrics.fromEnvironment(System.getenv(), _ -> {}, ports.time());
    this.responder = new LambdaResponder(new Dispatcher(ports, _ -> List.of(), metrics));
  }

  /**
   * Simulates several failovers for each kind of failure, to warm up the JVM.
   *
   * @param initialRecord the record of a cluster whose group {@code web} is settled on node-a
   * @return the number of simulated failovers
   * @throws IllegalStateException if a failover does not move the group to node-b, or sends no
   *     alert
   */
  static int simulateFailovers(ClusterRecord initialRecord, Time time) {
    var settings =
        new AwsSettings(
            Region.US_EAST_1, "0".repeat(12), "priming", AwsSettings.Endpoints.DEFAULTS);
    var credentials = StaticCredentialsProvider.create(AwsBasicCredentials.create("no", "key"));
    PrimingCloud cloud = new PrimingCloud();
    AwsClients clients = new AwsClients(settings, credentials, cloud);
    try (DynamoDbClient db = clients.dynamoDb();
        SnsClient sns = clients.sns();
        Ec2Client ec2 = clients.ec2(Ec2Timeouts.DEFAULT.attemptTimeout())) {
      Ec2Calls calls = new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, time);
      var priming =
          new FailoverPriming(
              cloud, AwsWiring.createPorts(settings, db, calls, sns, time), initialRecord);
      for (int round = 0; round < ROUNDS; round++) {
        List.of(Failure.values()).forEach(priming::simulateFailover);
      }
    }
    return ROUNDS * Failure.values().length;
  }

  private void simulateFailover(Failure failure) {
    String cluster = initialRecord.spec().cluster();
    int alertsBefore = cloud.alertCount();
    cloud.clear();
    ports.store().commit(cluster, 0, initialRecord);
    storeBeat(buildLastBeatOfOwner(failure));
    deliverStreamEvent(
        storeBeat(
            buildBeatOfBackup(failure, SEQUENCE, new GroupReport("web", 1, Progress.BACKUP))));
    deliverStreamEvent(
        storeBeat(
            buildBeatOfBackup(failure, SEQUENCE + 1, new GroupReport("web", 2, Progress.ACTIVE))));
    if (!(ports.store().read(cluster) instanceof Reading.Found found
        && BACKUP.equals(found.record().group("web").owner())
        && found.record().group("web").phase() instanceof Phase.Settled
        && cloud.alertCount() > alertsBefore)) {
      throw new IllegalStateException("the failover after " + failure + " was not completed");
    }
  }

  private Beat buildLastBeatOfOwner(Failure failure) {
    Progress progress =
        switch (failure) {
          case SERVICE_FAILS -> Progress.FAILED;
          case SHUTS_DOWN -> Progress.BACKUP;
          case BEATS_STOP, LINK_IS_LOST -> Progress.ACTIVE;
        };
    var peer = new LinkReport.Peer(BACKUP, LinkReport.State.UP, null);
    return buildBeat(
        OWNER, SEQUENCE, failure, new GroupReport("web", 1, progress), List.of(), peer);
  }

  private Beat buildBeatOfBackup(Failure failure, long sequence, GroupReport group) {
    List<MissedBeat> missed =
        failure == Failure.BEATS_STOP
            ? List.of(new MissedBeat(OWNER, BOOT_ID, SEQUENCE, TIME_WITHOUT_BEATS))
            : List.of();
    var peer =
        switch (failure) {
          case SERVICE_FAILS, SHUTS_DOWN -> new LinkReport.Peer(OWNER, LinkReport.State.UP, null);
          case BEATS_STOP -> new LinkReport.Peer(OWNER, LinkReport.State.DOWN, null);
          case LINK_IS_LOST ->
              new LinkReport.Peer(OWNER, LinkReport.State.LOST, new BeatId(BOOT_ID, SEQUENCE));
        };
    return buildBeat(BACKUP, sequence, failure, group, missed, peer);
  }

  private Beat buildBeat(
      String node,
      long sequence,
      Failure failure,
      GroupReport group,
      List<MissedBeat> missed,
      LinkReport.Peer peer) {
    ResourceReport service =
        switch (group.progress()) {
          case FAILED -> ResourceReport.basic("httpd", State.FAILED, 2, "exited with 1");
          case ACTIVE -> ResourceReport.basic("httpd", State.RUNNING, 0, null);
          default -> ResourceReport.basic("httpd", State.STOPPED, 0, null);
        };
    boolean isOwner = node.equals(OWNER);
    return Beat.builder(initialRecord.spec().cluster(), node, BOOT_ID)
        .sequence(sequence)
        .uptime(Duration.ofSeconds(sequence))
        .sent(
            ports
                .time()
                .now()
                .minus(
                    isOwner && failure == Failure.BEATS_STOP ? TIME_WITHOUT_BEATS : Duration.ZERO))
        .urgent(true)
        .leaving(isOwner && failure == Failure.SHUTS_DOWN)
        .planVersion("plan")
        .groups(List.of(group))
        .resources(List.of(service))
        .beacon(BeaconReport.EMPTY.withIncarnation(initialRecord.incarnation()))
        .missed(missed)
        .link(new LinkReport(new LinkEndpoint("192.0.2.1:7447", node), List.of(peer)))
        .build();
  }

  /**
   * Stores a heartbeat in the fake DynamoDB table, as a beacon would, and returns the stored item.
   */
  private JsonObject storeBeat(Beat beat) {
    NodeSpec node = initialRecord.spec().node(beat.node()).orElseThrow();
    JsonObject item = new JsonObject();
    Map.of(
            "node", ports.channel().key(initialRecord.spec(), node),
            "kind", "beat",
            "by", "node",
            "urgent", "1",
            "beat", Json.write(beat))
        .forEach((name, value) -> {
          JsonObject text = new JsonObject();
          text.addProperty("S", value);
          item.add(name, text);
        });
    cloud.put(item);
    return item;
  }

  private void deliverStreamEvent(JsonObject beatItem) {
    String event =
        "{\"Records\": [{\"dynamodb\": {\"SequenceNumber\": \"1\", \"NewImage\": %s}}]}"
            .formatted(beatItem);
    try {
      responder.handleEvent(LambdaEvent.parse(event), new EventLog(_ -> {}, "priming"));
    } catch (MalformedMessageException e) {
      throw new IllegalStateException("the priming's own event is malformed: " + event, e);
    }
  }
}
