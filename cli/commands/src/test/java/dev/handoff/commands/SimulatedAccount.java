package dev.handoff.commands;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.commands.connection.Installations;
import dev.handoff.commands.installation.AwsDeployment;
import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.Installation;
import dev.handoff.commands.installation.InvocationResult;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.command.LabCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code handoff} against the real controller, in one process and in virtual time. The
 * installation {@code prod} has the clusters {@code shop} and {@code api}, and {@code staging} has
 * a copy of {@code shop}. Each cluster has a directory such as {@code prod/shop}, as if {@code
 * handoff init} had written it, and serves the group {@code web} on node-a. The nodes and the cloud
 * are fakes.
 */
public final class SimulatedAccount implements Installations, Time {

  static final String SPEC =
      """
      cluster: %s
      nodes:
        node-a: {instance: i-a, interface: eni-a}
        node-b: {instance: i-b, interface: eni-b}
      heartbeat: {interval: 4s, timeout: 20s}
      self-fencing: {do: ignore}
      groups:
        web:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd}
      """;

  /** What a command has printed, and its exit code. */
  record Result(int code, String out, String err) {
    String lastLine() {
      return err.lines().reduce("", (_, later) -> later);
    }
  }

  public final Map<String, String> environment = new HashMap<>();

  /** The directory of the cluster to which each request was sent, oldest first. */
  final List<String> requests = new ArrayList<>();

  /** The account of the user's credentials, if it is not that of the installations. */
  public Optional<String> foreignAccount = Optional.empty();

  /** Stands between a command and the controller. It gets a call that delivers the request. */
  Function<Supplier<InvocationResult>, InvocationResult> network = Supplier::get;

  private final Path home;
  private final Map<String, SimulatedCluster> clusters = new TreeMap<>();
  private Instant storeFailsUntil = Instant.MIN;
  private Instant nextScheduledRun = Instant.MIN;

  public SimulatedAccount(Path home) throws IOException {
    this.home = home;
    for (String directory : List.of("prod/api", "prod/shop", "staging/shop")) {
      String[] names = directory.split("/", 2);
      String text = SPEC.formatted(names[1]);
      Files.createDirectories(file(directory));
      Files.writeString(file(directory + "/cluster.yaml"), text);
      Files.writeString(file(directory + "/deployment.json"), renderDeployment(names[0], names[1]));
      ClusterSpec spec = ((SpecResult.Valid) SpecReader.read(directory, text)).spec();
      SimulatedCluster cluster = SimulatedCluster.beforeTheFirstApply(spec);
      new Operator(cluster.ports()).run(spec.cluster(), OperatorCommand.Apply.ofFile(spec, text));
      clusters.put(directory, cluster);
    }
    passAMinute();
  }

  private static String renderDeployment(String installation, String cluster) {
    return """
    {"region": "eu-west-1", "account": "123456789012", "tables": "%1$s", "enrolls": "%2$s",
     "function": "arn:aws:lambda:eu-west-1:123456789012:function:%1$s:live"}
    """
        .formatted(installation, cluster);
  }

  Path file(String name) {
    return home.resolve(name);
  }

  public SimulatedCluster cluster(String directory) {
    return Objects.requireNonNull(clusters.get(directory), directory);
  }

  /** Runs a command line in a directory. In the line, {@code ~} stands for the top directory. */
  Result run(String directory, String line) {
    String[] args = line.replaceFirst("^handoff ", "").replace("~", home.toString()).split(" ", -1);
    var subcommands = new Subcommands(environment, this, this, LabCommand::new, List.of());
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String formerDirectory = System.setProperty("user.dir", file(directory).toString());
    String formerHome = System.setProperty("user.home", home.toString());
    try {
      int code =
          Handoff.commandLineFor(subcommands, args)
              .setOut(new PrintWriter(out))
              .setErr(new PrintWriter(err))
              .execute(args);
      return new Result(code, out.toString(), err.toString());
    } finally {
      System.setProperty("user.dir", formerDirectory);
      System.setProperty("user.home", formerHome);
    }
  }

  /** Lets every call to the clusters' stores fail, for the command and for the controller. */
  public void failStoreFor(Duration duration) {
    storeFailsUntil = now().plus(duration);
    setStoreOutage("status 503");
  }

  private void setStoreOutage(@Nullable String reason) {
    clusters.values().forEach(each -> ((FaultyClusterStore) each.ports().store()).outage(reason));
  }

  void passAMinute() {
    for (Instant end = now().plusSeconds(60); now().isBefore(end); ) {
      pause(Duration.ZERO);
    }
  }

  @Override
  public Instant now() {
    return cluster("prod/shop").ports().time().now();
  }

  @Override
  public long nanos() {
    return cluster("prod/shop").ports().time().nanos();
  }

  /**
   * Lets one heartbeat interval pass, whatever the duration is. The schedule runs once a minute.
   */
  @Override
  public void pause(Duration duration) {
    clusters.values().forEach(SimulatedCluster::passABeat);
    if (!now().isBefore(storeFailsUntil)) {
      setStoreOutage(null);
    }
    if (!now().isBefore(nextScheduledRun)) {
      nextScheduledRun = now().plusSeconds(60);
      clusters
          .values()
          .forEach(
              each -> new Evaluation(each.ports()).run(each.spec().cluster(), Trigger.SCHEDULE));
    }
  }

  @Override
  public Deployment readStack(String name, @Nullable String region) {
    return new AwsDeployment("eu-west-1", "123456789012", name, "", "");
  }

  @Override
  public Installation open(Deployment deployment) {
    return new SimulatedInstallation((AwsDeployment) deployment);
  }

  private final class SimulatedInstallation implements Installation {
    private final AwsDeployment deployment;

    SimulatedInstallation(AwsDeployment deployment) {
      this.deployment = deployment;
    }

    /** Returns a cluster's ports. Those of {@code shop} answer for a name that has no cluster. */
    private Ports portsOf(String cluster) {
      String prefix = deployment.tables() + "/";
      return clusters.getOrDefault(prefix + cluster, cluster(prefix + "shop")).ports();
    }

    /** Returns a port that passes each call to the cluster that its first argument names. */
    private <T> T routeByCluster(Class<T> type, Function<Ports, T> port) {
      InvocationHandler router =
          (_, method, args) -> {
            if (method.getName().equals("clusters")) {
              return List.of("api", "shop").stream()
                  .filter(name -> portsOf(name).store().clusters().contains(name))
                  .toList();
            }
            String cluster =
                args[0] instanceof ClusterSpec spec ? spec.cluster() : (String) args[0];
            try {
              return method.invoke(port.apply(portsOf(cluster)), args);
            } catch (InvocationTargetException e) {
              throw e.getTargetException();
            }
          };
      return type.cast(
          Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, router));
    }

    @Override
    public ClusterStore store() {
      return routeByCluster(ClusterStore.class, Ports::store);
    }

    @Override
    public NodeChannel channel() {
      return routeByCluster(NodeChannel.class, Ports::channel);
    }

    @Override
    public Journal journal() {
      return routeByCluster(Journal.class, Ports::journal);
    }

    @Override
    public Addresses addresses() {
      return routeByCluster(Addresses.class, Ports::addresses);
    }

    @Override
    public InvocationResult invoke(String event) {
      JsonObject request =
          JsonParser.parseString(event).getAsJsonObject().getAsJsonObject("operator");
      String cluster = request.get("cluster").getAsString();
      requests.add(deployment.tables() + "/" + cluster);
      try {
        var command = Json.read(request.get("command").toString(), OperatorCommand.class);
        return network.apply(() -> {
          Operator.Reply reply = new Operator(portsOf(cluster)).run(cluster, command);
          return new InvocationResult.Answered(Json.write(reply, Operator.Reply.class));
        });
      } catch (MalformedMessageException e) {
        throw new AssertionError(event, e);
      }
    }

    @Override
    public Preflight preflight(ClusterSpec spec, Collection<String> knownIds) {
      var nothingKnown =
          new CloudNetwork(
              Map.of(), Set.of(), Map.of(), Map.of(), Map.of(), Map.of(), List.of(), List.of(),
              List.of());
      return new Preflight(nothingKnown, null, knownIds);
    }

    @Override
    public Time time() {
      return SimulatedAccount.this;
    }

    @Override
    public String callerIdentity() {
      return "ann";
    }

    @Override
    public Optional<String> findForeignAccount() {
      return foreignAccount;
    }

    @Override
    public String topic() {
      return "";
    }

    @Override
    public String describeLocation() {
      return deployment.describeLocation();
    }

    @Override
    public void close() {}
  }
}
