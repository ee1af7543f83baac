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
  private static final Pattern PROCESS =
      Pattern.compile("(?:\\S*/)?(?:killall -0|pkill -0 -x|pidof|pgrep -x) (\\w[\\w.-]*)");

  private static final String SHELLS = "(ba|da|k|z)?sh";

  /** What a check looks at. */
  private sealed interface Subject {
    /** Passes while at least this many processes have the name. */
    record Processes(String name, int atLeast) implements Subject {}

    /** Passes if the command exits with 0. */
    record Program(List<String> command) implements Subject {}
  }

  /**
   * A check.
   *
   * @param weight the priority change; 0 if a failure is a fault
   * @param words the same check as a command, with the commands of its scripts
   * @param fall how many failures in a row count
   * @param recovery how long a failure keeps the group away
   */
  private record Tracked(
      Directive at,
      int weight,
      Subject subject,
      CheckWords words,
      Duration interval,
      Duration timeout,
      int fall,
      Duration recovery) {
    boolean isSameAs(Tracked other) {
      return subject.equals(other.subject)
          && interval.equals(other.interval)
          && timeout.equals(other.timeout)
          && fall == other.fall
          && weight == other.weight;
    }

    String name() {
      return at.word(1);
    }

    List<String> command() {
      return words.commandLine();
    }

    String monitorYaml() {
      String check =
          switch (subject) {
            case Subject.Processes(String name, int atLeast) ->
                "process: {name: %s%s}"
                    .formatted(Quoting.yaml(name), atLeast > 1 ? ", at-least: " + atLeast : "");
            case Subject.Program(List<String> line) -> "command: " + yaml(line);
          };
      return "{%s, interval: %s, timeout: %s%s}"
          .formatted(check, Durations.format(interval), Durations.format(timeout), retry());
    }

    /** Overrides Handoff's defaults: keepalived checks no sooner after a failure. */
    private String retry() {
      if (fall == 1) {
        return subject instanceof Subject.Program ? ", fall: 1" : "";
      }
      return ", fall: %d, retry-interval: %s".formatted(fall, Durations.format(interval));
    }

    /** A new value is published after {@code fall} equal results, also when the check recovers. */
    List<Field> probe() {
      Duration dampen =
          fall == 1 ? Duration.ZERO : seconds((fall - 0.5) * interval.toMillis() / 1000);
      return List.of(
          Field.of("type", "command"),
          Field.of("command", yaml(command())),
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
  private final Map<String, Tracked> checks = new LinkedHashMap<>();
  private final Map<String, Set<Directive>> trackers = new HashMap<>();
  private boolean hasIgnoredCheck;

  /** The sum of the scores of the checks that have become probes. */
  private int probeScores;

  VrrpChecks(Remarks remarks, Source.Finder finder) {
    this.effects = new CheckEffects(remarks, finder);
    this.remarks = remarks;
    this.finder = finder;
  }

  /** Reads the checks of an instance or a sync group. A fixed priority ignores weighted scripts. */
  void read(Directive conf, Directive block, boolean fixedPriority)
      throws MalformedConfigurationException {
    for (String kind : List.of("script", "process")) {
      for (Directive use : block.items("track_" + kind)) {
        List<Directive> found =
            conf.take(kind.equals("script") ? "vrrp_script" : "vrrp_track_process", use.word(0));
        if (found.isEmpty() || found.getFirst().value(kind, "").isBlank()) {
          remarks.add(Kind.LEFT_OUT, use, use.word(0), "no check of that name is defined");
          continue;
        }
        // Such a script usually exits with 0 in any case, so its weight has never mattered.
        boolean stopsKeepalived =
            kind.equals("script")
                && effects.stopsKeepalived(found.getFirst(), found.getFirst().value(kind, ""));
        if (Stream.concat(Stream.of(use), found.getFirst().take("weight").stream())
                .anyMatch(line -> line.words().contains("reverse"))
            && !stopsKeepalived) {
          remarks.add(Kind.LEFT_OUT, use, use.word(0), "a monitor cannot be reversed");
          continue;
        }
        Tracked check = check(found.getFirst(), use, kind, stopsKeepalived);
        if (fixedPriority && kind.equals("script") && check.weight() != 0) {
          hasIgnoredCheck = true;
          remarks.add(
              Kind.NOT_NEEDED,
              use,
              use.word(0),
              "keepalived ignores a weighted script of an instance in a sync group or with priority 255");
        } else {
          add(conf, use.word(0), check);
          if (kind.equals("script")) {
            effects.report(check.at(), Passwords.replacedIn(check.at().value(kind, "")));
          }
        }
      }
    }
  }

  private void add(Directive conf, String name, Tracked check) {
    if (check.subject() instanceof Subject.Program) {
      reportProgram(check);
    }
    Tracked known = checks.putIfAbsent(name, check);
    trackers.computeIfAbsent(name, _ -> new HashSet<>()).add(conf);
    if (known != null && !known.isSameAs(check)) {
      remarks.add(
          Kind.LEFT_OUT,
          check.at(),
          name,
          "all nodes have the same checks: the spec has that of " + known.at().file());
    }
  }

  /** Reports that a check's command runs as root. */
  private void reportProgram(Tracked check) {
    String program = check.command().getFirst();
    if (ShellCommand.program(program).matches(SHELLS)) {
      remarks.add(
          Kind.REVIEW,
          check.at(),
          check.name(),
          "allowing %s in beacon.yaml lets a spec run everything as root: put this check into a script, and allow only that"
              .formatted(program));
    } else {
      remarks.add(
          Kind.NOTE,
          check.at(),
          check.name(),
          "the beacon runs it as root; it must report by its exit code, not by stopping keepalived");
    }
  }

  private Tracked check(Directive block, Directive use, String kind, boolean isFault)
      throws MalformedConfigurationException {
    String written = block.value(kind, "").strip();
    String text = Passwords.replacedIn(written);
    if (!text.equals(written)) {
      remarks.add(
          Kind.LEFT_OUT,
          block,
          "the password of " + block.word(1),
          "every node and viewer can read a spec: put this check into a script that only root can read");
    }
    boolean script = kind.equals("script");
    int quorum = (int) block.number("quorum", 1);
    List<String> command = script ? command(text) : processCommand(text, quorum);
    Matcher process = PROCESS.matcher(script ? text : "pidof " + text);
    double interval = block.number("interval", 1);
    double timeout = block.number("timeout", interval);
    // A failure must still count when the next check has ended.
    double recovery =
        Math.max(Math.max(10, 2 * interval + timeout), interval * block.number("rise", 1));
    int weight = (int) (use.word(1).equals("weight") ? use.numberAt(2) : block.number("weight", 0));
    return new Tracked(
        block,
        isFault ? 0 : Math.clamp(weight, -254, 254),
        process.matches()
            ? new Subject.Processes(process.group(1), quorum)
            : new Subject.Program(command),
        new CheckWords(command, script ? new ShellScan(block, text, finder).commands() : List.of()),
        seconds(interval),
        seconds(timeout),
        Math.clamp((long) block.number("fall", 1), 1, Monitor.Retry.MAX_FALL),
        seconds(recovery));
  }

  private static List<String> command(String text) {
    List<String> words = ShellText.plainWords(text);
    return words.isEmpty() || words.getFirst().isBlank() ? List.of("/bin/sh", "-c", text) : words;
  }

  private static List<String> processCommand(String name, int quorum) {
    return quorum > 1
        ? List.of("/bin/sh", "-c", "[ $(pgrep -cx \"$0\") -ge " + quorum + " ]", name)
        : List.of("pidof", name);
  }

  private static String yaml(List<String> words) {
    return words.stream().map(Quoting::yaml).toList().toString();
  }

  private static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.clamp(Math.round(seconds * 1000), 100, 3_600_000));
  }

  /** Reports the checks that not all of these nodes track. */
  void reportPartial(int nodes) {
    checks.forEach((name, check) -> {
      if (trackers.getOrDefault(name, Set.of()).size() < nodes) {
        remarks.add(
            Kind.LEFT_OUT,
            check.at(),
            name,
            "only some nodes track it; here it counts on every node");
      }
    });
  }

  /** Returns whether a weighted check contains such an address. */
  boolean mention(Predicate<String> address) {
    return checks.values().stream()
        .filter(check -> check.weight() != 0)
        .anyMatch(check -> check.words().namesAddress(address));
  }

  /**
   * Turns the weighted checks into probes, unless one is the group's only check and always moves
   * it. Beside an unweighted check, its failure has to count for less than a fault.
   *
   * @param gap the difference between the two highest priorities
   * @param mayBan whether the group preempts, and its checks can pass on a backup
   */
  void convertWeights(String group, int gap, boolean mayBan, ImportedNames names) {
    List<Tracked> weighted = checks.values().stream().filter(check -> check.weight() != 0).toList();
    for (Tracked check : weighted) {
      String name = check.name();
      String what = name + ": weight " + check.weight();
      int score = Math.abs(check.weight());
      if (weighted.size() == 1 && checks.size() == 1 && mayBan && score > gap) {
        remarks.add(
            Kind.CHANGED,
            check.at(),
            what,
            "a node where the check fails gets the group only if no other node is left");
        return;
      }
      if (check.subject() instanceof Subject.Processes) {
        reportProgram(check); // As a monitor it would have needed no program.
      }
      // A penalty for a failure ranks the nodes like a bonus for a success, which never bans one.
      String attribute = names.generated("ok-" + name);
      probes.put(attribute, check.probe());
      locations.add(
          "{type: location, group: %s, rule: \"%s = 1\", score: %d}"
              .formatted(Quoting.yaml(group), attribute, score));
      checks.remove(name);
      probeScores += score;
      remarks.add(
          Kind.CHANGED,
          check.at(),
          what,
          "the probe "
              + attribute
              + " adds to a node's score while it passes, and 'fall' also stands for 'rise'");
    }
  }

  /**
   * Returns why none of the group's checks can move it; empty if one can, or if it has none. Call
   * it after {@link #convertWeights}.
   *
   * @param gap the difference between the two highest priorities
   */
  Optional<String> whyNoneMoves(int gap, boolean preempts) {
    // Each tracked check that has not become a probe is a monitor, or is followed.
    if (trackers.size() > probes.size()) {
      return Optional.empty();
    }
    if (probes.isEmpty()) {
      return hasIgnoredCheck ? Optional.of("keepalived ignores their weights") : Optional.empty();
    }
    if (!preempts) {
      return Optional.of("with nopreempt, a weight takes the group from no owner");
    }
    return probeScores > gap
        ? Optional.empty()
        : Optional.of(
            "their weights add up to %d, and the priorities differ by %d"
                .formatted(probeScores, gap));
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
  List<Field> monitorsOf(String unit) {
    List<String> monitors = new ArrayList<>();
    for (Tracked check : checks.values().stream().filter(c -> c.words().namesUnit(unit)).toList()) {
      // Such a script may also test whether a backup can take over, so it keeps barring a node.
      if (check.weight() == 0
          && check.words().scanned().size() > 1
          && !check.words().hasUnitAsArgument(unit)) {
        remarks.add(
            Kind.REVIEW,
            check.at(),
            check.name(),
            "it looks for %s, which is stopped on a backup. If it fails there, no node can take over: move that test into a vrrp_script of its own and import again"
                .formatted(unit));
        continue;
      }
      remarks.add(
          Kind.CHANGED,
          check.at(),
          check.name(),
          "it monitors " + unit + ", which is restarted when it fails");
      monitors.add(check.monitorYaml());
      checks.remove(check.name());
    }
    return monitors.isEmpty() ? List.of() : List.of(Field.of("monitor", monitors.toString()));
  }

  /** Takes a check that asks whether its node is a database's primary: the group follows it. */
  List<Field> follows() {
    for (Tracked check : checks.values()) {
      if (check.weight() == 0 && check.words().asksForPrimary()) {
        checks.remove(check.name());
        remarks.add(
            Kind.CHANGED,
            check.at(),
            check.name(),
            "it asks for a primary, so the group follows it; while no node passes, or several do, the address stays");
        return List.of(
            Field.of(
                "follows",
                "{command: %s, interval: %s, timeout: %s}"
                    .formatted(
                        yaml(check.command()),
                        Durations.format(check.interval()),
                        Durations.format(check.timeout()))));
      }
    }
    return List.of();
  }

  /** Returns the services for the weighted or the unweighted checks. */
  Map<String, List<Field>> services(boolean weighted) {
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
                Field.of("failure-timeout", Durations.format(check.recovery()))));
      }
    });
    return services;
  }
}
