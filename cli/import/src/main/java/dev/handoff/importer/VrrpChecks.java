package dev.handoff.importer;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.text.Durations;
import dev.handoff.importer.Remark.Kind;
import dev.handoff.importer.keepalived.Directive;
import dev.handoff.importer.keepalived.ShellWords;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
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

  /**
   * A check.
   *
   * @param weight the priority change; 0 if a failure is a fault
   * @param asks its command line, or its process name
   */
  private record Tracked(
      Directive at,
      int weight,
      List<String> asks,
      String monitor,
      Duration recovery,
      List<Field> probe) {}

  private final Remarks remarks;
  private final Map<String, List<Field>> probes = new LinkedHashMap<>();
  private final List<String> locations = new ArrayList<>();
  private final Map<String, Tracked> checks = new LinkedHashMap<>();
  private final Map<String, Set<Directive>> trackers = new HashMap<>();

  VrrpChecks(Remarks remarks) {
    this.remarks = remarks;
  }

  /** Reads the checks of an instance or a sync group. A fixed priority ignores weighted scripts. */
  void read(Directive conf, Directive block, boolean fixedPriority)
      throws MalformedConfigurationException {
    for (String kind : List.of("script", "process")) {
      for (Directive use : block.items("track_" + kind)) {
        List<Directive> found =
            conf.take(kind.equals("script") ? "vrrp_script" : "vrrp_track_process", use.word(0));
        if (found.isEmpty() || ShellWords.split(found.getFirst().value(kind, "")).isEmpty()) {
          remarks.add(Kind.LEFT_OUT, use, use.word(0), "no check of that name is defined");
          continue;
        }
        if (Stream.concat(Stream.of(use), found.getFirst().take("weight").stream())
            .anyMatch(line -> line.words().contains("reverse"))) {
          remarks.add(Kind.LEFT_OUT, use, use.word(0), "a monitor cannot be reversed");
          continue;
        }
        Tracked check = check(found.getFirst(), use, kind);
        if (fixedPriority && kind.equals("script") && check.weight() != 0) {
          remarks.add(
              Kind.NOT_NEEDED,
              use,
              use.word(0),
              "keepalived ignores a weighted script of an instance in a sync group or with priority 255");
        } else {
          add(conf, use.word(0), check);
        }
      }
    }
  }

  private void add(Directive conf, String name, Tracked check) {
    if (check.monitor().startsWith("{command")) {
      remarks.add(
          Kind.NOTE,
          check.at(),
          name,
          "the beacon runs it as root once beacon.yaml allows "
              + check.asks().getFirst()
              + "; it must report by its exit code, not by stopping keepalived");
    }
    Tracked known = checks.putIfAbsent(name, check);
    trackers.computeIfAbsent(name, _ -> new HashSet<>()).add(conf);
    if (known != null
        && (!known.monitor().equals(check.monitor()) || known.weight() != check.weight())) {
      remarks.add(
          Kind.LEFT_OUT,
          check.at(),
          name,
          "all nodes have the same checks: the spec has that of " + known.at().file());
    }
  }

  private Tracked check(Directive block, Directive use, String kind)
      throws MalformedConfigurationException {
    String text = block.value(kind, "").strip();
    Matcher process = PROCESS.matcher(kind.equals("script") ? text : "pidof " + text);
    List<String> asks = process.matches() ? List.of(process.group(1)) : command(kind, text);
    int quorum = (int) block.number("quorum", 1);
    String checkYaml =
        process.matches()
            ? "process: {name: "
                + Quoting.yaml(asks.getFirst())
                + (quorum > 1 ? ", at-least: " + quorum : "")
                + "}"
            : "command: " + asks.stream().map(Quoting::yaml).toList();
    double interval = block.number("interval", 1);
    double timeout = block.number("timeout", interval);
    // A failure must still count when the next check has ended.
    double recovery =
        Math.max(Math.max(10, 2 * interval + timeout), interval * block.number("rise", 1));
    int fall = Math.clamp((long) block.number("fall", 1), 1, Monitor.Retry.MAX_FALL);
    String monitor =
        "{%s, interval: %s, timeout: %s%s}"
            .formatted(checkYaml, time(interval), time(timeout), fall > 1 ? ", fall: " + fall : "");
    int weight = (int) (use.word(1).equals("weight") ? use.numberAt(2) : block.number("weight", 0));
    List<String> command =
        quorum > 1
            ? List.of("/bin/sh", "-c", "[ $(pgrep -cx \"$0\") -ge " + quorum + " ]", text)
            : command(kind, text);
    return new Tracked(
        block,
        Math.clamp(weight, -254, 254),
        asks,
        monitor,
        seconds(recovery),
        probe(command, interval, timeout, fall));
  }

  /** A new value is published after {@code fall} equal results, also when the check recovers. */
  private static List<Field> probe(
      List<String> command, double interval, double timeout, int fall) {
    List<String> words = new ArrayList<>(Probe.Command.EXIT_CODE_WRAPPER);
    words.add(seconds(timeout).toMillis() / 1000.0 + "s");
    words.addAll(command);
    return List.of(
        Field.of("type", "command"),
        Field.of("command", words.stream().map(Quoting::yaml).toList().toString()),
        Field.of("interval", time(interval)),
        Field.of("timeout", time(timeout + 1)),
        Field.of("dampen", fall == 1 ? "0s" : time((fall - 0.5) * interval)));
  }

  private static String time(double seconds) {
    return Durations.format(seconds(seconds));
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

  /** Returns whether the command line of a weighted check contains such an address. */
  boolean mention(Predicate<String> address) {
    return checks.values().stream()
        .filter(check -> check.weight() != 0)
        .flatMap(check -> Stream.of(check.asks().toString().split("[^0-9.]+", -1)))
        .anyMatch(address);
  }

  /**
   * Turns the weighted checks into probes, unless there is only one and it always moves the group.
   *
   * @param gap the difference between the two highest priorities
   * @param mayBan whether the group preempts, and its checks can pass on a standby
   */
  void convertWeights(String group, int gap, boolean mayBan, ImportedNames names) {
    List<Tracked> weighted = checks.values().stream().filter(check -> check.weight() != 0).toList();
    for (Tracked check : weighted) {
      String name = check.at().word(1);
      String what = name + ": weight " + check.weight();
      int score = Math.abs(check.weight());
      if (weighted.size() == 1 && mayBan && score > gap) {
        remarks.add(
            Kind.CHANGED, check.at(), what, "a node where the check fails cannot have the group");
        return;
      }
      if (String.join(" ", check.asks()).matches(".*\\b(pgrep|pkill)\\b.* -(\\w*f|-full).*")) {
        remarks.add(
            Kind.LEFT_OUT, check.at(), name, "-f also finds the probe's own shell: use a script");
      }
      // A penalty for a failure ranks the nodes like a bonus for a success, which never bans one.
      String attribute = names.generated("ok-" + name);
      probes.put(attribute, check.probe());
      locations.add(
          "{type: location, group: %s, rule: \"%s = 1\", score: %d}"
              .formatted(Quoting.yaml(group), attribute, score));
      checks.remove(name);
      remarks.add(
          Kind.CHANGED,
          check.at(),
          what,
          "the probe "
              + attribute
              + " adds to a node's score while it passes, and 'fall' also stands for 'rise'; beacon.yaml must allow /bin/sh");
    }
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
    Predicate<Tracked> names =
        check -> check.asks().contains(unit) || check.asks().contains(unit + ".service");
    List<String> monitors = checks.values().stream().filter(names).map(Tracked::monitor).toList();
    checks.values().stream()
        .filter(names)
        .forEach(check ->
            remarks.add(
                Kind.CHANGED,
                check.at(),
                check.at().word(1),
                "it monitors " + unit + ", which is restarted when it fails"));
    checks.values().removeIf(names);
    return monitors.isEmpty() ? List.of() : List.of(Field.of("monitor", monitors.toString()));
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
                Field.of("monitor", check.monitor()),
                Field.of("migration-threshold", "1"),
                Field.of("failure-timeout", Durations.format(check.recovery()))));
      }
    });
    return services;
  }

  private static List<String> command(String kind, String text) {
    return kind.equals("process")
        ? List.of("pidof", text)
        : text.matches(".*[|&;<>$`\\[].*")
            ? List.of("/bin/sh", "-c", text)
            : ShellWords.split(text);
  }
}
