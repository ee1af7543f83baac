package dev.handoff.importer.keepalived;

import dev.handoff.events.text.Durations;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedPrograms;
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
  /** Keywords that concern only VRRP or the keepalived process. */
  private static final String NOT_NEEDED =
      "interface|authentication|version|debug|accept|use_vmac|vmac_.*|garp_.*|dont_track_primary"
          + "|max_auto_priority|process_names|lvs_id|init_fail|promote_secondaries"
          + "|vrrp_(script|track_process|version|strict|garp_.*|min_garp|gna_interval|mcast_group[46]"
          + "|check_unicast_src|skip_check_adv_addr|(lower|higher)_prio_.*|down_timer_adverts|iptables|ipsets"
          + "|(rt_)?priority|no_swap|cpu_affinity|rlimit_rttime|process_name|netlink_.*|rx_bufs_.*)";

  private final Remarks remarks;
  private final ImportedNames names;
  private final Source.Finder finder;
  private final Map<String, Directive> confs = new LinkedHashMap<>();

  /** The group of each virtual router. Nodes may give the same router different names. */
  private final Map<String, VrrpGroup> routers = new LinkedHashMap<>();

  private final Set<Directive> reported = new HashSet<>();

  public KeepalivedImport(Remarks remarks, Source.Finder finder) {
    this.remarks = remarks;
    this.names = new ImportedNames(remarks);
    this.finder = finder;
  }

  /**
   * Converts the configurations.
   *
   * @param cloud the cloud to write placeholders for; null to infer it from the scripts
   * @throws MalformedConfigurationException if a file is malformed, or if nothing can be carried
   *     over
   */
  public ImportResult convert(List<Source> sources, @Nullable TargetCloud cloud, String specName)
      throws MalformedConfigurationException {
    List<Directive> read = new ArrayList<>();
    for (Source source : sources) {
      read.add(ConfReader.read(source, finder));
    }
    List<String> nodeNames = nodeNames(read);
    for (int i = 0; i < read.size(); i++) {
      remarks.in(read.get(i).file());
      addNode(names.declareNode(nodeNames.get(i), 0), read.get(i));
    }
    remarks.about("");
    List<String> nodes = Stream.concat(confs.keySet().stream(), missingPeers().stream()).toList();
    read.forEach(this::reportRest);
    Map<String, List<Field>> groups = new LinkedHashMap<>();
    List<String> locations = new ArrayList<>();
    Map<String, List<Field>> probes = new LinkedHashMap<>();
    NodeInterface shared = new NodeInterface();
    ImportedPrograms programs = new ImportedPrograms();
    Map<String, Optional<Directive>> configured = new LinkedHashMap<>();
    nodes.forEach(node -> configured.put(node, Optional.ofNullable(confs.get(node))));
    for (VrrpGroup group : new LinkedHashSet<>(routers.values())) {
      List<Field> fields = group.fields(names, shared, programs, configured);
      if (!fields.isEmpty()) {
        groups.put(group.name(), fields);
        nodes.forEach(node -> locations.add(group.location(node, confs.containsKey(node))));
        locations.addAll(group.checks().locations());
        probes.putAll(group.checks().probes());
      }
    }
    if (groups.isEmpty()) {
      throw remarks.nothingToImport();
    }
    boolean oci = routers.values().stream().anyMatch(VrrpGroup::usesOci);
    TargetCloud target = cloud != null ? cloud : oci ? TargetCloud.OCI : TargetCloud.AWS;
    Map<String, List<Field>> machines = new LinkedHashMap<>();
    nodes.forEach(node -> machines.put(node, target.placeholders(node)));
    SpecWriter text = new SpecWriter(specName, "keepalived", remarks, names);
    text.head(List.of(Field.toFillIn("cluster", "imported", "the name of the cluster")));
    // keepalived has a delay for each instance. One that is too long is the safer error.
    routers.values().stream()
        .map(VrrpGroup::preemptDelay)
        .filter(Duration::isPositive)
        .max(Duration::compareTo)
        .map(delay -> Field.of("failback-delay", Durations.format(delay)))
        .ifPresent(delay -> text.head(List.of(Field.of("limits", List.of(delay)))));
    Duration pause =
        routers.values().stream()
            .map(VrrpGroup::toleratedPause)
            .max(Duration::compareTo)
            .orElseThrow();
    text.link(new LinkDraft(nodes.size(), pause));
    text.section("nodes", machines);
    text.section("groups", groups);
    text.constraints(locations);
    text.section("probes", probes);
    return text.result();
  }

  /** Names the nodes by router_id, own address or number, whichever is unique first. */
  private static List<String> nodeNames(List<Directive> confs) {
    List<String> ids =
        confs.stream()
            .map(conf ->
                conf.take("global_defs").stream()
                    .map(block -> block.value("router_id", ""))
                    .collect(Collectors.joining()))
            .toList();
    List<String> addresses =
        confs.stream()
            .map(conf ->
                ownAddresses(conf).stream().findFirst().map(KeepalivedImport::hostName).orElse(""))
            .toList();
    return Stream.of(ids, addresses)
        .filter(all -> !all.contains("") && Set.copyOf(all).size() == confs.size())
        .findFirst()
        .orElseGet(() -> IntStream.rangeClosed(1, confs.size()).mapToObj(i -> "node" + i).toList());
  }

  private static List<String> ownAddresses(Directive conf) {
    return conf.take("vrrp_instance").stream()
        .map(instance -> instance.value("unicast_src_ip", instance.value("mcast_src_ip", "")))
        .filter(ip -> !ip.isEmpty())
        .toList();
  }

  private static String hostName(String address) {
    return "ip-" + address.replaceAll("[.:]", "-");
  }

  private void addNode(String node, Directive conf) throws MalformedConfigurationException {
    confs.put(node, conf);
    Map<String, Integer> uses = new HashMap<>();
    Map<Directive, VrrpGroup> synced = new HashMap<>();
    for (Directive instance : conf.take("vrrp_instance")) {
      String id = instance.value("virtual_router_id", instance.word(1));
      Directive owner =
          conf.take("vrrp_sync_group").stream()
              .filter(sync ->
                  sync.items("group").stream()
                      .anyMatch(line -> line.words().contains(instance.word(1))))
              .findFirst()
              .orElse(instance);
      // An id may be used again on another interface.
      VrrpGroup group =
          routers.computeIfAbsent(
              id + "/" + uses.merge(id, 1, Integer::sum),
              _ ->
                  synced.computeIfAbsent(
                      owner,
                      _ ->
                          new VrrpGroup(
                              names.allocate(owner.word(1), owner.line()), remarks, finder)));
      boolean inSyncGroup = !owner.equals(instance);
      group.addInstance(node, conf, instance, inSyncGroup && !allowsWeights(owner));
      if (inSyncGroup) {
        group.addBlock(conf, owner, false);
      }
      instance.items("unicast_peer");
      reportRest(instance);
    }
  }

  private static boolean allowsWeights(Directive sync) {
    return !sync.take("sync_group_tracking_weight").isEmpty()
        || !sync.take("global_tracking").isEmpty();
  }

  /** Names the peers whose configuration was not given. A cluster has at least two nodes. */
  private List<String> missingPeers() {
    Directive first = confs.values().iterator().next();
    List<String> own =
        confs.values().stream().flatMap(conf -> ownAddresses(conf).stream()).toList();
    List<String> peers =
        first.take("vrrp_instance").stream()
            .map(instance -> instance.items("unicast_peer"))
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of())
            .stream()
            .map(line -> line.word(0))
            .filter(ip -> !ownAddresses(first).contains(ip))
            .toList();
    List<String> missing =
        (peers.isEmpty()
                ? Stream.of("peer")
                : peers.stream().filter(ip -> !own.contains(ip)).map(KeepalivedImport::hostName))
            .limit(Math.max(0, Math.max(1, peers.size()) + 1 - confs.size()))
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

  private void reportRest(Directive block) {
    for (Directive line : block.rest().toList()) {
      String keyword = line.word(0);
      if (!reported.add(line)) {
        continue;
      }
      if (keyword.matches(NOT_NEEDED)
          || (keyword.matches("(script_)?user") && line.word(1).equals("root"))) {
        remarks.in(line.file()).lineNotNeeded(line.line(), keyword);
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
            (keyword + " " + Quoting.redacted(keyword.replace("pass", "passw"), line.word(1)))
                .strip(),
            why(keyword));
      }
    }
  }

  private static String why(String keyword) {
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
