package dev.handoff.commands.doctor;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.doctor.Check.Outcome;
import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.OciDeployment;
import dev.handoff.commands.installation.OciInstallation;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.operation.Operations;
import dev.handoff.dispatch.DoctorReport;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testing.Slow;
import dev.handoff.testing.oci.Fault;
import dev.handoff.testing.oci.Functions;
import dev.handoff.testing.oci.LocalObjectStorage;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.LocalStreaming;
import dev.handoff.testing.oci.Principal;
import dev.handoff.testing.oci.Topics;
import dev.handoff.testing.oci.Vcn;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how doctor reports each problem on Oracle Cloud. */
@SuppressWarnings("NullAway.Init") // set before each test
@Slow
final class OciDoctorTest {

  private static final String NAME = "handoff";
  private static final String ADDRESS = "10.0.0.200";

  private final Vcn vcn = new Vcn();
  private final Topics topics = new Topics();
  private final String own = topics.topic();
  private final Functions functions = new Functions();
  private final LocalStreaming streaming = new LocalStreaming(InstantSource.system());
  private final LocalOci oci =
      LocalOci.start(
          vcn,
          topics,
          functions,
          streaming,
          new LocalObjectStorage(InstantSource.system()).bucket(NAME));
  private final Principal ann = oci.user("ann");
  private final String subnet = vcn.subnet("10.0.0.", "2001:db8:");
  private final String n1 = vcn.vnic(subnet, "10.0.0.11");
  private final String n2 = vcn.vnic(subnet, "10.0.0.12");
  private final List<Check> checks = new ArrayList<>();
  private String answer = permitted(Decision.PERMITTED);
  private String function;

  @BeforeEach
  void install() {
    vcn.reservedIp(subnet, ADDRESS);
    streaming.create(NAME + ".web.n1");
    streaming.create(NAME + ".web.n2");
    function =
        functions.function(
            functions.application(NAME, oci.endpoint().toString()),
            NAME,
            _ -> answer.getBytes(StandardCharsets.UTF_8));
    oci.record(ann, "operator", Map.of(function, "${operators}", NAME, "${bucket}"));
  }

  @AfterEach
  void stop() {
    oci.close();
  }

  private static String permitted(Decision result) {
    Permission permission = new Permission("UpdatePrivateIp", ADDRESS + " and n1", result, "why");
    return Json.write(new DoctorReport("", Map.of("web", List.of(permission)), Map.of()));
  }

  @Test
  void aSubscriptionThatNobodyConfirmedFails() throws Exception {
    topics.subscription(own, "PENDING");

    examine(spec("alerts: {topic: " + own + "}"), own);

    prints(Outcome.FAIL, "topic", "nobody has confirmed");
  }

  @Test
  void aNodeWithoutAPublicIpInAPublicSubnetFails() throws Exception {
    vcn.makePublic(subnet);
    vcn.ephemeralPublicIp("198.51.100.1", vcn.primaryIp(n1));

    examine(spec(""), own);

    prints(
        Outcome.FAIL, "network", "node n2 reaches Oracle's services only by an internet gateway");
    assertFalse(reported(Outcome.FAIL, "network").contains("node n1"));
  }

  @Test
  void reportsPassingChecks() throws Exception {
    topics.subscription(own, "ACTIVE");

    examine(spec("alerts: {topic: " + own + "}"), own);

    prints(Outcome.OK, "clocks", "agrees with Oracle Cloud's");
    prints(Outcome.OK, "network", "every node has a route");
    prints(Outcome.OK, "credentials", "you are " + ann.ocid());
    prints(Outcome.OK, "permissions", "Oracle Cloud permits the function all 1 calls");
    prints(Outcome.OK, "network", "web: its addresses can be moved to every node");
    prints(Outcome.OK, "topic", "web: its alerts go to " + own);
  }

  @Test
  void nodesThatHaveSentNothingFail() throws Exception {
    examine(spec(""), own);

    prints(Outcome.FAIL, "heartbeats", "web: n1 ");
    prints(Outcome.FAIL, "heartbeats", "web: n2 ");
  }

  @Test
  void anAddressThatCannotReachANodeFailsWithTheReason() throws Exception {
    vcn.check(n2, true);
    String route =
        "type: route, destination: 10.9.0.0/16, tables: [%s]".formatted(vcn.routeTable());

    examine(spec("").replace("type: private-ip, address: " + ADDRESS, route), own);

    prints(Outcome.FAIL, "network", "web: " + n2 + " of n2 drops routed traffic");
    prints(Outcome.FAIL, "network", "--skip-source-dest-check true");
  }

  @Test
  void anAddressThatIsNotThereYetIsAWarning() throws Exception {
    examine(spec("").replace(ADDRESS, "10.0.0.201"), own);

    prints(Outcome.WARN, "network", "web: 10.0.0.201 does not exist yet");
    prints(Outcome.WARN, "network", "check that the address is correct");
  }

  @Test
  void missingTopicWarnsAndSuggestsInstallationTopic() throws Exception {
    examine(spec(""), own);

    prints(Outcome.WARN, "topic", "web: failovers send no alerts");
    prints(Outcome.WARN, "topic", "alerts: {topic: " + own + "} in its spec");
  }

  @Test
  void suggestsNoTopicIfInstallationHasNone() throws Exception {
    examine(spec(""), "");

    prints(Outcome.WARN, "topic", "alerts: {topic: OCID} in its spec");
  }

  @Test
  void differentTopicWarns() throws Exception {
    examine(spec("alerts: {topic: ocid1.onstopic.oc1..other}"), own);

    prints(Outcome.WARN, "topic", "web: its alerts go to ocid1.onstopic.oc1..other");
    prints(Outcome.WARN, "topic", "may the function publish there? Else alerts: {topic: " + own);
  }

  @Test
  void aTopicWhereTheInstallationHasNoneIsAWarning() throws Exception {
    examine(spec("alerts: {topic: ocid1.onstopic.oc1..other}"), "");

    prints(Outcome.WARN, "topic", "which is not the installation's");
    prints(Outcome.WARN, "topic", "may the function publish there?");
    assertFalse(reported(Outcome.WARN, "topic").contains("Else"), "there is no other to name");
  }

  @Test
  void deploymentWithNodeFunctionFailsWithFix() throws Exception {
    answer = Json.write(new Reply.Refused("this function accepts only heartbeats"), Reply.class);

    examine(spec(""), own);

    prints(Outcome.FAIL, "permissions", "this function accepts only heartbeats");
    prints(Outcome.FAIL, "permissions", "regenerate the deployment file");
  }

  @Test
  void deniedPermissionFailsWithFix() throws Exception {
    answer = permitted(Decision.REFUSED);

    examine(spec(""), own);

    prints(
        Outcome.FAIL, "permissions", "web: UpdatePrivateIp on " + ADDRESS + " and n1 is refused");
    prints(
        Outcome.FAIL, "permissions", "compare the function's policy with infra/policies/oci: why");
  }

  @Test
  void untestedPermissionWarns() throws Exception {
    answer = permitted(Decision.UNCLEAR);

    examine(spec(""), own);

    prints(Outcome.WARN, "permissions", "could not be tried: why");
  }

  @Test
  void reportsDeniedInvoke() throws Exception {
    oci.policy(call -> !call.target().toString().contains("/invoke"));

    examine(spec(""), own);

    prints(Outcome.WARN, "permissions", "the function's permissions were not checked");
  }

  @Test
  void functionErrorPointsToLog() throws Exception {
    oci.faults()
        .always(
            call -> call.target().toString().contains("/invoke"),
            new Fault.Answer(502, "FunctionInvokeExecutionFailed"));

    examine(spec(""), own);

    prints(Outcome.FAIL, "permissions", "the function failed");
    prints(Outcome.FAIL, "permissions", "read its log of application " + NAME);
  }

  @Test
  void deniedBucketReadNamesRequiredPolicy() throws Exception {
    oci.policy(call -> !call.target().toString().startsWith("/n/"));

    doctor(own);

    prints(Outcome.FAIL, "clusters", "viewer, as in infra/policies/oci");
    assertTrue(checks.stream().noneMatch(check -> check.area().equals("network")));
  }

  private void examine(String yaml, String topic) throws Exception {
    ClusterSpec spec =
        assertInstanceOf(SpecResult.Valid.class, SpecReader.read("cluster.yaml", yaml)).spec();
    try (OciInstallation installation = installation(topic, oci.user("controller"))) {
      installation
          .store()
          .commit(spec.cluster(), 0, Operations.create(spec, 1, Instant.now(), null));
    }
    doctor(topic);
  }

  private void doctor(String topic) throws Exception {
    try (OciInstallation installation = installation(topic, ann)) {
      new OciDoctor(installation, null, null).run(checks::add, _ -> {});
    }
  }

  private OciInstallation installation(String topic, Principal caller) throws Exception {
    String deployment =
        """
        {"cloud": "oci", "region": "%s", "compartment": "%s", "namespace": "%s", "bucket": "%s",
         "function": "%s", "functionEndpoint": "%s"%s}\
        """
            .formatted(
                LocalOci.REGION,
                LocalOci.COMPARTMENT,
                LocalOci.NAMESPACE,
                NAME,
                function,
                oci.endpoint(),
                topic.isEmpty() ? "" : ", \"topic\": \"" + topic + "\"");
    return new OciInstallation(
        (OciDeployment) Deployment.parse(deployment),
        caller.credentials(),
        Map.of("HANDOFF_OCI_ENDPOINT", oci.endpoint().toString()),
        new SystemTime());
  }

  private String spec(String alerts) {
    return """
    cluster: web
    heartbeat: {interval: 500ms, timeout: 5s}
    nodes:
      n1: {instance: ocid1.instance.oc1..n1, interface: %s}
      n2: {instance: ocid1.instance.oc1..n2, interface: %s}
    groups:
      front: {resources: {ip: {type: private-ip, address: %s}}}
    %s
    """
        .formatted(n1, n2, ADDRESS, alerts);
  }

  private String reported(Outcome outcome, String area) {
    return checks.stream()
        .filter(check -> check.outcome() == outcome && check.area().equals(area))
        .map(check -> check.found() + "\n" + check.fix())
        .collect(Collectors.joining("\n"));
  }

  private void prints(Outcome outcome, String area, String words) {
    assertTrue(reported(outcome, area).contains(words), () -> words + " is not in:\n" + checks);
  }
}
