package dev.handoff.config;

import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records the names of a spec's nodes, groups, resources and probes, and reports malformed or
 * duplicate names.
 */
final class Names {

  private static final String UNIQUE_NAMES_HINT = "names must be unique in a cluster";

  private final Problems problems;
  private final Map<String, Place> nodes = new LinkedHashMap<>();
  private final Map<String, Place> groups = new LinkedHashMap<>();
  private final Map<String, Place> probes = new LinkedHashMap<>();
  private final Map<String, ResourceDeclaration> resources = new LinkedHashMap<>();

  private record ResourceDeclaration(Place place, String group, boolean runsEverywhere) {}

  Names(Problems problems) {
    this.problems = problems;
  }

  /**
   * Declares all names of a spec or plan that was not read from a YAML file, and therefore has no
   * positions.
   */
  void declareAll(List<NodeSpec> allNodes, List<GroupSpec> allGroups, List<Probe> allProbes) {
    allNodes.forEach(node -> declareNode(node.name(), Place.START));
    for (GroupSpec group : allGroups) {
      declareGroup(group.name(), Place.START);
      group.resources().forEach(r -> declareResource(r.name(), Place.START, group.name(), r));
    }
    for (Probe probe : allProbes) {
      if (!(probe instanceof Probe.Primary)) {
        declareProbe(probe.name(), Place.START);
      }
    }
  }

  void declareNode(String name, Place place) {
    checkNameIsValidAndUnique(
        "node", name, place, Formats.NODE_NAME, nodes.putIfAbsent(name, place));
  }

  void declareGroup(String name, Place place) {
    checkNameIsValidAndUnique("group", name, place, Formats.NAME, groups.putIfAbsent(name, place));
  }

  void declareProbe(String name, Place place) {
    checkNameIsValidAndUnique(
        "probe", name, place, Formats.ATTRIBUTE, probes.putIfAbsent(name, place));
  }

  /**
   * Declares a resource, and reports a problem if its name is already used in the cluster. As an
   * exception, several groups may share a service that runs everywhere; {@link ProgramChecks}
   * validates shared services.
   *
   * @param resource the resource, or null if its definition could not be read
   */
  void declareResource(String name, Place place, String group, @Nullable Resource resource) {
    boolean runsEverywhere =
        resource instanceof Service service && service.runs() == Service.Runs.EVERYWHERE;
    ResourceDeclaration firstDeclaration =
        resources.putIfAbsent(name, new ResourceDeclaration(place, group, runsEverywhere));
    checkNameIsValidAndUnique("resource", name, place, Formats.NAME, null);
    if (firstDeclaration == null
        || (runsEverywhere
            && firstDeclaration.runsEverywhere()
            && !firstDeclaration.group().equals(group))) {
      return;
    }
    reportDuplicateName(
        "resource",
        name,
        place,
        firstDeclaration.place(),
        resource instanceof Service
            ? UNIQUE_NAMES_HINT
                + ", but groups can share a service that has 'runs: everywhere' in each"
            : UNIQUE_NAMES_HINT);
  }

  private void checkNameIsValidAndUnique(
      String kind, String name, Place place, Formats format, @Nullable Place firstDeclaration) {
    String quoted = Problems.quote(name);
    if (!format.matches(name)) {
      problems.add(
          place, "the name of a " + kind + " cannot be " + quoted, format.describeAllowedValues());
    }
    if (firstDeclaration != null) {
      reportDuplicateName(kind, name, place, firstDeclaration, UNIQUE_NAMES_HINT);
    }
  }

  private void reportDuplicateName(
      String kind, String name, Place place, Place firstDeclaration, String hint) {
    String where = place.equals(Place.START) ? "" : ", first at " + firstDeclaration;
    problems.add(place, kind + " " + Problems.quote(name) + " is declared twice" + where, hint);
  }

  /**
   * Reports each resource that has the name of a group other than its own. Call this after all
   * groups are declared, because the group may appear later in the file than the resource.
   */
  void checkResourceGroupNameClashes() {
    resources.forEach((name, resource) -> {
      Place group = groups.get(name);
      if (group != null && !resource.group().equals(name)) {
        problems.add(
            resource.place(),
            "resource " + Problems.quote(name) + " has the same name as the group at " + group,
            UNIQUE_NAMES_HINT);
      }
    });
  }

  /** Returns the position of a node's declaration in the file. */
  Place placeOfNode(String node) {
    return nodes.getOrDefault(node, Place.START);
  }

  /** Returns the position of a group's declaration in the file. */
  Place placeOfGroup(String group) {
    return groups.getOrDefault(group, Place.START);
  }

  /** Returns the position of a resource's declaration in the file. */
  Place placeOfResource(String resource) {
    ResourceDeclaration declared = resources.get(resource);
    return declared == null ? Place.START : declared.place();
  }

  Set<String> nodes() {
    return nodes.keySet();
  }

  Set<String> groupsAndResources() {
    Set<String> both = new LinkedHashSet<>(groups.keySet());
    both.addAll(resources.keySet());
    return both;
  }
}
