package dev.handoff.importer.keepalived;

import dev.handoff.events.spec.ServiceType.Systemd;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedPrograms;
import dev.handoff.importer.draft.ImportedProtection;
import dev.handoff.importer.draft.KnownServer;
import dev.handoff.importer.draft.LinkDraft;
import dev.handoff.importer.draft.NodeInterface;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remark.Kind;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Builds one group of the spec from a VRRP instance, or from all instances of a sync group, as
 * configured on all nodes.
 */
final class VrrpGroup {
  private final String name;
  private final Remarks remarks;
  private final VrrpAddresses addresses;
  private final VrrpChecks checks;
  private final NotifyScripts scripts;
  private final Map<String, VrrpRole> roles = new LinkedHashMap<>();

  private Duration toleratedPause = LinkDraft.DEFAULT_PAUSE;

  VrrpGroup(String name, Remarks remarks, Source.Finder finder) {
    this.name = name;
    this.remarks = remarks;
    this.addresses = new VrrpAddresses(name, remarks);
    this.checks = new VrrpChecks(remarks, finder);
    this.scripts = new NotifyScripts(addresses, remarks, finder);
  }

  String name() {
    return name;
  }

  /** Returns the longest {@code preempt_delay} of the group's nodes, or zero if no node waits. */
  Duration preemptDelay() {
    return roles.values().stream()
        .map(VrrpRole::preemptDelay)
        .max(Duration::compareTo)
        .orElseThrow();
  }

  /** Returns the longest {@linkplain VrrpTiming#readToleratedPause pause} of the instances. */
  Duration toleratedPause() {
    return toleratedPause;
  }

  VrrpChecks checks() {
    return checks;
  }

  /** Records the storage and the databases that the group's notify scripts control. */
  void checkForData(ImportedProtection protection) {
    scripts.checkForData(protection);
  }

  boolean usesOci() {
    return addresses.usesOci();
  }

  /**
   * Adds a VRRP instance from one node's configuration to this group.
   *
   * @param syncGroupIgnoresWeights whether the instance is in a sync group that does not allow
   *     weighted checks
   */
  void addInstance(
      String node, Directive nodeConfig, Directive instance, boolean syncGroupIgnoresWeights)
      throws MalformedConfigurationException {
    VrrpRole role = VrrpRole.read(nodeConfig, instance);
    addChecksAndScripts(nodeConfig, instance, syncGroupIgnoresWeights || role.hasFixedPriority());
    instance
        .takeBlockItems("virtual_ipaddress")
        .forEach(ip -> addresses.addVirtualIp(nodeConfig, instance, ip));
    instance
        .takeBlockItems("virtual_ipaddress_excluded")
        .forEach(ip -> addresses.addVirtualIp(nodeConfig, instance, ip));
    if (role.master() && !instance.takeChildren("nopreempt").isEmpty()) {
      remarks.add(
          Kind.NOT_NEEDED,
          instance.takeChildren("nopreempt").getFirst(),
          "nopreempt",
          "keepalived ignores it with state MASTER or priority 255");
    }
    VrrpRole existingRole = roles.putIfAbsent(node, role);
    if (existingRole != null
        && (existingRole.priority() != role.priority()
            || existingRole.preempts() != role.preempts())) {
      remarks.add(
          Kind.CHANGED,
          instance,
          instance.word(1),
          "its group has the priority and the preemption of " + existingRole.instance().word(1));
    }
    Duration pause = VrrpTiming.readToleratedPause(nodeConfig, instance, remarks);
    toleratedPause = Collections.max(List.of(toleratedPause, pause));
  }

  /**
   * Adds the checks and scripts of an instance or a sync group.
   *
   * @param fixedPriority whether keepalived ignores the block's weighted scripts
   */
  void addChecksAndScripts(Directive nodeConfig, Directive block, boolean fixedPriority)
      throws MalformedConfigurationException {
    remarks.setSubject(name);
    checks.readTrackedChecks(nodeConfig, block, fixedPriority);
    scripts.collectCommands(nodeConfig, block);
  }

  /**
   * Converts the group into spec fields, or returns an empty list if the group has no resources.
   *
   * @param nodes all nodes of the spec, each with its keepalived.conf if the user supplied one
   */
  List<Field> convertToFields(
      ImportedNames names,
      NodeInterface nodeInterface,
      ImportedPrograms programs,
      Map<String, Optional<Directive>> nodes) {
    remarks.setSubject(name);
    NotifyScripts.Units scriptUnits = scripts.convert();
    addresses.bindElasticIps(nodes);
    addresses.checkAndDropFixedRoutes(roles.size(), nodeInterface);
    VrrpElection election = VrrpElection.among(roles.values());
    VrrpRole preferredRole = election.preferred();
    checks.reportChecksMissingOnSomeNodes(roles.size());
    NotifyScripts.Units units =
        new NotifyScripts.Units(
            claimUnitsForGroup(scriptUnits.onOwner(), programs, preferredRole.instance()),
            claimUnitsForGroup(scriptUnits.everywhere(), programs, preferredRole.instance()));
    List<Field> groupFields = new ArrayList<>(checks.takeFollowsField());
    Map<String, List<Field>> services = convertUnitsToServices(units);
    // Do not let a weighted check exclude a node if the check may depend on a unit or an address
    // that only the owner has. The check could then fail on every backup.
    boolean mayExcludeNode =
        election.roles().getLast().preempts()
            && scriptUnits.onOwner().isEmpty()
            && !checks.anyWeightedCheckMentions(addresses::hasPrivateIp);
    checks.reportWeightsThatCannotMoveGroup(election);
    checks.convertWeightedChecksToProbes(name, election.margin(), mayExcludeNode, names);
    Map<String, List<Field>> resources = new LinkedHashMap<>();
    BiConsumer<String, List<Field>> addResource =
        (id, fields) -> resources.put(names.allocateNameForId(id, 0), fields);
    remarks.setFile(preferredRole.instance().file());
    // List the unweighted checks before the addresses, so that a failure excludes even the last
    // remaining node, as keepalived's FAULT state does. List the weighted checks after the
    // addresses, because a weight never excludes a node in keepalived.
    checks.toExternalServices(false).forEach(addResource);
    addresses
        .toResourceFields()
        .forEach(fields ->
            resources.put(names.allocateName(name + "-" + fields.getFirst().yaml()), fields));
    services.forEach(addResource);
    checks.toExternalServices(true).forEach(addResource);
    if (addresses.toResourceFields().isEmpty()) {
      remarks.add(
          Kind.LEFT_OUT, preferredRole.instance(), name, "no address was found for it: add one");
    }
    if (resources.isEmpty()) {
      return List.of();
    }
    names.register(name, new ImportedNames.SpecName(name, name, -1));
    groupFields.add(Field.of("resource-stickiness", election.anyNodePreempts() ? "0" : "INFINITY"));
    addStickinessOnce(resources, election.leadAsStickiness());
    reportMixedPreemption(election);
    groupFields.add(Field.of("resources", resources));
    return List.copyOf(groupFields);
  }

  /**
   * Gives a positive stickiness to the first resource that runs only on the owner. The group's own
   * value is no substitute, because it counts once for each resource.
   */
  private static void addStickinessOnce(Map<String, List<Field>> resources, int stickiness) {
    for (Map.Entry<String, List<Field>> resource : resources.entrySet()) {
      if (stickiness > 0 && !resource.getValue().contains(Field.of("runs", "everywhere"))) {
        List<Field> fields = new ArrayList<>(resource.getValue());
        fields.add(Field.of("resource-stickiness", Integer.toString(stickiness)));
        resource.setValue(fields);
        return;
      }
    }
  }

  private void reportMixedPreemption(VrrpElection election) {
    for (VrrpRole role : election.roles()) {
      if (election.anyNodePreempts() && !role.preempts()) {
        remarks.add(
            Kind.CHANGED,
            role.instance(),
            name + ": nopreempt",
            "another node preempts, so this node too takes over from an owner whose score falls below its own");
      }
    }
  }

  /**
   * Claims the systemd units for this group, and returns those that were still unclaimed. Reports
   * each unit that an earlier group already runs.
   */
  private Set<String> claimUnitsForGroup(
      Set<String> units, ImportedPrograms programs, Directive instance) {
    Set<String> claimedUnits = new LinkedHashSet<>();
    for (String unit : units) {
      programs
          .claim(new Systemd(unit), name)
          .ifPresentOrElse(
              otherGroup ->
                  remarks.add(
                      Kind.LEFT_OUT,
                      instance,
                      "the unit " + unit,
                      ImportedPrograms.describeDuplicate(otherGroup)),
              () -> claimedUnits.add(unit));
    }
    return claimedUnits;
  }

  private Map<String, List<Field>> convertUnitsToServices(NotifyScripts.Units units) {
    Map<String, List<Field>> services = new LinkedHashMap<>();
    for (String unit : units.everywhere()) {
      services.put(unit, convertUnitToService(unit, true));
    }
    for (String unit : units.onOwner()) {
      services.put(unit, convertUnitToService(unit, false));
    }
    return services;
  }

  private List<Field> convertUnitToService(String unit, boolean runsEverywhere) {
    List<Field> fields =
        new ArrayList<>(
            List.of(Field.of("type", "systemd"), Field.of("unit", Quoting.toYamlScalar(unit))));
    fields.addAll(
        runsEverywhere
            ? List.of(Field.of("runs", "everywhere"))
            : checks.takeMonitorsForUnit(unit));
    KnownServer server = KnownServer.forUnit(unit);
    server.startTimeout().ifPresent(timeout -> fields.add(Field.of("start-timeout", timeout)));
    server
        .stopTimeout(runsEverywhere)
        .ifPresent(timeout -> fields.add(Field.of("stop-timeout", timeout)));
    return fields;
  }

  /**
   * Returns the YAML of the group's location constraint for a node. The score follows from the
   * node's VRRP priority.
   *
   * @param hasConfig whether the user supplied the node's keepalived.conf. If not, the priority is
   *     guessed.
   */
  String locationConstraintYaml(String node, boolean hasConfig) {
    VrrpRole role = roles.get(node);
    VrrpRole other = roles.values().iterator().next();
    String score =
        role != null
            ? "" + VrrpElection.among(roles.values()).scoreOf(role)
            : hasConfig ? "-INFINITY" : "" + (other.priority() + (other.master() ? -1 : 1));
    return "{type: location, group: %s, node: %s, score: %s}"
        .formatted(Quoting.toYamlScalar(name), Quoting.toYamlScalar(node), score);
  }
}
