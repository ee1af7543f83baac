package dev.handoff.commands.init;

import dev.handoff.config.Networks;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.importer.Importer;
import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.operator.Placeholders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts another cluster manager's configuration into a spec, and replaces the spec's
 * placeholders with real IDs. The replacement preserves the spec's comments and line numbers.
 */
final class ImportedSpec {

  private static final String FILL_IN_HINT = "fill in:";

  private final InitOptions options;
  private final IdLookup lookup;
  private final List<String> lines = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  ImportedSpec(InitOptions options, IdLookup lookup) {
    this.options = options;
    this.lookup = lookup;
  }

  Draft importDraft(CloudName cloud, Path file, String schemaComment)
      throws InvalidInputException, IOException {
    TargetCloud target = cloud == CloudName.aws ? TargetCloud.AWS : TargetCloud.OCI;
    ImportResult.Imported imported =
        switch (new Importer(file.toString(), ProjectFiles.SPEC, target).read(file)) {
          case ImportResult.Imported result -> result;
          case ImportResult.Refused refused -> throw new InvalidInputException(refused.reason());
        };
    if (!imported.problems().isEmpty()) {
      throw new InvalidInputException(
          "%s does not convert to a valid spec; run 'handoff import' and edit its output\n%s"
              .formatted(file, String.join("\n", imported.problems())));
    }
    lines.addAll(imported.spec().lines().toList());
    // Take the place of a comment that init's own next steps make needless, so that no line moves.
    lines.replaceAll(line -> line.startsWith("# Afterwards: ") ? schemaComment : line);
    notes.addAll(imported.remarks());
    ClusterSpec spec = Draft.parse(imported.spec(), List.of(), true).spec();
    fillInNodeIds(spec);
    fillInPublicIpIds(spec);
    fillInRouteTableIds(spec);
    if (!options.cluster.isEmpty()) {
      replaceClusterName(options.cluster);
    }
    List<List<String>> commands = Draft.commandsToAllow(spec);
    if (!commands.isEmpty()) {
      notes.add(
          "Check these imported commands. With their entries in beacon_settings, the nodes run them as root:"
              + commands.stream()
                  .map(command -> "\n    " + String.join(" ", command))
                  .collect(Collectors.joining()));
    }
    notes.add(
        "Stop the old cluster manager before 'handoff apply', or both will move the address. Put it into maintenance mode first, or it stops your services: see 'handoff manual from-pacemaker'.");
    return Draft.parse(String.join("\n", lines) + "\n", notes, imported.complete());
  }

  private void fillInNodeIds(ClusterSpec spec) throws InvalidInputException, IOException {
    Map<String, String> instancesByNode = NodeArguments.parse(options.nodes);
    List<String> names = spec.nodes().stream().map(NodeSpec::name).toList();
    for (String name : instancesByNode.keySet()) {
      Prompter.requireValid(
          name, names.contains(name), "an imported --node: " + String.join(", ", names));
    }
    for (NodeSpec node : spec.nodes()) {
      String instance = node.instance();
      if (instance == null) {
        throw new InvalidInputException(
            "the configuration has no address to move; use 'handoff import'");
      }
      NodeSpec found =
          lookup.resolveNode(
              node.name(),
              instancesByNode.getOrDefault(node.name(), isPlaceholder(instance) ? "" : instance));
      replaceId(instance, found.instance());
      if (isPlaceholder(node.networkInterface()) || !instance.equals(found.instance())) {
        replaceId(node.networkInterface(), found.networkInterface());
      }
    }
  }

  private void fillInPublicIpIds(ClusterSpec spec) throws InvalidInputException, IOException {
    List<Address> unresolvedIps =
        spec.addresses()
            .filter(address ->
                address instanceof Address.ElasticIp || address instanceof Address.PublicIp)
            .filter(address -> isPlaceholder(address.displayName()))
            .toList();
    if (!options.ip.isEmpty() && unresolvedIps.size() != 1) {
      throw new InvalidInputException(
          "--ip needs an import with one unknown public IP, but this has " + unresolvedIps.size());
    }
    for (Address address : unresolvedIps) {
      String id = address.displayName();
      String given =
          options.ip.isEmpty() && !options.offline ? findIpOnPlaceholderLine(id) : options.ip;
      replaceId(id, lookup.resolvePublicIpId(address.name(), given));
    }
  }

  /**
   * Returns the IPv4 address on the same line of the spec as the placeholder, or an empty string if
   * there is none. The importer writes the address there if the original configuration has the IP
   * but not its ID.
   */
  private String findIpOnPlaceholderLine(String placeholder) {
    return lines.stream()
        .filter(wholeWordPattern(placeholder).asPredicate())
        .flatMap(line -> Networks.IPV4.matcher(line).results())
        .map(match -> match.group())
        .findFirst()
        .orElse("");
  }

  private void fillInRouteTableIds(ClusterSpec spec) throws InvalidInputException, IOException {
    boolean foundPlaceholder = false;
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.Route route && isPlaceholder(route.tables().getFirst())) {
        replaceId(
            route.tables().getFirst(),
            String.join(", ", lookup.resolveRouteTableIds(route.name(), options.routeTables)));
        foundPlaceholder = true;
      }
    }
    if (!foundPlaceholder && !options.routeTables.isEmpty()) {
      throw new InvalidInputException(
          "the import has no route with unknown tables; remove --route-table");
    }
  }

  private void replaceId(@Nullable String oldId, @Nullable String newId) {
    if (oldId == null || newId == null || isPlaceholder(newId)) {
      return;
    }
    Pattern pattern = wholeWordPattern(oldId);
    for (int i = 0; i < lines.size(); i++) {
      Matcher match = pattern.matcher(lines.get(i));
      if (match.find()) {
        fillInLine(i, match.replaceFirst(Matcher.quoteReplacement(newId)));
      }
    }
  }

  private void replaceClusterName(String name) {
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith("cluster:")) {
        fillInLine(i, "cluster: " + Quoting.toYamlScalar(name));
      }
    }
  }

  /** Replaces a line, and removes the comment and the note that ask the user to fill it in. */
  private void fillInLine(int index, String line) {
    lines.set(index, line.replaceFirst(" +# " + FILL_IN_HINT + ".*", ""));
    String remark = ProjectFiles.SPEC + ":" + (index + 1) + ": " + FILL_IN_HINT;
    notes.removeIf(note -> note.startsWith(remark));
  }

  private static Pattern wholeWordPattern(String id) {
    return Pattern.compile("(?<![\\w.-])" + Pattern.quote(id) + "(?![\\w.:-])");
  }

  private static boolean isPlaceholder(@Nullable String id) {
    return id != null && id.contains(Placeholders.FILL_IN);
  }
}
