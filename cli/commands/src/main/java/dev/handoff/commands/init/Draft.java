package dev.handoff.commands.init;

import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.ui.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A valid spec that may still have placeholders.
 *
 * @param text the content of cluster.yaml
 * @param notes what the user should read before applying it
 * @param complete false if an import left something out
 */
record Draft(String text, ClusterSpec spec, List<String> notes, boolean complete) {

  /** Validates a spec. An error quotes the line, because the file is not written. */
  static Draft of(String text, List<String> notes, boolean complete) throws InvalidInputException {
    return switch (SpecReader.read(ProjectFiles.SPEC, text)) {
      case SpecResult.Valid valid ->
          new Draft(
              text,
              valid.spec(),
              Stream.concat(notes.stream(), valid.warnings().stream()).toList(),
              complete);
      case SpecResult.Invalid invalid -> {
        SpecProblem problem = invalid.problems().getFirst();
        String line = text.lines().skip(problem.line() - 1L).findFirst().orElse("");
        throw new InvalidInputException(
            "the spec would be invalid, so nothing was written\n"
                + problem
                + "\n  "
                + line.strip());
      }
    };
  }

  /**
   * Returns each command line of a spec, which the nodes must allow. A program without a path is
   * left out, because only a node knows where it is.
   */
  static List<List<String>> commandsOf(ClusterSpec spec) {
    List<List<String>> lines = new ArrayList<>();
    List<Monitor.Check> checks = new ArrayList<>();
    for (Service service : spec.groups().stream().flatMap(g -> g.services().stream()).toList()) {
      if (service.kind() instanceof Kind.Command hook) {
        lines.addAll(List.of(hook.start(), hook.stop(), hook.monitor()));
      } else if (service.kind() instanceof Kind.Supervised process) {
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
    return lines.stream()
        .filter(line -> !line.isEmpty() && line.getFirst().startsWith("/"))
        .distinct()
        .toList();
  }

  /** Quotes a value unless both Handoff and Terraform read it as this text. */
  static String scalar(String value) {
    boolean plain =
        value.matches("[A-Za-z][\\w.@-]*|\\d+(\\.\\d+){3}(/\\d+)?")
            && !value.matches("(?i)y|n|yes|no|on|off|true|false|null");
    return plain ? value : "'" + value.replace("'", "''") + "'";
  }
}
