package dev.handoff.importer.keepalived;

import dev.handoff.events.text.Durations;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedPrivateIps;
import dev.handoff.importer.draft.ImportedPrograms;
import dev.handoff.importer.draft.ImportedProtection;
import dev.handoff.importer.draft.LinkDraft;
import dev.handoff.importer.draft.NodeInterface;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remark.Kind;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.draft.SpecWriter;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the keepalived.conf of each node, with its notify scripts, into one spec. */
public final class KeepalivedImport {
  /**
   * Matches the keywords that a spec does not need, because they configure only the VRRP protocol
   * or the keepalived process. According to keepalived.conf(5) of 2.3.3, none of them changes which
   * node is elected or when, except {@code vrrp_strict} and {@code init_fail}. {@link VrrpRole} and
   * {@link VrrpChecks} read those two where they have such an effect.
   */
  private static final String UNNEEDED_KEYWORDS =
      "interface|authentication|version|debug|accept|use_vmac|vmac_.*|garp_.*|dont_track_primary"
          + "|max_auto_priority|process_names|lvs_id|init_fail|promote_secondaries"
          + "|unicast_ttl|mcast_dst_ip|check_unicast_src|skip_check_adv_addr|(lower|higher)_prio_.*"
          + "|vrrp_(script|track_process|version|strict|garp_.*|min_garp|gna_interval|mcast_group[46]"
          + "|check_unicast_src|skip_check_adv_addr|(lower|higher)_prio_.*|iptables|ipsets"
          + "|(rt_)?priority|no_swap|cpu_affinity|rlimit_rttime|process_name|netlink_.*|rx_bufs_.*)";

  private final Remarks remarks;
  private final ImportedNames names;
  private final Source.Finder finder;
  private final Map<String, Directive> configsByNode = new LinkedHashMap<>();

  /**
   * The spec group for each VRRP virtual router. The key is based on {@code virtual_router_id},
   * because the nodes may give the same router different instance names.
   */
  private final Map<String, VrrpGroup> groupsByRouterId = new LinkedHashMap<>();

  private final Set<Directive> reported = new HashSet<>();

  public KeepalivedImport(Remarks remarks, Source.Finder finder) {
    this.remarks = remarks;
    this.names = new ImportedNames(remarks);
    this.finder = finder;
  }

  /**
   * Converts the keepalived.conf files of the nodes into one spec.
   *
   * @param cloud the cloud to write placeholders for, or null to infer it from the scripts
   * @throws MalformedConfigurationException if a file is malformed, or if nothing can be carried
   *     over
   */
  public ImportResult convert(List<Source> sources, @Nullable TargetCloud cloud, String specName)
      throws MalformedConfigurationException {
    List<Directive> parsedConfigs = new ArrayList<>();
    for (Source source : sources) {
      parsedConfigs.add(ConfReader.read(source, finder, remarks));
    }
    List<String> nodeNames = chooseNodeNames(parsedConfigs);
    for (int i = 0; i < parsedConfigs.size(); i++) {
      remarks.setFile(parsedConfigs.get(i).file());
      addNode(names.declareNode(nodeNames.get(i), 0), parsedConfigs.get(i));
    }
    remarks.setSubject("");
    List<String> nodes =
        Stream.concat(configsByNode.keySet().stream(), declareMissingPeers().stream()).toList();
    parsedConfigs.forEach(this::reportUnconvertedDirectives);
    Map<String, List<Field>> groups = new LinkedHashMap<>();
    List<String> locations = new ArrayList<>();
    Map<String, List<Field>> probes = new LinkedHashMap<>();
    NodeInterface nodeInterface = new NodeInterface();
    ImportedPrograms programs = new ImportedPrograms();
    Map<String, Optional<Directive>> configured = new LinkedHashMap<>();
    nodes.forEach(node -> configured.put(node, Optional.ofNullable(configsByNode.get(node))));
    ImportedProtection protection = new ImportedProtection(remarks);
    for (VrrpGroup group : new LinkedHashSet<>(groupsByRouterId.values())) {
      group.checkForData(protection);
      List<Field> fields = group.convertToFields(names, nodeInterface, programs, configured);
      if (!fields.isEmpty()) {
        groups.put(group.name(), fields);
        nodes.forEach(node ->
            locations.add(group.locationConstraintYaml(node, configsByNode.containsKey(node))));
        locations.addAll(group.checks().locations());
        probes.putAll(group.checks().probes());
      }
    }
    if (groups.isEmpty()) {
      throw remarks.nothingToImportError();
    }
    boolean oci = groupsByRouterId.values().stream().anyMatch(VrrpGroup::usesOci);
    TargetCloud target = cloud != null ? cloud : oci ? TargetCloud.OCI : TargetCloud.AWS;
    Map<String, List<Field>> machines = new LinkedHashMap<>();
    nodes.forEach(node -> machines.put(node, target.nodePlaceholders(node)));
    String protectionYaml = protection.choose();
    SpecWriter writer = new SpecWriter(specName, "keepalived", remarks, names);
    writer.writeTopLevelFields(
        List.of(Field.placeholder("cluster", "imported", "the name of the cluster")));
    // Use the longest preempt_delay, because keepalived has a delay for each instance and a spec
    // has only one. Failing back too late is safer than failing back too early.
    groupsByRouterId.values().stream()
        .map(VrrpGroup::preemptDelay)
        .filter(Duration::isPositive)
        .max(Duration::compareTo)
        .map(delay -> Field.of("failback-delay", Durations.format(delay)))
        .ifPresent(
            delay -> writer.writeTopLevelFields(List.of(Field.of("limits", List.of(delay)))));
    Duration pause =
        groupsByRouterId.values().stream()
            .map(VrrpGroup::toleratedPause)
            .max(Duration::compareTo)
            .orElseThrow();
    writer.writeTopLevelYaml(protectionYaml);
    writer.writePeerLink(new LinkDraft(nodes.size(), pause));
    writer.writeSection("nodes", machines);
    writer.writeSection("groups", groups);
    writer.writeConstraints(locations);
    writer.writeSection("probes", probes);
    return writer.buildResult();
  }

  /**
   * Returns a name for each node. Uses the {@code router_id} values if every node has a distinct
   * one, otherwise the nodes' IP addresses if those are distinct, and otherwise node1, node2 and so
   * on.
   */
  private static List<String> chooseNodeNames(List<Directive> nodeConfigs) {
    List<String> ids =
        nodeConfigs.stream()
            .map(nodeConfig ->
                nodeConfig.takeChildren("global_defs").stream()
                    .map(block -> block.takeValue("router_id", ""))
                    .collect(Collectors.joining()))
            .toList();
    List<String> addresses =
        nodeConfigs.stream()
            .map(nodeConfig ->
                vrrpSourceAddresses(nodeConfig).stream()
                    .findFirst()
                    .map(KeepalivedImport::hostNameForAddress)
                    .orElse(""))
            .toList();
    return Stream.of(ids, addresses)
        .filter(all -> !all.contains("") && Set.copyOf(all).size() == nodeConfigs.size())
        .findFirst()
        .orElseGet(
            () -> IntStream.rangeClosed(1, nodeConfigs.size()).mapToObj(i -> "node" + i).toList());
  }

  private static List<String> vrrpSourceAddresses(Directive nodeConfig) {
    return nodeConfig.takeChildren("vrrp_instance").stream()
        .map(instance ->
            instance.takeValue("unicast_src_ip", instance.takeValue("mcast_src_ip", "")))
        .map(ImportedPrivateIps::normalize)
        .filter(ip -> !ip.isEmpty())
        .toList();
  }

  private static String hostNameForAddress(String address) {
    return "ip-" + address.replaceAll("[.:]", "-");
  }

  private void addNode(String node, Directive nodeConfig) throws MalformedConfigurationException {
    configsByNode.put(node, nodeConfig);
    Map<String, Integer> routerIdCounts = new HashMap<>();
    Map<Directive, VrrpGroup> groupsByBlock = new HashMap<>();
    for (Directive instance : nodeConfig.takeChildren("vrrp_instance")) {
      String id = instance.takeValue("virtual_router_id", instance.word(1));
      Directive groupBlock =
          nodeConfig.takeChildren("vrrp_sync_group").stream()
              .filter(syncGroup ->
                  syncGroup.takeBlockItems("group").stream()
                      .anyMatch(line -> line.words().contains(instance.word(1))))
              .findFirst()
              .orElse(instance);
      // Add an occurrence count to the key, because a node may reuse a virtual_router_id for a
      // different router on another interface.
      VrrpGroup group =
          groupsByRouterId.computeIfAbsent(
              id + "/" + routerIdCounts.merge(id, 1, Integer::sum),
              _ ->
                  groupsByBlock.computeIfAbsent(
                      groupBlock,
                      _ ->
                          new VrrpGroup(
                              names.allocateNameForId(groupBlock.word(1), groupBlock.line()),
                              remarks,
                              finder)));
      boolean inSyncGroup = !groupBlock.equals(instance);
      group.addInstance(
          node, nodeConfig, instance, inSyncGroup && !allowsWeightedChecks(groupBlock));
      if (inSyncGroup) {
        group.addChecksAndScripts(nodeConfig, groupBlock, false);
      }
      instance.takeBlockItems("unicast_peer");
      reportUnconvertedDirectives(instance);
    }
  }

  private static boolean allowsWeightedChecks(Directive syncGroup) {
    return !syncGroup.takeChildren("sync_group_tracking_weight").isEmpty()
        || !syncGroup.takeChildren("global_tracking").isEmpty();
  }

  /**
   * Declares a node for each peer whose keepalived.conf was not supplied, and returns the new
   * nodes' names. If the only file lists no peer, one peer is assumed, because a cluster has at
   * least two nodes.
   */
  private List<String> declareMissingPeers() {
    Directive first = configsByNode.values().iterator().next();
    List<String> knownNodeIps =
        configsByNode.values().stream()
            .flatMap(nodeConfig -> vrrpSourceAddresses(nodeConfig).stream())
            .toList();
    List<String> peers =
        first.takeChildren("vrrp_instance").stream()
            .map(instance -> instance.takeBlockItems("unicast_peer"))
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of())
            .stream()
            .map(line -> ImportedPrivateIps.normalize(line.word(0)))
            .filter(ip -> !vrrpSourceAddresses(first).contains(ip))
            .toList();
    List<String> missing =
        (peers.isEmpty()
                ? Stream.of("peer")
                : peers.stream()
                    .filter(ip -> !knownNodeIps.contains(ip))
                    .map(KeepalivedImport::hostNameForAddress))
            .limit(Math.max(0, Math.max(1, peers.size()) + 1 - configsByNode.size()))
            .map(peer -> names.declareNode(peer, 0))
            .toList();
    missing.forEach(peer ->
        remarks.add(
            Kind.LEFT_OUT,
            first,
            "the configuration of " + peer,
            "its priority is a guess: give the keepalived.conf of every node"));
    return missing;
  }

  private void reportUnconvertedDirectives(Directive block) {
    for (Directive line : block.unconsumedDirectives().toList()) {
      String keyword = line.word(0);
      if (!reported.add(line)) {
        continue;
      }
      if (keyword.matches(UNNEEDED_KEYWORDS)
          || (keyword.matches("(script_)?user") && line.word(1).equals("root"))) {
        remarks.setFile(line.file()).reportUnneededLine(line.line(), keyword);
      } else if (keyword.equals("enable_script_security")) {
        remarks.add(
            Kind.CHANGED,
            line,
            keyword,
            "the beacon always refuses a program that another user than root can write, and runs only those that beacon.yaml allows");
      } else {
        remarks.add(
            Kind.LEFT_OUT,
            line,
            (keyword + " " + Quoting.redactOrTruncate(keyword, line.word(1))).strip(),
            unsupportedKeywordReason(keyword));
      }
    }
  }

  private static String unsupportedKeywordReason(String keyword) {
    return switch (keyword) {
      case "virtual_server", "virtual_server_group" ->
          "Handoff does not balance load: keep keepalived for this block";
      case "virtual_routes", "virtual_rules", "static_routes", "static_rules", "static_ipaddress" ->
          "to send from the floating address, give it 'source: true'; for other routes, add a service of type command";
      case "track_interface", "track_file", "vrrp_track_file" ->
          "write a probe and a location rule";
      case "notify_fifo", "notify_fifo_script", "vrrp_notify_fifo", "vrrp_notify_fifo_script" ->
          "what the reader of the FIFO does is not converted: add its addresses and services";
      case "user", "script_user" -> "the beacon runs checks as root";
      case "include" -> "not found: put it beside keepalived.conf";
      default ->
          keyword.matches("smtp_.*|notification_email.*")
              ? "notifications are sent to the topic in 'alerts'"
              : keyword.startsWith("@")
                  ? "the host of this file is not known: give each node its own file, with its name as router_id"
                  : "Handoff has no such setting";
    };
  }
}
