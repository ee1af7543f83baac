package dev.handoff.commands.installation;

import dev.handoff.config.Suggestion;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.explain.Explain;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.AddedAddresses;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.BeatSnapshot;
import dev.handoff.ui.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client for a deployed cluster. Commands go to the function. Reads go to the tables, so they
 * need only read access and work while the function is down.
 */
public final class InstallationClient implements ClusterClient {

  private static final int MAX_ENTRIES = 1_000;

  private final Installation installation;
  private final @Nullable String named;

  /** The cluster names, cached at the first lookup. */
  private volatile @Nullable List<String> cachedClusters;

  /**
   * Creates the client.
   *
   * @param installation closed with this client
   * @param cluster the cluster name, or null if there is only one
   */
  public InstallationClient(Installation installation, @Nullable String cluster) {
    this.installation = installation;
    this.named = cluster;
  }

  @Override
  public String operate(OperatorCommand given) throws ClusterClientException {
    OperatorCommand command =
        given instanceof OperatorCommand.Apply apply
            ? apply.withSpec(withTopic(apply.spec()))
            : given;
    String cluster =
        named == null && command instanceof OperatorCommand.Apply(var spec, _, _, _)
            ? spec.cluster()
            : cluster();
    if (command instanceof OperatorCommand.Apply(var spec, _, _, _)) {
      TakenNodes.refuse(installation, spec);
    }
    String note =
        command instanceof OperatorCommand.Apply(var spec, _, _, _)
                && installation instanceof OciInstallation
            ? checkCaseClash(spec.cluster())
            : "";
    return switch (installation.invoke(event(cluster, command))) {
      case InvocationResult.Answered answered -> reply(answered.payload()) + note;
      case InvocationResult.NotInvoked not ->
          throw new ClusterClientException("nothing was changed: " + not.why(), false);
      case InvocationResult.Indeterminate indeterminate ->
          throw new ClusterClientException(
              ("it is not known whether the command took effect: %s. 'handoff status' "
                      + "shows the current state; repeating the command does no harm")
                  .formatted(indeterminate.why()),
              false);
    };
  }

  @Override
  public ApplyPreview preview(OperatorCommand command) throws ClusterClientException {
    if (command instanceof OperatorCommand.Apply apply) {
      return preview(apply.spec());
    }
    return switch (installation.store().read(cluster())) {
      case Reading.Found found -> ApplyPreview.ofCommand(evidence(found.record()), command);
      case Reading.Absent _ -> ApplyPreview.NOTHING; // The controller will refuse the command.
      case Reading.Unreadable unreadable ->
          throw new ClusterClientException(
              "nothing was changed: it is not known whether this stops a group (%s); --yes does it without that check"
                  .formatted(unreadable.detail()),
              false);
    };
  }

  /**
   * Returns what the preflight finds about a spec, except the faults that the live spec has too.
   * Those must not block an urgent change.
   */
  public List<NetworkFinding> newFindings(ClusterSpec spec) {
    Optional<ClusterSpec> live =
        installation.store().read(spec.cluster()) instanceof Reading.Found found
            ? Optional.of(found.record().appliedSpec())
            : Optional.empty();
    Preflight preflight =
        installation.preflight(spec, live.map(Preflight::ids).orElse(Map.of()).keySet());
    List<NetworkFinding> findings = new ArrayList<>(preflight.findings(spec));
    live.ifPresent(former -> findings.removeAll(preflight.knownFaults(former)));
    findings.addAll(preflight.network().store());
    return findings;
  }

  private ApplyPreview preview(ClusterSpec given) throws ClusterClientException {
    ClusterSpec spec = withTopic(given);
    TakenNodes.refuse(installation, spec);
    return switch (installation.store().read(named == null ? spec.cluster() : named)) {
      case Reading.Found found ->
          ApplyPreview.of(evidence(found.record()), spec)
              .withTakenAddresses(
                  locateAddedAddresses(
                      found.record().isDestroyed() ? null : found.record().appliedSpec(), spec));
      case Reading.Absent _ ->
          ApplyPreview.ofFirst(
                  spec,
                  installation.addresses().locate(spec, spec.addresses().toList()),
                  installation.time().now())
              .withTakenAddresses(locateAddedAddresses(null, spec));
      case Reading.Unreadable unreadable ->
          throw new ClusterClientException(unreadable.detail(), false);
    };
  }

  /**
   * Returns where the addresses that a spec adds point now. Nodes that it replaces, and members of
   * its pools that have yet to join, count as part of the cluster.
   */
  private List<Located> locateAddedAddresses(@Nullable ClusterSpec live, ClusterSpec spec) {
    List<Address> added = AddedAddresses.between(live, spec);
    if (added.isEmpty()) {
      return List.of();
    }
    List<NodeSpec> nodes = new ArrayList<>(spec.nodes());
    if (live != null) {
      nodes.addAll(live.nodes());
    }
    if (installation instanceof AwsInstallation aws) {
      spec.pools().forEach(pool -> nodes.addAll(aws.listMembers(pool)));
    }
    return installation.addresses().locate(spec.withNodes(nodes), added);
  }

  /** A spec that names no topic gets the installation's. */
  private ClusterSpec withTopic(ClusterSpec spec) {
    return spec.topic() == null && !installation.topic().isEmpty()
        ? spec.withTopic(installation.topic())
        : spec;
  }

  private Evidence evidence(ClusterRecord record) {
    return new Evidence(
        record,
        installation.channel().read(record.spec()),
        Map.of(),
        Duration.ZERO,
        installation.time().now());
  }

  /**
   * Checks for a name clash. Oracle's policies ignore case, so nodes could read the other cluster's
   * orders.
   *
   * @return a warning if the caller cannot list clusters
   * @throws ClusterClientException if another cluster's name differs only in case
   */
  private String checkCaseClash(String cluster) throws ClusterClientException {
    List<String> all;
    try {
      all = installation.store().clusters();
    } catch (CloudUnavailableException e) {
      return "; it was not checked whether another cluster's name differs in case only: "
          + e.getMessage();
    }
    for (String other : all) {
      if (other.equalsIgnoreCase(cluster) && !other.equals(cluster)) {
        throw new ClusterClientException(
            "nothing was changed: there is a cluster '%s', and Oracle's policies ignore case:"
                    .formatted(other)
                + " nodes of '%s' could read orders of the other; give it another name"
                    .formatted(cluster),
            ClusterClientException.Kind.INPUT);
      }
    }
    return "";
  }

  private String event(String cluster, OperatorCommand command) {
    var operation =
        JsonBuilder.of("cluster", cluster)
            .with("by", installation.caller())
            .with("command", command);
    return JsonBuilder.of("operator", operation).toString();
  }

  private static String reply(String payload) throws ClusterClientException {
    try {
      return switch (Json.read(payload, Reply.class)) {
        case Reply.Done done -> done.message();
        case Reply.Refused refused -> throw new ClusterClientException(refused.why(), true);
        case Reply.Unavailable unavailable ->
            throw new ClusterClientException(unavailable.why(), false);
      };
    } catch (MalformedMessageException e) {
      throw new ClusterClientException(
          "this version cannot parse the function's response: " + e.getMessage(), false);
    }
  }

  @Override
  public ClusterView status() throws ClusterClientException {
    ClusterRecord record = record(cluster());
    // The cloud may be slow. Read the beats afterwards, so they do not appear stale.
    return view(record, locate(record));
  }

  private ClusterView view(ClusterRecord record, List<Located> located) {
    var readings = installation.channel().read(record.spec());
    return ClusterView.of(record, readings, located, Map.of(), installation.time().now());
  }

  @Override
  public boolean isAboutSeveral() throws ClusterClientException {
    return named == null && cachedClusters().size() > 1;
  }

  @Override
  public ClusterClient select(String cluster) {
    return new InstallationClient(installation, cluster);
  }

  /** Returns the cluster names. Caches the first non-empty result. */
  private List<String> cachedClusters() throws ClusterClientException {
    List<String> known = cachedClusters;
    if (known == null || known.isEmpty()) {
      known = clusters();
      cachedClusters = known;
    }
    return known;
  }

  @Override
  public List<ClusterView> overview() throws ClusterClientException {
    try {
      return Parallel.map(named == null ? clusters() : List.of(named), this::summary).stream()
          .flatMap(Optional::stream)
          .toList();
    } catch (CloudUnavailableException e) {
      throw new ClusterClientException(String.valueOf(e.getMessage()), false);
    }
  }

  /** Reads a cluster without its addresses. Returns empty if it was just removed. */
  private Optional<ClusterView> summary(String cluster) {
    return switch (installation.store().read(cluster)) {
      case Reading.Absent _ -> Optional.empty();
      case Reading.Unreadable unreadable ->
          throw new CloudUnavailableException(cluster + ": " + unreadable.detail());
      case Reading.Found found -> Optional.of(view(found.record(), List.of()));
    };
  }

  @Override
  public List<JournalEntry> history(int limit) throws ClusterClientException {
    String cluster = cluster();
    try {
      return installation.journal().newest(cluster, Math.clamp(limit, 1, MAX_ENTRIES));
    } catch (CloudUnavailableException e) {
      throw new ClusterClientException(String.valueOf(e.getMessage()), false);
    }
  }

  @Override
  public PlacementExplanation explain(String group) throws ClusterClientException {
    ClusterRecord record = record(cluster());
    List<Located> located = locate(record);
    return Explain.about(evidence(record), located, group)
        .orElseThrow(() ->
            new ClusterClientException("there is no group or resource '" + group + "'", true));
  }

  @Override
  public BeatSnapshot newestBeats() throws ClusterClientException {
    Reading.Found found = found(cluster());
    return BeatSnapshot.of(
        found, installation.channel().read(found.record().spec()), installation.time().now());
  }

  @Override
  public ClusterRecord record() throws ClusterClientException {
    return record(cluster());
  }

  @Override
  public Optional<String> specText() throws ClusterClientException {
    try {
      return installation.store().readSpecText(cluster());
    } catch (CloudUnavailableException e) {
      throw new ClusterClientException(String.valueOf(e.getMessage()), false);
    }
  }

  @Override
  public String where() {
    return installation.where();
  }

  private List<Located> locate(ClusterRecord record) {
    return installation.addresses().locate(record.spec(), record.spec().addresses().toList());
  }

  /** Returns the selected cluster. */
  private String cluster() throws ClusterClientException {
    if (named != null) {
      return named;
    }
    List<String> all = cachedClusters();
    return switch (all.size()) {
      case 0 ->
          throw new ClusterClientException(
              "there is no cluster yet; 'handoff apply FILE' makes one", true);
      case 1 -> all.getFirst();
      default ->
          throw new ClusterClientException(
              "there are %d clusters, choose one: --cluster NAME; %s"
                  .formatted(all.size(), Suggestion.instead("", all)),
              true);
    };
  }

  private List<String> clusters() throws ClusterClientException {
    try {
      return installation.store().clusters().stream().sorted().toList();
    } catch (CloudUnavailableException e) {
      throw new ClusterClientException(String.valueOf(e.getMessage()), false);
    }
  }

  private ClusterRecord record(String cluster) throws ClusterClientException {
    return found(cluster).record();
  }

  private Reading.Found found(String cluster) throws ClusterClientException {
    return switch (installation.store().read(cluster)) {
      case Reading.Found found -> found;
      case Reading.Unreadable unreadable ->
          throw new ClusterClientException(unreadable.detail(), false);
      case Reading.Absent _ ->
          throw new ClusterClientException(
              clusters().isEmpty()
                  ? "there is no cluster '%s' yet; 'handoff apply cluster.yaml' creates it"
                      .formatted(cluster)
                  : "there is no cluster '%s': %s (--cluster NAME chooses one, and so does ./cluster.yaml)"
                      .formatted(cluster, Suggestion.instead(cluster, clusters())),
              true);
    };
  }

  @Override
  public void close() {
    installation.close();
  }
}
