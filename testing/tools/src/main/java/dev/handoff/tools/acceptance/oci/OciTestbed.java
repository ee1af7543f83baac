package dev.handoff.tools.acceptance.oci;

import com.oracle.bmc.core.model.Instance.LifecycleState;
import com.oracle.bmc.core.requests.GetInstanceRequest;
import com.oracle.bmc.core.requests.InstanceActionRequest;
import com.oracle.bmc.model.BmcException;
import dev.handoff.commands.doctor.OciDoctor;
import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.InstallationClient;
import dev.handoff.commands.installation.NoCredentialsException;
import dev.handoff.commands.installation.OciAccess;
import dev.handoff.commands.installation.OciDeployment;
import dev.handoff.commands.installation.OciInstallation;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.lab.net.SteadyCaller;
import dev.handoff.lab.net.UrlCall;
import dev.handoff.tools.acceptance.AcceptanceCheck;
import dev.handoff.tools.acceptance.CheckResult;
import dev.handoff.tools.acceptance.Failover.AcceptedCalls;
import dev.handoff.tools.acceptance.LocalClient;
import dev.handoff.tools.acceptance.Outputs;
import dev.handoff.tools.acceptance.Poller;
import dev.handoff.tools.acceptance.Poller.PollResult;
import dev.handoff.tools.acceptance.RemoteClient;
import dev.handoff.tools.acceptance.Testbed;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Instances of a tenancy, and the function that Oracle runs. */
public final class OciTestbed implements Testbed {

  /** The third machine, as named in the Terraform module. */
  private static final String CLIENT = "client";

  private static final Duration POWER_TIMEOUT = Duration.ofMinutes(10);

  private final OciInstallation installation;
  private final ClusterClient client;
  private final ClusterSpec spec;
  private final Messages messages;
  private final Poller poller;
  private final SteadyCaller publicClient;
  private final Map<String, Client> clients = new LinkedHashMap<>();

  /**
   * Connects to what the module {@code acceptance/oci} has created. It changes nothing yet.
   *
   * @throws InvalidInputException if the outputs are not those of that module
   * @throws ClusterClientException if there are no credentials
   */
  public static Testbed open(Outputs outputs, Map<String, String> environment)
      throws InvalidInputException, ClusterClientException {
    OciDeployment deployment = (OciDeployment) outputs.deployment(Deployment::parse);
    outputs.requireDisposable(deployment.name());
    ClusterSpec spec = outputs.spec();
    String publicIp = outputs.publicIp();
    Map<String, URI> urls = new HashMap<>();
    urls.put(CLIENT, outputs.url("messages", CLIENT));
    for (NodeSpec node : spec.nodes()) {
      urls.put(node.name(), outputs.url("messages", node.name()));
    }
    try {
      var installation =
          new OciInstallation(
              deployment, OciAccess.loadCredentials(environment), environment, new SystemTime());
      return new OciTestbed(installation, spec, publicIp, urls);
    } catch (NoCredentialsException e) {
      throw new ClusterClientException(String.valueOf(e.getMessage()), false);
    }
  }

  private OciTestbed(
      OciInstallation installation, ClusterSpec spec, String publicIp, Map<String, URI> urls) {
    this.installation = installation;
    this.spec = spec;
    this.client = new InstallationClient(installation, spec.cluster());
    this.poller = new Poller(installation.time());
    this.messages = new Messages(urls, installation.time());
    this.publicClient = SteadyCaller.start(new UrlCall(URI.create(url(publicIp))));
    spec.addresses().forEach(address -> clients.put(address.name(), client(address)));
  }

  private static String url(String address) {
    return "http://" + address + "/";
  }

  private Client client(Address address) {
    RemoteClient.Source file = () -> messages.read(CLIENT);
    return switch (address) {
      case Address.Route route ->
          new RemoteClient(file, url(route.destination().replaceFirst("/.*", "")));
      case Address.PrivateIp ip -> new RemoteClient(file, url(ip.address()));
      case Address.PublicIp _, Address.ElasticIp _ -> new LocalClient(publicClient.outageLog());
    };
  }

  @Override
  public String site() {
    OciDeployment deployment = installation.deployment();
    return "%s on Oracle Cloud, compartment %s, region %s"
        .formatted(deployment.name(), deployment.compartment(), deployment.region());
  }

  @Override
  public ClusterSpec spec() {
    return spec;
  }

  @Override
  public ClusterClient controller() {
    return client;
  }

  @Override
  public Map<String, Client> clients() {
    return clients;
  }

  @Override
  public Instant cause(AcceptanceCheck failure, String node) throws ClusterClientException {
    return switch (failure) {
      case SERVICE_KILLED -> messages.order(node, "kill");
      case STORE_CUT_OFF -> messages.order(node, "cut");
      case NODE_STOPPED -> {
        Instant now = installation.time().now();
        power(node, "STOP");
        yield now;
      }
      default -> throw new IllegalArgumentException(failure + " is not a node failure");
    };
  }

  @Override
  public void repair(AcceptanceCheck failure, String node) throws ClusterClientException {
    switch (failure) {
      case STORE_CUT_OFF -> messages.order(node, "join");
      case NODE_STOPPED -> {
        poller.until(node + " is stopped", POWER_TIMEOUT, () -> stopped(node));
        power(node, "START");
      }
      default -> {
        // The beacon restarts a killed service when it is needed.
      }
    }
  }

  private String instance(String node) {
    return Objects.requireNonNull(spec.node(node).orElseThrow().instance());
  }

  private void power(String node, String action) throws ClusterClientException {
    try {
      installation
          .compute()
          .instanceAction(
              InstanceActionRequest.builder().instanceId(instance(node)).action(action).build());
    } catch (BmcException e) {
      throw new ClusterClientException(
          action + " of " + node + " was refused: " + e.getMessage(), false);
    }
  }

  private PollResult<Boolean> stopped(String node) throws ClusterClientException {
    try {
      LifecycleState state =
          installation
              .compute()
              .getInstance(GetInstanceRequest.builder().instanceId(instance(node)).build())
              .getInstance()
              .getLifecycleState();
      return state == LifecycleState.Stopped
          ? PollResult.found(true)
          : PollResult.missing("it is " + state);
    } catch (BmcException e) {
      throw new ClusterClientException(
          "the state of " + node + " cannot be read: " + e.getMessage(), false);
    }
  }

  /** Returns no times: Oracle's Audit service is not queried. */
  @Override
  public AcceptedCalls acceptedCalls() {
    return (address, from, until) -> Optional.empty();
  }

  /** Returns empty: Notifications delivers to users, functions and webhooks, not queues. */
  @Override
  public Optional<List<ReceivedAlert>> alerts() {
    return Optional.empty();
  }

  @Override
  public void checkCloud(Consumer<CheckResult> results) {
    List<dev.handoff.commands.doctor.Check> found = new ArrayList<>();
    String version = OciTestbed.class.getPackage().getImplementationVersion();
    new OciDoctor(installation, null, version).run(found::add, _ -> {});
    // A run cannot subscribe to its topic. The report asks a person about the alerts.
    found.removeIf(check -> check.area().equals("topic"));
    results.accept(CheckResult.ofDoctor(found));
    results.accept(denials());
  }

  /**
   * Lists each node's SELinux mode and denials. A person judges them, as other software has some
   * too.
   */
  private CheckResult denials() {
    StringBuilder list = new StringBuilder("read each node's mode and denials");
    for (NodeSpec node : spec.nodes()) {
      list.append('\n').append(node.name()).append(": ");
      try {
        list.append(messages.output(node.name(), "denials"));
      } catch (ClusterClientException e) {
        list.append("not known: ").append(e.getMessage());
      }
    }
    return new CheckResult(
        AcceptanceCheck.SELINUX, CheckResult.Outcome.FOR_A_PERSON, list.toString());
  }

  @Override
  public Map<AcceptanceCheck, String> manualChecks() {
    return Map.of(
        AcceptanceCheck.MAIL,
        "a run cannot subscribe to Notifications: check that the alerts arrived",
        AcceptanceCheck.FIRST_ANSWER,
        "run 'handoff status' on an installation that was idle for a night",
        AcceptanceCheck.OPEN_CONNECTION,
        "if you run a NAT gateway, move it during a download: see docs/recipes/nat.md",
        AcceptanceCheck.HOURLY_SCHEDULE,
        "check the function's log on the hour",
        AcceptanceCheck.HEARTBEATS_MISSING_ALARM,
        "stop all beacons of an installation and check the log");
  }

  @Override
  public void close() {
    publicClient.close();
    messages.close();
    client.close();
  }
}
