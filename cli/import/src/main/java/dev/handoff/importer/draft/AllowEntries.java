package dev.handoff.importer.draft;

import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.ui.operator.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the entries that a generated spec needs under {@code allow} in beacon.yaml. */
public final class AllowEntries {

  private AllowEntries() {}

  /** Returns each command line that a spec runs. */
  public static List<List<String>> listCommands(ClusterSpec spec) {
    List<List<String>> lines = new ArrayList<>();
    List<Monitor.Check> checks = new ArrayList<>();
    for (Service service : spec.groups().stream().flatMap(g -> g.services().stream()).toList()) {
      if (service.kind() instanceof ServiceType.Command hook) {
        lines.addAll(List.of(hook.start(), hook.stop(), hook.monitor()));
      } else if (service.kind() instanceof ServiceType.Supervised process) {
        lines.add(process.command());
      }
      lines.add(service.backupCheck());
      service.monitors().forEach(monitor -> checks.add(monitor.check()));
    }
    for (Probe probe : spec.probes()) {
      if (probe instanceof Probe.Primary primary) {
        checks.add(primary.check());
      } else if (probe instanceof Probe.Command command) {
        lines.add(command.command());
      }
    }
    for (Monitor.Check check : checks) {
      if (check instanceof Monitor.Check.Command(List<String> command)) {
        lines.add(command);
      }
    }
    return lines.stream().filter(line -> !line.isEmpty()).distinct().toList();
  }

  /**
   * Returns a message that shows the operator the {@code allow} key to add to beacon.yaml, as one
   * line of YAML. Returns empty if the spec needs no entries.
   */
  static Optional<String> describeEntries(ClusterSpec spec) {
    List<ServiceType.Ocf> agents =
        spec.groups().stream()
            .flatMap(group -> group.services().stream())
            .map(Service::kind)
            .filter(ServiceType.Ocf.class::isInstance)
            .map(ServiceType.Ocf.class::cast)
            .toList();
    List<String> keys = new ArrayList<>();
    addYamlListIfNotEmpty(
        keys, "commands", listCommands(spec).stream().map(AllowEntries::formatCommand));
    addYamlListIfNotEmpty(
        keys,
        "agents",
        agents.stream().map(ocf -> Json.write(ServiceType.Ocf.canonicalName(ocf.agent()))));
    addYamlListIfNotEmpty(
        keys,
        "parameters",
        agents.stream()
            .flatMap(ocf -> ocf.parameters().entrySet().stream())
            .map(AllowEntries::formatParameter));
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    String yaml = "allow: {" + String.join(", ", keys) + "}";
    String hint =
        yaml.contains("/" + Placeholders.FILL_IN + "/")
            ? " (replace /FILL-IN with the program's directory)"
            : "";
    return Optional.of(
        "before 'handoff apply', each node needs this in beacon.yaml, or in beacon_settings if you use 'handoff enroll'%s: %s"
            .formatted(hint, yaml));
  }

  private static void addYamlListIfNotEmpty(List<String> keys, String key, Stream<String> entries) {
    List<String> distinct = entries.distinct().toList();
    if (!distinct.isEmpty()) {
      keys.add(key + ": " + distinct);
    }
  }

  /**
   * Formats a command line as a YAML list for the {@code allow} key. A program without an absolute
   * path gets a placeholder directory, because the entry needs an absolute path and the import
   * cannot know where the program is installed.
   */
  private static String formatCommand(List<String> commandLine) {
    String program = commandLine.getFirst();
    String path = program.startsWith("/") ? program : "/" + Placeholders.FILL_IN + "/" + program;
    return Stream.concat(Stream.of(path), commandLine.stream().skip(1))
        .map(Json::write)
        .toList()
        .toString();
  }

  private static String formatParameter(Map.Entry<String, String> parameter) {
    return Json.write(parameter.getKey() + "=" + parameter.getValue());
  }
}
