package dev.handoff.commands;

import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.FakeNode;
import dev.handoff.commands.installation.MalformedDeploymentException;
import dev.handoff.commands.installation.OciDeployment;
import dev.handoff.commands.installation.OciInstallation;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.memory.MemoryFence;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.objectstorage.NodeObjects;
import dev.handoff.testing.oci.Functions;
import dev.handoff.testing.oci.LocalObjectStorage;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.LocalStreaming;
import dev.handoff.testing.oci.OciRequest;
import dev.handoff.testing.oci.Topics;
import dev.handoff.testing.oci.Vcn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link CountedCloud} in the emulator of Oracle Cloud, which has a second port for the command.
 */
final class CountedOracle implements CountedCloud {

  private static final String NAME = "handoff";

  private final Vcn vcn = new Vcn();
  private final String subnet = vcn.subnet("10.0.0.", "2001:db8:");
  private final LocalStreaming streaming;
  private final LocalObjectStorage storage;
  private final LocalOci forController;
  private final LocalOci forCommand;
  private final OciInstallation adapters;
  private final Ports ports;
  private final Map<String, String> environment = new HashMap<>();
  private int lastHost = 10;

  CountedOracle(Path home, Time time) throws IOException, MalformedDeploymentException {
    streaming = new LocalStreaming(time::now);
    storage = new LocalObjectStorage(time::now).bucket(NAME);
    Topics topics = new Topics();
    String topic = topics.topic();
    topics.subscription(topic, "ACTIVE");
    Functions functions = new Functions();
    forController = LocalOci.start(vcn, streaming, storage);
    forCommand = LocalOci.start(vcn, streaming, storage, topics, functions);
    String endpoint = forCommand.endpoint().toString();
    String function =
        functions.function(
            functions.application(NAME, endpoint),
            NAME,
            event ->
                respond(new String(event, StandardCharsets.UTF_8))
                    .getBytes(StandardCharsets.UTF_8));
    String deployment =
        """
        {"cloud": "oci", "region": "%s", "compartment": "%s", "namespace": "%s", "bucket": "%s",
         "function": "%s", "functionEndpoint": "%s", "topic": "%s"}
        """
            .formatted(
                LocalOci.REGION,
                LocalOci.COMPARTMENT,
                LocalOci.NAMESPACE,
                NAME,
                function,
                endpoint,
                topic);
    adapters =
        new OciInstallation(
            (OciDeployment) Deployment.parse(deployment),
            forController.user("controller").credentials(),
            Map.of("HANDOFF_OCI_ENDPOINT", forController.endpoint().toString()),
            time);
    environment.put("OCI_CLI_CONFIG_FILE", forCommand.user("ann").writeProfile(home).toString());
    environment.put("HANDOFF_OCI_ENDPOINT", endpoint);
    environment.put(
        "HANDOFF_DEPLOYMENT",
        Files.writeString(home.resolve("deployment.json"), deployment).toString());
    ports =
        Ports.withoutPools(
            adapters.store(),
            adapters.channel(),
            adapters.addresses(),
            adapters.journal(),
            new MemoryNotifier(),
            new MemoryFence(),
            time);
  }

  @Override
  public Map<String, String> environment() {
    return environment;
  }

  @Override
  public Ports ports() {
    return ports;
  }

  @Override
  public Pair createPair(String cluster) {
    String address = "10.0.0." + ++lastHost;
    vcn.reservedIp(subnet, address);
    return new Pair(
        createNode(), createNode(), "{type: private-ip, prefix: 24, address: " + address + "}");
  }

  private String createNode() {
    lastHost++;
    return "{instance: ocid1.instance.oc1..n%d, interface: %s}"
        .formatted(lastHost, vcn.vnic(subnet, "10.0.0." + lastHost));
  }

  @Override
  public FakeNode connectNode(ClusterSpec spec, String name) {
    String stream = streaming.create(NAME + "." + spec.cluster() + "." + name);
    String orders = new NodeObjects.ObjectKey(spec.cluster(), name, NodeObjects.Kind.ORDERS).name();
    var store =
        new FakeNode.Store() {
          @Override
          public void putBeat(String json) {
            streaming.publish(stream, name, json);
          }

          @Override
          public Optional<String> findOrders() {
            return storage.text(NAME, orders);
          }
        };
    return new FakeNode(store, spec, name);
  }

  @Override
  public List<String> takeCalls() {
    List<OciRequest> calls = forCommand.faults().calls(_ -> true);
    forCommand.faults().heal();
    return calls.stream()
        .map(call ->
            call.method()
                + " "
                + String.join("/", call.path()).replaceAll("(ocid1\\.|\\d{13})[^/]*", "*"))
        .toList();
  }

  @Override
  public void close() {
    adapters.close();
    forCommand.close();
    forController.close();
  }
}
