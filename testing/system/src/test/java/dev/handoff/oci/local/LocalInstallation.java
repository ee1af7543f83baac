package dev.handoff.oci.local;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.OperatorCommand;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.client.OciSettings;
import dev.handoff.testing.oci.Functions;
import dev.handoff.testing.oci.LocalObjectStorage;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.LocalStreaming;
import dev.handoff.testing.oci.Metrics;
import dev.handoff.testing.oci.OciRequest;
import dev.handoff.testing.oci.Principal;
import dev.handoff.testing.oci.Topics;
import dev.handoff.testing.oci.Vcn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A complete OCI installation: beacon processes and the function's image, called over Fn's
 * protocol. {@link LocalOci} simulates Oracle's side and enforces the node policies.
 */
public final class LocalInstallation implements AutoCloseable {

  public static final String NAME = "handoff";

  /** The secondary private IP that goes from node to node. */
  public static final String ADDRESS = "10.0.0.200";

  /** Generous, because a container can take a minute to start on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  public final Vcn vcn = new Vcn();
  public final Topics topics = new Topics();
  public final String topic = topics.topic();
  public final LocalOci oci;
  public final LocalObjectStorage storage;

  /** OCID of the function that beacons invoke. */
  public final String function;

  /** OCID of the function that operators invoke. */
  public final String operators;

  private final LocalFunctions functions;
  private final InstantSource clock = InstantSource.system();
  private final LocalStreaming streaming = new LocalStreaming(clock);
  private final String subnet = vcn.subnet("10.0.0.", "2001:db8:");
  private final String address = vcn.reservedIp(subnet, ADDRESS);
  private final Map<String, Node> nodes = new HashMap<>();
  private final String cluster;
  private final Path directory;

  /** A node and its cloud resources. */
  private static final class Node {
    private final Principal principal;
    private final String stream;
    private final String vnic;
    private @Nullable NodeProcess process;

    Node(Principal principal, String stream, String vnic) {
      this.principal = principal;
      this.stream = stream;
      this.vnic = vnic;
    }
  }

  /**
   * Installs everything, and starts nothing.
   *
   * @param cluster the only one
   * @param names of its nodes
   * @param image folder with the function's jars
   * @param directory for what processes write
   */
  public LocalInstallation(String cluster, List<String> names, Path image, Path directory)
      throws IOException {
    this.cluster = cluster;
    this.directory = directory;
    Functions service = new Functions();
    storage = new LocalObjectStorage(clock).bucket(NAME);
    topics.subscription(topic, "ACTIVE");
    oci = LocalOci.start(vcn, topics, new Metrics(), service, streaming, storage);
    Principal controller = oci.user("function");
    oci.record(controller, "controller", Map.of(NAME, "${bucket}"));
    functions = new LocalFunctions(service, oci.endpoint(), controller, image, directory);
    function = functions.controller();
    operators = functions.operators();
    for (String name : names) {
      String vnic = vcn.vnic(subnet, "10.0.0." + (11 + nodes.size()));
      String stream = streaming.create(NAME + "." + cluster + "." + name);
      nodes.put(name, new Node(oci.user(name), stream, vnic));
    }
    nodes.forEach(this::record);
    oci.policy(this::isAllowed);
  }

  private void record(String name, Node node) {
    Map<String, String> known = new HashMap<>();
    nodes.values().forEach(each -> known.put(each.stream, "${peer}"));
    known.put(node.stream, "${stream}");
    known.put(function, "${function}");
    known.put(NAME, "${bucket}");
    known.put("nodes/" + cluster + "/" + name, "${prefix}");
    oci.record(node.principal, "node", known);
  }

  /** Creates a CLI user. */
  public Principal operator(String name) {
    Principal person = oci.user(name);
    oci.record(person, "operator", Map.of(operators, "${operators}", NAME, "${bucket}"));
    return person;
  }

  /**
   * Returns the event function's configuration, with an API key instead of the platform's token.
   */
  public Map<String, String> configuration() {
    return functions.configuration();
  }

  /** Writes a principal's private key to a file. */
  public Path key(Principal principal, String file) throws IOException {
    return Files.writeString(directory.resolve(file), principal.privateKey());
  }

  /** Restricts nodes as infra/policies/oci does. Other callers are unrestricted. */
  private boolean isAllowed(OciRequest request) {
    for (Map.Entry<String, Node> node : nodes.entrySet()) {
      if (request.caller().equals(node.getValue().principal.ocid())) {
        String own = "/o/nodes%2F" + cluster + "%2F" + node.getKey() + "%2F";
        return request.isExactly("POST", "20180418", "streams", node.getValue().stream, "messages")
            || request.isExactly("POST", "20180418", "streams", "*", "cursors")
            || request.isExactly("GET", "20180418", "streams", "*", "messages")
            || request.isExactly("POST", "20181201", "functions", function, "actions", "invoke")
            || (request.method().equals("GET") && request.target().toString().contains(own));
      }
    }
    return true;
  }

  /** A spec of the cluster: the address, and a service that runs everywhere. */
  public String spec(int stickiness) {
    StringBuilder machines = new StringBuilder();
    nodes.keySet().stream()
        .sorted()
        .forEach(name ->
            machines.append(
                "  %s: {instance: ocid1.instance.oc1.local.%s, interface: %s}\n"
                    .formatted(name, name, vnic(name))));
    return """
    cluster: %s
    heartbeat: {interval: 1s, timeout: 5s}
    limits: {max-moves: 5, window: 1h, failback-delay: 0s}
    nodes:
    %sgroups:
      vip:
        resource-stickiness: %d
        migration-threshold: 1
        resources:
          Cluster_VIP: {type: private-ip, address: %s, prefix: none}
          http:
            type: process
            command: [/bin/sleep, "600"]
            runs: everywhere
            stop-timeout: 3s
    constraints:
      - {type: location, group: vip, node: node1, score: 50}
    alerts: {topic: %s}
    """
        .formatted(cluster, machines, stickiness, ADDRESS, topic);
  }

  /**
   * Applies the spec of {@link #spec}, as the command line does.
   *
   * @return what the function answers
   */
  public String apply(int stickiness) {
    return apply(spec(stickiness));
  }

  /** Applies the text of a spec, and returns what the function answers. */
  public String apply(String spec) {
    if (!(SpecReader.read("cluster.yaml", spec) instanceof SpecResult.Valid valid)) {
      throw new IllegalStateException("the spec of the local installation is not valid");
    }
    return functions.operate(cluster, OperatorCommand.Apply.ofSpec(valid.spec()));
  }

  /** Creates another private IP in the nodes' subnet, and returns its OCID. */
  public String reserve(String privateIp) {
    return vcn.reservedIp(subnet, privateIp);
  }

  /** Makes a beacon's periodic call of the function. */
  public void tick() {
    functions.tick(cluster);
  }

  /** Returns the equivalent of Terraform's {@code deployment} output. */
  public String deployment() {
    return """
    {"cloud": "oci", "region": "%s", "compartment": "%s", "namespace": "%s", "bucket": "%s",
     "function": "%s", "functionEndpoint": "%s", "controller": "%s", "controllerEndpoint": "%s",
     "streamPool": "%s", "topic": "%s"}
    """
        .formatted(
            LocalOci.REGION,
            LocalOci.COMPARTMENT,
            LocalOci.NAMESPACE,
            NAME,
            operators,
            oci.endpoint(),
            function,
            oci.endpoint(),
            LocalStreaming.POOL,
            topic);
  }

  private Node node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  /** Returns SDK clients with the node's credentials. */
  public OciClients clientsOf(String node) {
    oci.stopRecording(node(node).principal);
    return clients(oci, NAME, node(node).principal);
  }

  public String vnic(String node) {
    return node(node).vnic;
  }

  /** The VNIC that has the address now. */
  public String vnicOfAddress() {
    return vcn.vnicOf(address);
  }

  /** Boots a machine for the first time. */
  public void powerOn(String name) throws IOException {
    Node node = node(name);
    Map<String, String> transport = new HashMap<>();
    transport.put("type", "oci");
    transport.put("region", LocalOci.REGION);
    transport.put("stream", node.stream);
    transport.put("messages", oci.endpoint().toString());
    transport.put("namespace", LocalOci.NAMESPACE);
    transport.put("bucket", NAME);
    transport.put("objects", oci.endpoint().toString());
    transport.put("function", function);
    transport.put("invoke", oci.endpoint().toString());
    transport.put("evaluation-interval", "5s");
    transport.put("credentials", "api-key");
    transport.put("tenancy", Principal.TENANCY);
    transport.put("user", node.principal.ocid());
    transport.put("fingerprint", node.principal.fingerprint());
    transport.put("key-file", key(node.principal, name + ".pem").toString());
    node.process = new NodeProcess(cluster, name, transport, directory.resolve(name));
  }

  /** The process of a machine that was booted. */
  public NodeProcess process(String name) {
    return Objects.requireNonNull(node(name).process, name + " is off");
  }

  /** Waits until the address is at a node. */
  public void awaitAt(String name, String why) {
    await("the address at " + name + ", because " + why, () -> vnicOfAddress().equals(vnic(name)));
  }

  /** Waits until the record says that the handover to a node is over. */
  public void awaitSettled(String name) {
    await(
        "the record of " + name + " as the settled owner",
        () ->
            storage
                .text(NAME, "clusters/" + cluster + "/record")
                .filter(text -> text.contains("\"owner\":\"" + name + "\""))
                .filter(text -> text.contains("\"settled\""))
                .isPresent());
  }

  /** Waits for this many more beats from a node. */
  public void awaitBeats(String name, int more) {
    int before = beats(name);
    await(more + " heartbeats of " + name, () -> beats(name) >= before + more);
  }

  private int beats(String name) {
    return oci.faults()
        .calls(request ->
            request.isExactly("POST", "20180418", "streams", node(name).stream, "messages"))
        .size();
  }

  /**
   * Waits for a condition.
   *
   * @throws AssertionError with all logs, on timeout
   */
  public void await(String what, BooleanSupplier there) {
    try {
      Awaitility.await(what).atMost(TIMEOUT).until(there::getAsBoolean);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "\n" + logs(), e);
    }
  }

  /** Returns the function and beacon logs. */
  public String logs() {
    try {
      List<String> logs = new ArrayList<>(List.of(functions.output()));
      for (Map.Entry<String, Node> node : nodes.entrySet()) {
        NodeProcess process = node.getValue().process;
        if (process != null) {
          logs.add(node.getKey() + ":\n" + process.output());
        }
      }
      return String.join("\n", logs);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    for (Node node : nodes.values()) {
      NodeProcess process = node.process;
      if (process != null) {
        process.close();
      }
    }
    functions.close();
    oci.close();
  }

  /** Returns the product's clients of a principal. */
  public static OciClients clients(LocalOci oci, String installation, Principal principal) {
    OciSettings settings =
        new OciSettings(
            installation,
            LocalOci.COMPARTMENT,
            LocalOci.REGION,
            LocalOci.NAMESPACE,
            oci.endpoint(),
            oci.endpoint());
    return new OciClients(settings, principal.credentials());
  }
}
