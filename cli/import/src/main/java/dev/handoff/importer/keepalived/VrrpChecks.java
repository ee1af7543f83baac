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
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the scripts and processes that keepalived tracks for one group into external services
 * that are monitored on every node. If such a check fails on a node, the group leaves that node and
 * cannot move to it.
 *
 * <p>That behaviour is too strict for a check whose weight alone would not move the group. Those
 * checks become probes with location rules instead, so that their weights add up.
 */
final class VrrpChecks {
  /**
   * Matches a command that only tests for a process with an exact name, which group 1 captures.
   * {@code pgrep} and {@code pkill} must have {@code -x}, because they otherwise also match a part
   * of a name.
   */
  private static final Pattern PROCESS_CHECK_COMMAND =
      Pattern.compile("(?:\\S*/)?(?:killall -0|pkill -0 -x|pidof|pgrep -x) (\\w[\\w.-]*)");

  private static final String SHELLS = "(ba|da|k|z)?sh";

  private static final String REMOVE_WEIGHT_ADVICE =
      ". If its failure should move the group, remove its weight and import again";

  /** The kind of test that a check performs: counting processes, or running a command. */
  private sealed interface CheckType {
    /** A check that passes while at least {@code atLeast} processes with this name are running. */
    record Processes(String name, int atLeast) implements CheckType {}

    /** A check that passes if the command exits with 0. */
    record Program(List<String> command) implements CheckType {}
  }

  /**
   * A script or process check that keepalived tracks.
   *
   * @param weight the amount by which the check changes the node's priority, or 0 if a failure puts
   *     the node into the FAULT state
   * @param words the check expressed as a command line, with the commands of the scripts that it
   *     runs
   * @param fall the number of consecutive failures after which the check is considered failed
   * @param failureTimeout how long a failure keeps the group off the node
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

    /**
     * Returns the YAML for the monitor's {@code fall} and {@code retry-interval}. These override
     * Handoff's defaults, because keepalived does not shorten its interval after a failure.
     */
    private String retrySettingsYaml() {
      if (fall == 1) {
        return type instanceof CheckType.Program ? ", fall: 1" : "";
      }
      return ", fall: %d, retry-interval: %s".formatted(fall, Durations.format(interval));
    }

    /**
     * Returns the spec fields that run this check as a probe. The probe's {@code dampen} time is
     * chosen so that its value changes after {@code fall} equal results, both on failure and on
     * recovery.
     */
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

  VrrpChecks(Remarks remarks, Source.Finder finder) {
    this.effects = new CheckEffects(remarks, finder);
    this.remarks = remarks;
    this.finder = finder;
  }

  /**
   * Reads the checks that a VRRP instance or sync group tracks.
   *
   * @param fixedPriority whether keepalived never adjusts the block's priority, and therefore
   *     ignores its weighted scripts
   */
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
        // Ignore the weight of a script that stops keepalived. Such a script usually exits with 0
        // even after a failure, so its weight had no effect.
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
          remarks.add(
              Kind.REVIEW,
              trackLine,
              trackLine.word(0),
              "keepalived ignores a weighted script of an instance in a sync group or with priority 255"
                  + REMOVE_WEIGHT_ADVICE);
        } else {
          addCheck(nodeConfig, trackLine.word(0), check);
          if (kind.equals("script")) {
            effects.reportSideEffects(
                check.definition(), Quoting.withoutSecrets(check.definition().takeValue(kind, "")));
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
    String text = Quoting.withoutSecrets(originalText);
    if (!text.equals(originalText)) {
      remarks.add(
          Kind.LEFT_OUT,
          block,
          "the password of " + block.word(1),
          "every node and viewer can read a spec: put this check into a script that only root can read");
    }
    boolean isScript = kind.equals("script");
    if (isScript) {
      reportWordsAfterCommand(block);
    } else {
      reportProcessArguments(block);
    }
    reportDelayedFirstPass(block);
    int quorum = (int) block.takeNumber("quorum", 1);
    List<String> command =
        isScript ? parseCommandLine(text) : buildProcessCheckCommand(text, quorum);
    Matcher process = PROCESS_CHECK_COMMAND.matcher(isScript ? text : "pidof " + text);
    double interval = block.takeNumber("interval", 1);
    double timeout = block.takeNumber("timeout", interval);
    // Make the failure timeout long enough that a failure does not expire before the next check has
    // finished.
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

  /**
   * Marks a script whose command is not one word or one quoted text, for example because a
   * parameter has put further quotes into it. The rest is not shown, because it may be a password.
   */
  private void reportWordsAfterCommand(Directive block) {
    for (Directive line : block.takeChildren("script")) {
      if (line.words().size() > 2) {
        remarks.add(
            Kind.LEFT_OUT,
            line,
            "the end of the command of " + block.word(1),
            "put the whole command into one pair of double quotes, with none inside, and import again");
      }
    }
  }

  /** Marks a process with arguments, because a monitor compares only the name of a process. */
  private void reportProcessArguments(Directive block) {
    for (Directive line : block.takeChildren("process")) {
      if (line.words().size() > 2 || line.word(1).strip().contains(" ")) {
        remarks.add(
            Kind.LEFT_OUT,
            line,
            "the arguments of " + block.word(1),
            "any process of this program now passes the check: give the monitor a pid-file, or check the server's port");
      }
    }
  }

  /**
   * Marks {@code init_fail} where it delays a node. With it, a script must pass {@code rise} times
   * after keepalived's start, and without it only once.
   */
  private void reportDelayedFirstPass(Directive block) throws MalformedConfigurationException {
    if (block.takeNumber("rise", 1) > 1) {
      for (Directive line : block.takeChildren("init_fail")) {
        remarks.add(
            Kind.LEFT_OUT,
            line,
            "init_fail of " + block.word(1),
            "after a boot, the first pass counts, without waiting for 'rise': let the script fail until the node is ready");
      }
    }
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

  /**
   * Reports each check that only some of the group's nodes track, because the imported check
   * applies to every node.
   */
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

  /** Returns whether any weighted check mentions an IP address that satisfies the predicate. */
  boolean anyWeightedCheckMentions(Predicate<String> addressFilter) {
    return checks.values().stream()
        .filter(check -> check.weight() != 0)
        .anyMatch(check -> check.words().mentionsAddress(addressFilter));
  }

  /**
   * Marks each weighted check whose failure never takes the group from the preferred node,
   * whichever other weighted checks have failed there. Call this method before {@link
   * #convertWeightedChecksToProbes}.
   */
  void reportWeightsThatCannotMoveGroup(VrrpElection election) {
    for (TrackedCheck check : checks.values()) {
      if (check.weight() == 0 || (election.anyNodePreempts() && canTip(check, election.margin()))) {
        continue;
      }
      String reason =
          election.anyNodePreempts()
              ? "the priorities differ by %d, and its weight of %d does not tip that, alone or together with other checks"
                  .formatted(election.margin(), check.weight())
              : "with nopreempt on every node, a weight takes the group from no owner";
      remarks.add(
          Kind.REVIEW,
          check.definition(),
          check.name(),
          "it cannot move the group: " + reason + REMOVE_WEIGHT_ADVICE);
    }
  }

  /**
   * Returns whether some of the other checks can fail without exceeding the margin, so that the
   * failure of this check then exceeds it.
   */
  private boolean canTip(TrackedCheck check, int margin) {
    Set<Integer> sums = new HashSet<>(Set.of(0));
    for (TrackedCheck other : checks.values()) {
      if (!other.name().equals(check.name())) {
        int weight = Math.abs(other.weight());
        sums.addAll(sums.stream().map(sum -> sum + weight).filter(sum -> sum <= margin).toList());
      }
    }
    return Collections.max(sums) + Math.abs(check.weight()) > margin;
  }

  /**
   * Converts the weighted checks into probes with location rules.
   *
   * <p>A weighted check remains a monitor only if it is the group's only check and its failure
   * always moves the group. If the group also has an unweighted check, a probe is needed, because
   * the weighted failure must be less severe than the unweighted one.
   *
   * @param margin the {@linkplain VrrpElection#margin margin} that a weight must exceed
   * @param mayExcludeNode whether a failed check may exclude a node, which requires that the group
   *     preempts and that its checks can pass on a backup
   */
  void convertWeightedChecksToProbes(
      String group, int margin, boolean mayExcludeNode, ImportedNames names) {
    List<TrackedCheck> weighted =
        checks.values().stream().filter(check -> check.weight() != 0).toList();
    for (TrackedCheck check : weighted) {
      String name = check.name();
      String description = name + ": weight " + check.weight();
      int score = Math.abs(check.weight());
      if (weighted.size() == 1 && checks.size() == 1 && mayExcludeNode && score > margin) {
        remarks.add(
            Kind.CHANGED,
            check.definition(),
            description,
            "a node where the check fails gets the group only if no other node is left");
        return;
      }
      if (check.type() instanceof CheckType.Processes) {
        // Report now that the check runs as root, because a process check needs a command only when
        // it becomes a probe.
        reportCommandRunsAsRoot(check);
      }
      // Always add the weight as a bonus while the check passes, even if the weight is negative. A
      // bonus ranks the nodes in the same order as a penalty for failing, but can never ban a node.
      String attribute = names.allocateName("ok-" + name);
      probes.put(attribute, check.toProbeFields());
      locations.add(
          "{type: location, group: %s, rule: \"%s = 1\", score: %d}"
              .formatted(Quoting.toYamlScalar(group), attribute, score));
      checks.remove(name);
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
   * Returns the spec fields of the probes that replace weighted checks, by the node attribute that
   * each probe sets.
   */
  Map<String, List<Field>> probes() {
    return probes;
  }

  /** Returns the location rules for the {@link #probes}, as YAML. */
  List<String> locations() {
    return locations;
  }

  /**
   * Converts the checks that mention a unit into monitors of that unit, and removes them from the
   * remaining checks.
   *
   * @param unit a systemd unit that runs only on the owner
   * @return the unit's {@code monitor} field, or an empty list if no check was converted
   */
  List<Field> takeMonitorsForUnit(String unit) {
    List<String> monitors = new ArrayList<>();
    for (TrackedCheck check :
        checks.values().stream().filter(c -> c.words().mentionsUnit(unit)).toList()) {
      // Keep an unweighted script with several commands as a check on every node, and ask for a
      // review. Besides looking for the unit, the script may also test whether a backup can take
      // over.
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

  /**
   * Converts the first unweighted check for a database primary into the group's {@code follows}
   * field, and removes it from the remaining checks.
   *
   * @return the field, or an empty list if the group has no such check
   */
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

  /**
   * Returns the spec fields of an external service for each remaining check, by the check's name.
   *
   * @param weighted true to convert only the weighted checks, or false for only the unweighted
   *     checks
   */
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
