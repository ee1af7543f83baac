package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.NodeSelector;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Clone;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts the Pacemaker resources that Handoff does not place on a single node, and removes them
 * from the {@link Layout}. Ping resources become probes, fence devices become {@code fence: stop},
 * and plain clones become services with {@code runs: everywhere}.
 */
final class Clones {
  private final Configuration configuration;
  private final Remarks remarks;
  private final Layout layout;
  private final Probes probes;

  Clones(Conversion conversion, Layout layout, Probes probes) {
    this.configuration = conversion.configuration();
    this.remarks = conversion.remarks();
    this.layout = layout;
    this.probes = probes;
  }

  void convert() throws MalformedConfigurationException {
    List<Clone> plainClones = new ArrayList<>();
    for (Entry entry : List.copyOf(layout.entries())) {
      remarks.setSubject(entry.id());
      List<String> unsupportedReasons =
          entry instanceof Clone clone ? unsupportedReasons(clone) : List.of();
      if (entry.primitives().allMatch(p -> p.agent().standard().equals("stonith"))) {
        removeReplacedResource(entry, "the controller fences through the cloud, without a device");
      } else if (!unsupportedReasons.isEmpty()) {
        layout.entries().remove(entry);
        String agents =
            entry.primitives().map(p -> p.id() + " " + p.agent()).collect(Collectors.joining(", "));
        remarks.reportLeftOut(
            entry.line(),
            "clone %s (%s)".formatted(entry.id(), agents),
            String.join("; ", unsupportedReasons));
      } else if (entry.primitives().allMatch(Probes::isPingResource)) {
        convertPingsToProbes(entry);
        reportNodesWithoutLocation(entry);
        Probes.reportMetaAttributesNotNeeded(entry, remarks);
        removeReplacedResource(entry, "a probe runs on every node");
      } else if (entry instanceof Clone clone) {
        convertPingsToProbes(clone);
        reportNodesWithoutLocation(clone);
        plainClones.add(clone);
      }
    }
    for (Clone clone : plainClones) {
      new EverywhereServices(configuration, layout, remarks).convertClone(clone);
    }
  }

  private void convertPingsToProbes(Entry entry) throws MalformedConfigurationException {
    for (Primitive ping : entry.primitives().filter(Probes::isPingResource).toList()) {
      probes.convertPing(ping);
      layout.replacedIds().add(ping.id());
    }
  }

  private void removeReplacedResource(Entry entry, String reason)
      throws MalformedConfigurationException {
    Set<String> ids = Layout.selfAndMemberIds(entry);
    layout.entries().remove(entry);
    layout.replacedIds().addAll(ids);
    remarks.reportChanged(entry.line(), entry.id(), reason);
    for (ConfiguredConstraint constraint : layout.takeConstraints(ids)) {
      boolean isOwnConstraint = ids.contains(constraint.resourceIds().getFirst());
      boolean redundant =
          isOwnConstraint
              ? !entry.primitives().allMatch(Probes::isPingResource)
                  || constraint.score().value() >= 0
              : constraint instanceof Order
                  || (entry instanceof Clone && Layout.isMandatory(constraint));
      remarks.setSubject(constraint.resourceIds().getFirst());
      if (redundant) {
        remarks.reportNotNeeded(constraint, reason);
      } else {
        remarks.reportLeftOut(constraint, reason);
      }
    }
  }

  private static boolean hasUnsupportedAgent(Primitive primitive) {
    return primitive.agent().standard().equals("ocf")
        && !Probes.isPingResource(primitive)
        && UnsupportedAgents.findReason(primitive.agent()) != null;
  }

  /** Returns all reasons why a clone cannot be a plain service on every node. */
  private List<String> unsupportedReasons(Clone clone) throws MalformedConfigurationException {
    List<String> reasons = new ArrayList<>();
    Settings meta = clone.meta();
    Setting max = meta.get("clone-max");
    if (clone.promotable()) {
      reasons.add(
          "it is promotable, and a spec has no roles (let another program, such as Patroni or"
              + " Sentinel, elect the primary, and give the address's group a 'follows' check)");
    }
    if (meta.isTrue("globally-unique")) {
      reasons.add("its instances differ (globally-unique)");
    }
    if (meta.isTrue("notify")
        && clone
            .primitives()
            .anyMatch(p -> p.agent().standard().equals("ocf") && !Probes.isPingResource(p))) {
      reasons.add("its agent expects notifications");
    }
    if (max != null
        && Values.parseScore(clone.id() + ": clone-max", max).value()
            < (configuration.nodes().isEmpty() ? 2 : configuration.nodes().size())) {
      reasons.add("it runs on only some nodes (clone-max)");
    }
    if (clone.primitives().anyMatch(ImportedAddresses::isAddress)) {
      reasons.add("a cloud routes an address to one node only");
    }
    if (clone.primitives().anyMatch(p -> UnsupportedAgents.needsCorosync(p.agent()))) {
      reasons.add("it needs Corosync");
    } else if (clone.primitives().allMatch(Clones::hasUnsupportedAgent)) {
      clone
          .primitives()
          .map(p -> UnsupportedAgents.findReason(p.agent()))
          .distinct()
          .forEach(reasons::add);
    }
    if (clone
        .primitives()
        .anyMatch(p ->
            EverywhereServices.inheritedMetaAttributes(p, clone)
                .withDefaults(configuration.defaults().meta())
                .value("target-role", "")
                .equalsIgnoreCase("Stopped"))) {
      reasons.add("it is stopped");
    }
    return reasons;
  }

  /**
   * Reports a resource that lacks a location constraint for some nodes of an opt-in cluster ({@code
   * symmetric-cluster=false}). Pacemaker needs such a constraint to run the resource on a node, but
   * the imported resource runs on every node.
   */
  private void reportNodesWithoutLocation(Entry entry) throws MalformedConfigurationException {
    List<String> nodesWithoutLocation =
        new ArrayList<>(configuration.nodes().stream().map(Entry.Node::name).toList());
    for (ConfiguredConstraint constraint : layout.constraints()) {
      if (constraint instanceof Location location
          && Layout.selfAndMemberIds(entry).contains(location.resource())
          && location.nodeSelector() instanceof NodeSelector.OnNode(String node)) {
        nodesWithoutLocation.remove(node);
      }
    }
    if (layout.isOptInCluster() && !nodesWithoutLocation.isEmpty()) {
      remarks.reportLeftOut(
          entry.line(),
          entry.id() + " has no location that names " + String.join(", ", nodesWithoutLocation),
          "it runs on every node, despite symmetric-cluster=false");
    }
  }
}
