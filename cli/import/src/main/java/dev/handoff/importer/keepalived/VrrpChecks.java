package dev.handoff.importer.keepalived;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.text.Durations;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remark.Kind;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the tracked scripts and processes of one group into external services that are monitored on
 * every node. A node where one fails loses the group and cannot take it.
 *
 * <p>That is too strict for a weight that does not decide alone. Such checks become probes with
 * location rules, so that their weights add up.
 */
final class VrrpChecks {
  /** Without -x, pgrep and pkill also match a part of a name. */
  private static final Pattern PROCESS_CHECK_COMMAND =
      Pattern.compile("(?:\\S*/)?(?:killall -0|pkill -0 -x|pidof|pgrep -x) (\\w[\\w.-]*)");

  private static final String SHELLS = "(ba|da|k|z)?sh";

  /** What a check looks at. */
  private sealed interface CheckType {
    /** Passes while at least this many processes have the name. */
    record Processes(String name, int atLeast) implements CheckType {}

    /** Passes if the command exits with 0. */
    record Program(List<String> command) implements CheckType {}
  }

  /**
   * A check.
   *
   * @param weight the priority change; 0 if a failure is a fault
   * @param words the same check as a command, with the commands of its scripts
   * @param fall how many failures in a row count
   * @param failureTimeout how long a failure keeps the group away
   */
  private record TrackedCheck(
      Directive definition,
      int weight,
      CheckType type,
      CheckWords words,
      Duration interval,
      Duration timeout,
      int fall,
      Duration failureTimeout) {
    boolean hasSameSettingsAs(TrackedCheck other) {
      return type.equals(other.type)
          && interval.equals(other.interval)
          && timeout.equals(other.timeout)
          && fall == other.fall
          && weight == other.weight;
    }

    String name() {
      return definition.word(1);
    }

    List<String> command() {
      return words.commandLine();
    }

    String monitorYaml() {
      String check =
          switch (type) {
            case CheckType.Processes(String name, int atLeast) ->
                "process: {name: %s%s}"
                    .formatted(
                        Quoting.toYamlScalar(name), atLeast > 1 ? ", at-least: " + atLeast : "");
            case CheckType.Program(List<String> line) -> "command: " + toYamlList(line);
          };
      return "{%s, interval: %s, timeout: %s%s}"
          .formatted(
              check, Durations.format(interval), Durations.format(timeout), retrySettingsYaml());
    }

    /** Overrides Handoff's defaults: keepalived checks no sooner after a failure. */
    private String retrySettingsYaml() {
      if (fall == 1) {
        return type instanceof CheckType.Program ? ", fall: 1" : "";
      }
      return ", fall: %d, retry-interval: %s".formatted(fall, Durations.format(interval));
    }

    /** A new value is published after {@code fall} equal results, also when the check recovers. */
    List<Field> toProbeFields() {
      Duration dampen =
          fall == 1 ? Duration.ZERO : toClampedDuration((fall - 0.5) * interval.toMillis() / 1000);
      return List.of(
          Field.of("type", "command"),
          Field.of("command", toYamlList(command())),
          Field.of("result", "exit-code"),
          Field.of("interval", Durations.format(interval)),
          Field.of("timeout", Durations.format(timeout)),
          Field.of("dampen", Durations.format(dampen)));
    }
  }

  private final Remarks remarks;
  private final Source.Finder finder;
  private final CheckEffects effects;
  private final Map<String, List<Field>> probes = new LinkedHashMap<>();
  private final List<String> locations = new ArrayList<>();
  private final Map<String, TrackedCheck> checks = new LinkedHashMap<>();
  private final Map<String, Set<Directive>> nodeConfigsByCheck = new HashMap<>();
  private boolean hasIgnoredCheck;

  /** The sum of the scores of the checks that have become probes. */
  private int totalProbeScore;

  VrrpChecks(Remarks remarks, Source.Finder finder) {
    this.effects = new CheckEffects(remarks, finder);
    this.remarks = remarks;
    this.finder = finder;
  }

  /** Reads the checks of an instance or a sync group. A fixed priority ignores weighted scripts. */
  void readTrackedChecks(Directive nodeConfig, Directive block, boolean fixedPriority)
      throws MalformedConfigurationException {
    for (String kind : List.of("script", "process")) {
      for (Directive trackLine : block.takeBlockItems("track_" + kind)) {
        List<Directive> found =
            nodeConfig.takeChildren(
                kind.equals("script") ? "vrrp_script" : "vrrp_track_process", trackLine.word(0));
        if (found.isEmpty() || found.getFirst().takeValue(kind, "").isBlank()) {
          remarks.add(
              Kind.LEFT_OUT, trackLine, trackLine.word(0), "no check of that name is defined");
          continue;
        }
        // Such a script usually exits with 0 in any case, so its weight has never mattered.
        boolean stopsKeepalived =
            kind.equals("script")
                && effects.stopsKeepalived(found.getFirst(), found.getFirst().takeValue(kind, ""));
        if (Stream.concat(Stream.of(trackLine), found.getFirst().takeChildren("weight").stream())
                .anyMatch(line -> line.words().contains("reverse"))
            && !stopsKeepalived) {
          remarks.add(Kind.LEFT_OUT, trackLine, trackLine.word(0), "a monitor cannot be reversed");
          continue;
        }
        TrackedCheck check = parseCheck(found.getFirst(), trackLine, kind, stopsKeepalived);
        if (fixedPriority && kind.equals("script") && check.weight() != 0) {
          hasIgnoredCheck = true;
          remarks.add(
              Kind.NOT_NEEDED,
              trackLine,
              trackLine.word(0),
              "keepalived ignores a weighted script of an instance in a sync group or with priority 255");
        } else {
          addCheck(nodeConfig, trackLine.word(0), check);
          if (kind.equals("script")) {
            effects.reportSideEffects(
                check.definition(), Passwords.redact(check.definition().takeValue(kind, "")));
          }
        }
      }
    }
  }

  private void addCheck(Directive nodeConfig, String name, TrackedCheck check) {
    if (check.type() instanceof CheckType.Program) {
      reportCommandRunsAsRoot(check);
    }
    TrackedCheck existing = checks.putIfAbsent(name, check);
    nodeConfigsByCheck.computeIfAbsent(name, _ -> new HashSet<>()).add(nodeConfig);
    if (existing != null && !existing.hasSameSettingsAs(check)) {
      remarks.add(
          Kind.LEFT_OUT,
          check.definition(),
          name,
          "all nodes have the same checks: the spec has that of " + existing.definition().file());
    }
  }

  /** Reports that a check's command runs as root. */
  private void reportCommandRunsAsRoot(TrackedCheck check) {
    String program = check.command().getFirst();
    if (ShellCommand.baseName(program).matches(SHELLS)) {
      remarks.add(
          Kind.REVIEW,
          check.definition(),
          check.name(),
          "allowing %s in beacon.yaml lets a spec run everything as root: put this check into a script, and allow only that"
              .formatted(program));
    } else {
      remarks.add(
          Kind.NOTE,
          check.definition(),
          check.name(),
          "the beacon runs it as root; it must report by its exit code, not by stopping keepalived");
    }
  }

  private TrackedCheck parseCheck(
      Directive block, Directive trackLine, String kind, boolean ignoreWeight)
      throws MalformedConfigurationException {
    String originalText = block.takeValue(kind, "").strip();
    String text = Passwords.redact(originalText);
    if (!text.equals(originalText)) {
      remarks.add(
          Kind.LEFT_OUT,
          block,
          "the password of " + block.word(1),
          "every node and viewer can read a spec: put this check into a script that only root can read");
    }
    boolean isScript = kind.equals("script");
    int quorum = (int) block.takeNumber("quorum", 1);
    List<String> command =
        isScript ? parseCommandLine(text) : buildProcessCheckCommand(text, quorum);
    Matcher process = PROCESS_CHECK_COMMAND.matcher(isScript ? text : "pidof " + text);
    double interval = block.takeNumber("interval", 1);
    double timeout = block.takeNumber("timeout", interval);
    // A failure must still count when the next check has ended.
    double failureTimeout =
        Math.max(Math.max(10, 2 * interval + timeout), interval * block.takeNumber("rise", 1));
    int weight =
        (int)
            (trackLine.word(1).equals("weight")
                ? trackLine.parseNumberAt(2)
                : block.takeNumber("weight", 0));
    return new TrackedCheck(
        block,
        ignoreWeight ? 0 : Math.clamp(weight, -254, 254),
        process.matches()
            ? new CheckType.Processes(process.group(1), quorum)
            : new CheckType.Program(command),
        new CheckWords(
            command, isScript ? new ShellScan(block, text, finder).commands() : List.of()),
        toClampedDuration(interval),
        toClampedDuration(timeout),
        Math.clamp((long) block.takeNumber("fall", 1), 1, Monitor.Retry.MAX_FALL),
        toClampedDuration(failureTimeout));
  }

  private static List<String> parseCommandLine(String text) {
    List<String> words = ShellText.splitSimpleCommand(text);
    return words.isEmpty() || words.getFirst().isBlank() ? List.of("/bin/sh", "-c", text) : words;
  }

  private static List<String> buildProcessCheckCommand(String processName, int minProcesses) {
    return minProcesses > 1
        ? List.of("/bin/sh", "-c", "[ $(pgrep -cx \"$0\") -ge " + minProcesses + " ]", processName)
        : List.of("pidof", processName);
  }

  private static String toYamlList(List<String> words) {
    return words.stream().map(Quoting::toYamlScalar).toList().toString();
  }

  private static Duration toClampedDuration(double seconds) {
    return Duration.ofMillis(Math.clamp(Math.round(seconds * 1000), 100, 3_600_000));
  }

  /** Reports the checks that not all of these nodes track. */
  void reportChecksMissingOnSomeNodes(int nodeCount) {
    checks.forEach((name, check) -> {
      if (nodeConfigsByCheck.getOrDefault(name, Set.of()).size() < nodeCount) {
        remarks.add(
            Kind.LEFT_OUT,
            check.definition(),
            name,
            "only some nodes track it; here it counts on every node");
      }
    });
  }

  /** Returns whether a weighted check contains such an address. */
  boolean anyWeightedCheckMentions(Predicate<String> addressFilter) {
    return checks.values().stream()
        .filter(check -> check.weight() != 0)
        .anyMatch(check -> check.words().mentionsAddress(addressFilter));
  }

  /**
   * Turns the weighted checks into probes, unless one is the group's only check and always moves
   * it. Beside an unweighted check, its failure has to count for less than a fault.
   *
   * @param priorityGap the difference between the two highest priorities
   * @param mayExcludeNode whether the group preempts, and its checks can pass on a backup
   */
  void convertWeightedChecksToProbes(
      String group, int priorityGap, boolean mayExcludeNode, ImportedNames names) {
    List<TrackedCheck> weighted =
        checks.values().stream().filter(check -> check.weight() != 0).toList();
    for (TrackedCheck check : weighted) {
      String name = check.name();
      String description = name + ": weight " + check.weight();
      int score = Math.abs(check.weight());
      if (weighted.size() == 1 && checks.size() == 1 && mayExcludeNode && score > priorityGap) {
        remarks.add(
            Kind.CHANGED,
            check.definition(),
            description,
            "a node where the check fails gets the group only if no other node is left");
        return;
      }
      if (check.type() instanceof CheckType.Processes) {
        reportCommandRunsAsRoot(check); // As a monitor it would have needed no program.
      }
      // A penalty for a failure ranks the nodes like a bonus for a success, which never bans one.
      String attribute = names.allocateName("ok-" + name);
      probes.put(attribute, check.toProbeFields());
      locations.add(
          "{type: location, group: %s, rule: \"%s = 1\", score: %d}"
              .formatted(Quoting.toYamlScalar(group), attribute, score));
      checks.remove(name);
      totalProbeScore += score;
      remarks.add(
          Kind.CHANGED,
          check.definition(),
          description,
          "the probe "
              + attribute
              + " adds to a node's score while it passes, and 'fall' also stands for 'rise'");
    }
  }

  /**
   * Returns why none of the group's checks can move it; empty if one can, or if it has none. Call
   * it after {@link #convertWeightedChecksToProbes}.
   *
   * @param priorityGap the difference between the two highest priorities
   */
  Optional<String> ineffectiveChecksReason(int priorityGap, boolean preempts) {
    // Each tracked check that has not become a probe is a monitor, or is followed.
    if (nodeConfigsByCheck.size() > probes.size()) {
      return Optional.empty();
    }
    if (probes.isEmpty()) {
      return hasIgnoredCheck ? Optional.of("keepalived ignores their weights") : Optional.empty();
    }
    if (!preempts) {
      return Optional.of("with nopreempt, a weight takes the group from no owner");
    }
    return totalProbeScore > priorityGap
        ? Optional.empty()
        : Optional.of(
            "their weights add up to %d, and the priorities differ by %d"
                .formatted(totalProbeScore, priorityGap));
  }

  /** Returns the probes of the weighted checks, by attribute. */
  Map<String, List<Field>> probes() {
    return probes;
  }

  /** Returns the location rules for the {@link #probes}, as YAML. */
  List<String> locations() {
    return locations;
  }

  /** Takes the checks that name a unit which runs only on the owner: they become its monitors. */
  List<Field> takeMonitorsForUnit(String unit) {
    List<String> monitors = new ArrayList<>();
    for (TrackedCheck check :
        checks.values().stream().filter(c -> c.words().mentionsUnit(unit)).toList()) {
      // Such a script may also test whether a backup can take over, so it keeps barring a node.
      if (check.weight() == 0
          && check.words().scannedCommands().size() > 1
          && !check.words().hasUnitAsArgument(unit)) {
        remarks.add(
            Kind.REVIEW,
            check.definition(),
            check.name(),
            "it looks for %s, which is stopped on a backup. If it fails there, no node can take over: move that test into a vrrp_script of its own and import again"
                .formatted(unit));
        continue;
      }
      remarks.add(
          Kind.CHANGED,
          check.definition(),
          check.name(),
          "it monitors " + unit + ", which is restarted when it fails");
      monitors.add(check.monitorYaml());
      checks.remove(check.name());
    }
    return monitors.isEmpty() ? List.of() : List.of(Field.of("monitor", monitors.toString()));
  }

  /** Takes a check that asks whether its node is a database's primary: the group follows it. */
  List<Field> takeFollowsField() {
    for (TrackedCheck check : checks.values()) {
      if (check.weight() == 0 && check.words().isDatabasePrimaryCheck()) {
        checks.remove(check.name());
        remarks.add(
            Kind.CHANGED,
            check.definition(),
            check.name(),
            "it asks for a primary, so the group follows it; while no node passes, or several do, the address stays");
        return List.of(
            Field.of(
                "follows",
                "{command: %s, interval: %s, timeout: %s}"
                    .formatted(
                        toYamlList(check.command()),
                        Durations.format(check.interval()),
                        Durations.format(check.timeout()))));
      }
    }
    return List.of();
  }

  /** Returns the services for the weighted or the unweighted checks. */
  Map<String, List<Field>> toExternalServices(boolean weighted) {
    Map<String, List<Field>> services = new LinkedHashMap<>();
    checks.forEach((name, check) -> {
      if ((check.weight() != 0) == weighted) {
        services.put(
            name,
            List.of(
                Field.of("type", "external"),
                Field.of("runs", "everywhere"),
                Field.of("monitor", check.monitorYaml()),
                Field.of("migration-threshold", "1"),
                Field.of("failure-timeout", Durations.format(check.failureTimeout()))));
      }
    });
    return services;
  }
}
