package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.ImportedProtection;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Operation;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts what keeps a Pacemaker resource from running twice into the spec's protection. Even
 * without fencing, Pacemaker blocks a group whose stop has failed, and stops the resources of a
 * node that has lost the quorum. Handoff does neither unless the spec asks for it.
 */
final class FencingAndQuorum {

  /** The fewest nodes among which a majority can outvote a node that is cut off. */
  private static final int MIN_NODES_FOR_QUORUM = 3;

  private final Conversion conversion;
  private final Remarks remarks;
  private final Settings properties;
  private final List<Primitive> primitives;
  private final ImportedProtection protection;

  FencingAndQuorum(Conversion conversion) {
    this.conversion = conversion;
    this.remarks = conversion.remarks();
    this.properties = conversion.configuration().defaults().properties();
    this.primitives =
        conversion.configuration().resources().stream().flatMap(Entry::primitives).toList();
    this.protection = new ImportedProtection(remarks);
  }

  /** Returns whether this class converts or reports a cluster property. */
  static boolean handlesProperty(String name) {
    return name.matches("(fencing|stonith)-enabled|no-quorum-policy");
  }

  /**
   * Returns the top-level YAML lines of the protection, which are empty if the user must choose.
   */
  String convert(Layout layout, int nodeCount) throws MalformedConfigurationException {
    checkForData(layout);
    boolean fences = convertFencing();
    checkForWatchdog();
    convertQuorum(nodeCount, fences);
    List<Primitive> exclusive =
        primitives.stream().filter(p -> layout.runsOnlyOnOwner(p, conversion.names())).toList();
    if (fences) {
      exclusive.forEach(this::reportBlockingStop);
    } else if (protection.acceptsTwoCopies() && !exclusive.isEmpty()) {
      remarks.reportChanged(
          0,
          "a failed stop no longer blocks its group",
          "with 'self-fencing: {do: ignore}', another node starts the services, which may then run"
              + " twice; to prevent that, write 'do: stop' or 'fence: stop'");
    }
    return protection.choose();
  }

  /** Also counts the resources that were left out, because their user will replace them. */
  private void checkForData(Layout layout) {
    for (Primitive primitive : primitives) {
      protection.checkForStorage(primitive.id(), primitive.agent().type());
      if (!layout.runsEverywhereIds().contains(primitive.id())) {
        protection.checkForDatabase(primitive.id(), primitive.agent().type());
      }
    }
  }

  /**
   * Returns the fence devices in use. Pacemaker enables fencing by default, but can only fence if a
   * device is configured.
   */
  static List<Primitive> findFenceDevices(Configuration configuration)
      throws MalformedConfigurationException {
    Setting enabled = findFencingSwitch(configuration.defaults().properties());
    if (enabled != null && !Values.parseBoolean("stonith-enabled", enabled)) {
      return List.of();
    }
    return configuration.resources().stream()
        .flatMap(Entry::primitives)
        .filter(p -> p.agent().standard().equalsIgnoreCase("stonith"))
        .toList();
  }

  private static @Nullable Setting findFencingSwitch(Settings properties) {
    Setting renamed = properties.get("fencing-enabled");
    return renamed == null ? properties.get("stonith-enabled") : renamed;
  }

  /** Returns whether the cluster fences, and reports how fencing changes. */
  private boolean convertFencing() throws MalformedConfigurationException {
    List<Primitive> devices = conversion.fenceDevices();
    Setting enabled = findFencingSwitch(properties);
    if (!devices.isEmpty()) {
      protection.enableFencing();
      remarks.reportChanged(
          devices.getFirst().line(),
          "fencing by " + devices.getFirst().agent(),
          "the controller powers off the instance of an unreachable node: fence: stop. It needs a"
              + " permission for that, and you start the instance again: see 'handoff manual"
              + " split-brain'");
    } else if (enabled != null && Values.parseBoolean("stonith-enabled", enabled)) {
      protection.addRisk("the cluster has stonith-enabled=true without a device");
    }
    return !devices.isEmpty();
  }

  /** Reports a service whose failed stop blocked its group although the cluster could fence. */
  private void reportBlockingStop(Primitive primitive) {
    Setting onFail =
        primitive.operations().stream()
            .filter(operation -> operation.name().equals("stop"))
            .map(Operation::settings)
            .findFirst()
            .orElse(Settings.NONE)
            .withDefaults(conversion.configuration().defaults().operations())
            .get("on-fail");
    if (onFail != null && onFail.value().equalsIgnoreCase("block")) {
      remarks.reportChanged(
          onFail.line(),
          primitive.id() + ": stop on-fail=block",
          "the controller powers off a node that cannot stop the service, and moves the group");
    }
  }

  private void checkForWatchdog() {
    if (properties.isTrue("have-watchdog")
        || Stream.of("stonith-watchdog-timeout", "fencing-watchdog-timeout")
            .anyMatch(name -> !properties.value(name, "0").matches("0+[a-z]*"))) {
      protection.addRisk("the cluster has a watchdog");
    }
  }

  private void convertQuorum(int nodeCount, boolean fences) {
    Setting policy = properties.get("no-quorum-policy");
    boolean ignoresQuorum = policy != null && policy.value().equalsIgnoreCase("ignore");
    if (!fences && !ignoresQuorum && nodeCount >= MIN_NODES_FOR_QUORUM) {
      protection.addRisk("the cluster's " + nodeCount + " nodes rely on a quorum");
    } else if (policy != null) {
      String description = "property: no-quorum-policy=" + Quoting.truncate(policy.value());
      String reason = "nodes do not vote, the controller decides alone";
      if (ignoresQuorum) {
        remarks.reportNotNeeded(policy.line(), description, reason);
      } else {
        remarks.reportLeftOut(
            policy.line(),
            description,
            reason
                + "; to have a node that is cut off stop its groups, set self-fencing: {do: stop}");
      }
    }
  }
}
