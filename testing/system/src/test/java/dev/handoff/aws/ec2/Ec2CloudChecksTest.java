package dev.handoff.aws.ec2;

import static dev.handoff.controller.CloudChecksContract.Change.undoneBy;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.FakeEventSource;
import dev.handoff.aws.preflight.AwsInspection;
import dev.handoff.controller.CloudChecksContract;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EventLog;
import dev.handoff.dispatch.Metrics;
import dev.handoff.dispatch.ScheduledChecks;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.requests.AwsRecordingFront;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Tag;

/** Runs on moto. The event source mapping is a fake, and so is the denial of reads. */
@SuppressWarnings("NullAway.Init") // set before each test, or it is skipped
@Requires(Tool.MOTO)
final class Ec2CloudChecksTest extends CloudChecksContract {

  private static final String INSTALLATION = "none";

  private final AtomicInteger callsOfChecks = new AtomicInteger();
  private Ec2Fixture fixture;
  private Ec2Client ec2;
  private Ec2Calls calls;
  private FakeEventSource eventSource;
  private AwsRecordingFront front;
  private Ec2Client ec2ForChecks;
  private String gateway;
  private String remoteInterface;
  private volatile boolean areChecksDenied;

  @BeforeEach
  void createNetwork() {
    fixture = Ec2Fixture.withInstances(AwsServer.require());
    ec2 = Ec2Fixture.clientOfFunction(AwsServer.require(), Ec2Timeouts.DEFAULT);
    calls = new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime());
    eventSource = new FakeEventSource(INSTALLATION);
    areChecksDenied = false;
    front = AwsRecordingFront.before(AwsServer.require(), this::denyOrPassOn);
    ec2ForChecks =
        new AwsClients(Ec2Fixture.settings(front.endpoint()), DynamoDbLocalServer.CREDENTIALS)
            .ec2(Duration.ofMinutes(1));
    gateway = fixture.natGateway();
    fixture.tables.forEach(fixture::tag);
    fixture.tag(fixture.allocation);
    for (NodeSpec node : fixture.spec.nodes()) {
      fixture.tag(instanceOf(node.name()));
      fixture.tag(interfaceOf(node.name()));
    }
    assignSecondaryIp();
  }

  @AfterEach
  void stop() {
    if (ec2 != null) {
      ec2.close();
      ec2ForChecks.close();
      front.close();
      eventSource.close();
      fixture.close();
    }
  }

  /** The estimate in docs/reference/cost-and-limits.md rests on these numbers. */
  @Test
  void anInspectionMakesFewCalls() {
    var route = Samples.route("default", "0.0.0.0/0", fixture.tables);
    List<NodeSpec> nodes = fixture.spec.nodes();

    assertEquals(4, countCalls(Samples.spec("web", nodes, List.of(fixture.eip()))));
    assertEquals(
        11,
        countCalls(
            Samples.spec("web", nodes, List.of(fixture.eip(), fixture.privateIp(), route))
                .withFence(Fencing.STOP)));
  }

  private int countCalls(ClusterSpec spec) {
    callsOfChecks.set(0);
    assertEquals(List.of(), inspection().inspect(spec));
    return callsOfChecks.get();
  }

  private AwsInspection inspection() {
    var lambda =
        new AwsClients(
            Ec2Fixture.settings(eventSource.endpoint()), DynamoDbLocalServer.CREDENTIALS);
    return new AwsInspection(
        new Ec2Calls(ec2ForChecks, Ec2Timeouts.DEFAULT, new SystemTime()),
        lambda::lambda,
        INSTALLATION);
  }

  private void denyOrPassOn(AwsRecordingFront moto, HttpExchange exchange, byte[] body)
      throws IOException, InterruptedException {
    callsOfChecks.incrementAndGet();
    if (areChecksDenied && new String(body, UTF_8).contains("Action=DescribeInstanceAttribute")) {
      String error =
          "<Response><Errors><Error><Code>UnauthorizedOperation</Code></Error></Errors></Response>";
      AwsRecordingFront.answer(exchange, 403, error.getBytes(UTF_8));
    } else {
      AwsRecordingFront.answer(exchange, moto.passOn(exchange, body));
    }
  }

  @Override
  protected Addresses cloud() {
    return Ec2Addresses.of(calls, INSTALLATION);
  }

  @Override
  protected ClusterSpec spec() {
    return specWithFallback(gateway);
  }

  private ClusterSpec specWithFallback(String fallback) {
    var eip =
        new Address.ElasticIp(
            "eip",
            fixture.allocation,
            null,
            Map.of(
                "n1",
                describeInterface(interfaceOf("n1")).privateIpAddress(),
                "n2",
                secondaryIp()));
    var route = new Address.Route("route", "192.168.1.1/32", fixture.tables, false, fallback);
    return Samples.spec("web", fixture.spec.nodes(), List.of(eip, route, fixture.privateIp()))
        .withFence(Fencing.STOP);
  }

  @Override
  protected Runnable scheduledRun(Ports ports) {
    var checks =
        new ScheduledChecks(
            ports.store(), new DryRuns(calls, INSTALLATION)::checkFailover, inspection());
    var function = new Dispatcher(ports, _ -> List.of(), checks, Metrics.NONE);
    return () -> function.runScheduled(new EventLog(_ -> {}, "schedule"));
  }

  @Override
  protected void denyChecks(boolean isDenied) {
    areChecksDenied = isDenied;
  }

  @Override
  protected List<Change> changes() {
    return List.of(
        Change.of("stop protection", "n1", "--no-disable-api-stop", this::protectOwner),
        Change.of("a detached interface", "n2", "attach it to", this::detachInterface)
            .withSpec(this::specWithSecondInterface),
        Change.of("no room for a private IP", "n2", "a larger instance type", this::shrinkBackup),
        Change.of("no route to the internet", "n2", "internet gateway", this::cutOffBackup)
            .withSpec(this::specWithRemoteBackup),
        Change.of("a deleted fallback", null, "'fallback'", this::deleteGateway),
        Change.of(
            "the lost private-ip of an Elastic IP",
            "n2",
            "assign-private-ip-addresses",
            this::unassignSecondaryIp),
        Change.of("a disabled event source", null, "--enabled --uuid", this::disableEventSource),
        Change.of("a lost tag that no dry run shows", "n2", "create-tags", this::untagInstance),
        Change.of("the source check", "n2", "--no-source-dest-check", this::turnSourceCheckOn)
            .withWarning(WarningKind.SOURCE_CHECK_ON));
  }

  private UnaryOperator<ClusterSpec> protectOwner() {
    setStopProtection(true);
    return undoneBy(() -> setStopProtection(false));
  }

  private void setStopProtection(boolean isOn) {
    fixture.ec2.modifyInstanceAttribute(
        r -> r.instanceId(instanceOf("n1")).disableApiStop(on -> on.value(isOn)));
  }

  /** Returns a cluster whose backup uses a second interface, because only that can be detached. */
  private ClusterSpec specWithSecondInterface() {
    fixture.tag(fixture.foreign);
    attachSecondInterface();
    NodeSpec backup = NodeSpec.declared("n2", instanceOf("n2"), fixture.foreign, Map.of());
    return Samples.spec(
        "web", List.of(Samples.node(fixture.spec, "n1"), backup), List.of(fixture.eip()));
  }

  private void attachSecondInterface() {
    fixture.ec2.attachNetworkInterface(
        r -> r.networkInterfaceId(fixture.foreign).instanceId(instanceOf("n2")).deviceIndex(1));
  }

  private UnaryOperator<ClusterSpec> detachInterface() {
    String attachment = describeInterface(fixture.foreign).attachment().attachmentId();
    fixture.ec2.detachNetworkInterface(r -> r.attachmentId(attachment));
    return undoneBy(this::attachSecondInterface);
  }

  private UnaryOperator<ClusterSpec> shrinkBackup() {
    setBackupType("t3.micro");
    return undoneBy(() -> setBackupType("t3.small"));
  }

  private void setBackupType(String name) {
    fixture.ec2.modifyInstanceAttribute(
        r -> r.instanceId(instanceOf("n2")).instanceType(type -> type.value(name)));
  }

  /** Returns a cluster with only an Elastic IP, whose backup has a route table of its own. */
  private ClusterSpec specWithRemoteBackup() {
    try (Ec2Fixture remote = Ec2Fixture.withInstances(AwsServer.require())) {
      NodeSpec backup = Samples.node(remote.spec, "n2");
      remoteInterface = Objects.requireNonNull(backup.networkInterface());
      fixture.tag(remoteInterface);
      return Samples.spec(
          "web", List.of(Samples.node(fixture.spec, "n1"), backup), List.of(fixture.eip()));
    }
  }

  private UnaryOperator<ClusterSpec> cutOffBackup() {
    var inVpc = Ec2Calls.buildFilter("vpc-id", List.of(describeInterface(remoteInterface).vpcId()));
    RouteTable main =
        fixture.ec2.describeRouteTables(r -> r.filters(inVpc)).routeTables().stream()
            .filter(table -> !table.associations().isEmpty())
            .findFirst()
            .orElseThrow();
    Route out = main.routes().getLast();
    fixture.ec2.deleteRoute(
        r -> r.routeTableId(main.routeTableId()).destinationCidrBlock(out.destinationCidrBlock()));
    return undoneBy(() ->
        fixture.ec2.createRoute(r ->
            r.routeTableId(main.routeTableId())
                .destinationCidrBlock(out.destinationCidrBlock())
                .gatewayId(out.gatewayId())));
  }

  private UnaryOperator<ClusterSpec> deleteGateway() {
    fixture.ec2.deleteNatGateway(r -> r.natGatewayId(gateway));
    return _ -> specWithFallback(fixture.natGateway());
  }

  private UnaryOperator<ClusterSpec> unassignSecondaryIp() {
    fixture.ec2.unassignPrivateIpAddresses(
        r -> r.networkInterfaceId(interfaceOf("n2")).privateIpAddresses(secondaryIp()));
    return undoneBy(this::assignSecondaryIp);
  }

  private UnaryOperator<ClusterSpec> disableEventSource() {
    eventSource.setEnabled(false);
    return undoneBy(() -> eventSource.setEnabled(true));
  }

  private UnaryOperator<ClusterSpec> untagInstance() {
    fixture.ec2.deleteTags(
        r -> r.resources(instanceOf("n2")).tags(Tag.builder().key("handoff").build()));
    return undoneBy(() -> fixture.tag(instanceOf("n2")));
  }

  private UnaryOperator<ClusterSpec> turnSourceCheckOn() {
    fixture.setSourceCheck(interfaceOf("n2"), true);
    return undoneBy(() -> fixture.setSourceCheck(interfaceOf("n2"), false));
  }

  private void assignSecondaryIp() {
    fixture.ec2.assignPrivateIpAddresses(
        r -> r.networkInterfaceId(interfaceOf("n2")).privateIpAddresses(secondaryIp()));
  }

  /** Only the backup has one, because moto ignores the private IP when it moves an Elastic IP. */
  private String secondaryIp() {
    return fixture.privateIp().address().replaceFirst("200$", "102");
  }

  private NetworkInterface describeInterface(String id) {
    return fixture
        .ec2
        .describeNetworkInterfaces(r -> r.networkInterfaceIds(id))
        .networkInterfaces()
        .getFirst();
  }

  private String instanceOf(String node) {
    return Objects.requireNonNull(Samples.node(fixture.spec, node).instance());
  }

  private String interfaceOf(String node) {
    return Objects.requireNonNull(Samples.node(fixture.spec, node).networkInterface());
  }
}
