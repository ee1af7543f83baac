package dev.handoff.tools.acceptance.aws;

import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.Lab;
import dev.handoff.lab.LabListener;
import dev.handoff.lab.client.LabClient;
import dev.handoff.lab.client.LabFile;
import dev.handoff.lab.client.OperatorEndpoint;
import dev.handoff.lab.net.LabLink;
import dev.handoff.lab.scenario.LabTarget;
import dev.handoff.lab.scenario.ScenarioStep;
import dev.handoff.lab.scenario.ScenarioTarget.ActionFailedException;
import dev.handoff.status.client.ClusterClient;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.status.http.LocalHttpServer;
import dev.handoff.tools.acceptance.AcceptanceCheck;
import dev.handoff.tools.acceptance.CheckResult;
import dev.handoff.tools.acceptance.Failover;
import dev.handoff.tools.acceptance.LocalClient;
import dev.handoff.tools.acceptance.Testbed;
import dev.handoff.tools.lab.AwsApiServer;
import dev.handoff.tools.lab.AwsCloud;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * The lab on resources that Terraform created on a local API server. Real beacon processes replace
 * the instances, and this process replaces the function.
 */
final class LocalTestbed implements Testbed {

  /** The service to kill, as named in the module's spec. */
  private static final String SERVICE = "web";

  private static final int ATTEMPTS = 5;

  private final Lab lab;
  private final LocalHttpServer server;
  private final ClusterClient client;
  private final AlertQueue alerts;
  private final Map<String, Client> clients = new LinkedHashMap<>();

  private LocalTestbed(Lab lab, AlertQueue alerts) throws IOException {
    this.lab = lab;
    this.alerts = alerts;
    this.server = LocalHttpServer.open();
    String token = LocalHttpServer.newToken();
    OperatorEndpoint.open(server, lab, token);
    this.client =
        new LabClient(
            new LabFile.Endpoint(
                lab.spec().cluster(), ProcessHandle.current().pid(), server.url(), token));
    lab.spec()
        .addresses()
        .map(Address::name)
        .forEach(name -> clients.put(name, new LocalClient(lab.gaps(name).orElseThrow())));
  }

  /**
   * Starts the nodes of a cluster whose addresses are on an API server. Retries, because the first
   * responses of local servers may time out on a busy machine.
   */
  static LocalTestbed start(
      ClusterSpec spec, AwsApiServer apiServer, AlertQueue alerts, Consumer<String> progress)
      throws ClusterClientException {
    for (int attempt = 1; ; attempt++) {
      try {
        return startOnce(spec, apiServer, alerts, progress);
      } catch (ClusterClientException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
        progress.accept(e.getMessage() + "; retrying");
      }
    }
  }

  private static LocalTestbed startOnce(
      ClusterSpec spec, AwsApiServer apiServer, AlertQueue alerts, Consumer<String> progress)
      throws ClusterClientException {
    try {
      Lab lab =
          Lab.start(
              new OperatorCommand.Apply(spec),
              Set.of(),
              (mails, urgent, machines) ->
                  new AwsCloud(
                      apiServer, new AwsCloud.Listeners(mails, urgent, progress, machines)),
              Duration.ofMinutes(1),
              new ErrorListener(progress));
      return new LocalTestbed(lab, alerts);
    } catch (IOException | SdkException e) {
      throw new ClusterClientException(String.valueOf(e.getMessage()), false);
    }
  }

  /** Reports only errors. Journal and alerts are read at their destination. */
  private record ErrorListener(Consumer<String> progress) implements LabListener {
    @Override
    public void onEvent(JournalEntry entry) {}

    @Override
    public void onAlert(Alert alert) {}

    @Override
    public void onError(String what) {
      progress.accept(what);
    }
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
    Instant now = Instant.now();
    if (failure == AcceptanceCheck.STORE_CUT_OFF) {
      // On an instance the beacon loses its whole network. With its link it would keep serving.
      perform(new ScenarioStep.Cut(node, LabLink.PEERS));
    }
    perform(
        switch (failure) {
          case SERVICE_KILLED -> new ScenarioStep.Kill(node, SERVICE);
          case STORE_CUT_OFF -> new ScenarioStep.Cut(node, LabLink.STORE);
          case NODE_STOPPED -> new ScenarioStep.StopNode(node);
          default -> throw new IllegalArgumentException(failure + " is not a node failure");
        });
    return now;
  }

  @Override
  public void repair(AcceptanceCheck failure, String node) throws ClusterClientException {
    switch (failure) {
      case STORE_CUT_OFF -> {
        perform(new ScenarioStep.Join(node, LabLink.STORE));
        perform(new ScenarioStep.Join(node, LabLink.PEERS));
      }
      case NODE_STOPPED -> perform(new ScenarioStep.StartNode(node));
      default -> {
        // The beacon restarts a killed service when it is needed.
      }
    }
  }

  private void perform(ScenarioStep.Action action) throws ClusterClientException {
    try {
      new LabTarget(lab).perform(action);
    } catch (ActionFailedException e) {
      throw new ClusterClientException(String.valueOf(e.getMessage()), false);
    }
  }

  @Override
  public Failover.AcceptedCalls acceptedCalls() {
    return (address, from, until) ->
        lab.lastMove(address).filter(call -> !call.isBefore(from) && !call.isAfter(until));
  }

  @Override
  public Optional<List<ReceivedAlert>> alerts() throws ClusterClientException {
    return Optional.of(alerts.take());
  }

  @Override
  public void checkCloud(Consumer<CheckResult> results) {
    Map<AcceptanceCheck, String> missing = new LinkedHashMap<>();
    missing.put(AcceptanceCheck.DOCTOR, "it needs a function that AWS runs");
    missing.put(AcceptanceCheck.OWN_HEARTBEAT_ONLY, "a local API server checks no permissions");
    missing.put(AcceptanceCheck.TAG_REQUIRED, "a local API server checks no permissions");
    missing.put(AcceptanceCheck.OPEN_CONNECTION, "a local API server has no firewall");
    missing.put(AcceptanceCheck.SNAPSHOT, "a local API server runs no function");
    missing.put(AcceptanceCheck.SILENT_ALARM, "a local API server evaluates no alarms");
    missing.forEach((check, why) ->
        results.accept(new CheckResult(check, CheckResult.Outcome.NOT_CHECKED, why)));
  }

  @Override
  public void close() {
    lab.close();
    server.close();
  }
}
