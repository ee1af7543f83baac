package dev.handoff.lab.scenario;

import dev.handoff.config.Fields;
import dev.handoff.config.Formats;
import dev.handoff.config.Place;
import dev.handoff.config.Problems;
import dev.handoff.config.Suggestion;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.lab.LabPools;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates the names in a scenario against its spec. */
final class SpecNames {

  private final ClusterSpec spec;
  private final Problems problems;

  SpecNames(ClusterSpec spec, Problems problems) {
    this.spec = spec;
    this.problems = problems;
  }

  String readNode(Fields fields) {
    return readDeclaredName(fields, "node", "node", nodeNames());
  }

  @Nullable String readOptionalNode(Fields fields) {
    return fields.optionalValue("node") == null ? null : readNode(fields);
  }

  void checkNode(Place place, String name) {
    checkIsDeclared(place, "node", name, nodeNames());
  }

  private List<String> nodeNames() {
    return spec.nodes().stream().map(NodeSpec::name).toList();
  }

  String readGroup(Fields fields) {
    return readGroup(fields, "group");
  }

  String readGroup(Fields fields, String key) {
    return readDeclaredName(
        fields, key, "group", spec.groups().stream().map(GroupSpec::name).toList());
  }

  String readGroupWithFollows(Fields fields) {
    List<String> following =
        spec.groups().stream()
            .map(GroupSpec::name)
            .filter(g -> spec.followedBy(g).isPresent())
            .toList();
    return readDeclaredName(fields, "group", "group with 'follows'", following);
  }

  /** Returns the node names under the key {@code nodes}, or an empty list if the key is absent. */
  List<String> readNodeList(Fields fields) {
    List<String> named =
        fields.optionalValue("nodes") == null
            ? List.of()
            : fields.readTextList("nodes", Formats.ANY, "[node-a]");
    named.forEach(node -> checkNode(fields.placeOf("nodes"), node));
    return named;
  }

  String readService(Fields fields) {
    return readService(fields, "resource");
  }

  String readService(Fields fields, String key) {
    return readDeclaredName(fields, key, "service", namesOf(Service.class));
  }

  /**
   * Reads the name of a node attribute, and reports a problem if no probe publishes that attribute.
   */
  String readAttribute(Fields fields) {
    List<String> published = spec.namedProbes().map(Probe::name).toList();
    return readDeclaredName(fields, "attribute", "probe", published);
  }

  boolean hasProbes() {
    return !spec.probes().isEmpty();
  }

  String readAddress(Fields fields, String key) {
    return readDeclaredName(fields, key, "address", namesOf(Address.class));
  }

  /**
   * Reads the name of an address or a service, and reports a problem if the spec does not declare
   * it.
   */
  String readResource(Fields fields, String key) {
    return readDeclaredName(fields, key, "resource", namesOf(Resource.class));
  }

  private List<String> namesOf(Class<? extends Resource> kind) {
    return spec.groups().stream()
        .flatMap(group -> group.resources().stream())
        .filter(kind::isInstance)
        .map(Resource::name)
        .toList();
  }

  private String readDeclaredName(
      Fields fields, String key, String kind, List<String> declaredNames) {
    String name = fields.readText(key, Formats.ANY);
    checkIsDeclared(fields.placeOf(key), kind, name, declaredNames);
    return name;
  }

  private void checkIsDeclared(Place place, String kind, String name, List<String> declaredNames) {
    boolean isPoolMember = kind.equals("node") && LabPools.isMemberName(spec, name);
    if (!name.isEmpty() && !declaredNames.contains(name) && !isPoolMember) {
      problems.add(
          place,
          "the spec has no " + kind + " called " + Problems.quote(name),
          declaredNames.isEmpty()
              ? "it has none"
              : Suggestion.describeAlternatives(name, declaredNames));
    }
  }
}
