package dev.handoff.config;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Reads the {@code monitor} of a service: one check or a list of them, each {@code http}, {@code
 * tcp}, {@code udp}, {@code dns}, {@code haproxy}, {@code process}, {@code command}, or with none
 * of these the service's own. For a service of type {@code command} the own check is a command of
 * the operator's, which may also stand there bare, as an argument list.
 */
final class MonitorReader {

  /** The default interval of a monitor. */
  static final Duration INTERVAL = Monitor.DEFAULT_INTERVAL;

  /** The default timeout of a monitor, unless its interval is shorter. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The default {@code fall} of a check that sends a request or runs a command. */
  static final int FALL = 3;

  /** The default interval after a failed check, unless the monitor's interval is shorter. */
  static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private static final List<String> CHECK_TYPES =
      List.of("http", "tcp", "udp", "dns", "haproxy", "process", "command");

  private static final String FOLLOWS = "follows";

  private final Problems problems;

  private final CheckReader checkReader;

  MonitorReader(Problems problems) {
    this.problems = problems;

    this.checkReader = new CheckReader(problems);
  }

  /**
   * The parsed monitors.
   *
   * @param ownCommand what a service of type {@code command} uses to check itself; else empty
   */
  record Monitors(List<Monitor> checks, List<String> ownCommand) {}

  Monitors read(Fields service, String type) {
    boolean monitorRequired = type.equals("command") || type.equals("external");
    Node node = monitorRequired ? service.required("monitor") : service.optional("monitor");
    if (node == null) {
      return new Monitors(type.equals("process") ? List.of() : List.of(own()), List.of());
    }
    if (type.equals("command") && isArgumentList(node)) {
      return new Monitors(List.of(own()), service.command(node, "monitor"));
    }
    List<Node> each =
        node instanceof SequenceNode
            ? service.nonEmptyList(node, "monitor", "{interval: 10s}")
            : List.of(node);
    List<Monitor> checks = new ArrayList<>();
    List<String> ownCommand = new ArrayList<>();
    for (Node one : each) {
      checks.add(monitor(one, type, ownCommand));
    }
    boolean lacksOwnCheck = checks.stream().noneMatch(m -> m.check() instanceof Monitor.Check.Own);
    if (type.equals("command") && lacksOwnCheck && !each.isEmpty()) {
      problems.add(
          Place.of(node),
          "'monitor' of a service of type command has no command",
          "an argument list, or {command: [/path/to/check], interval: 10s}");
    }
    // An agent's server dies, while its only monitor asks a proxy in front of it. The beacon has no
    // process to watch, so only the agent can notice that.
    if (type.equals("ocf") && lacksOwnCheck) {
      agentMonitor(checks).ifPresent(checks::add);
    }
    return new Monitors(checks, ownCommand);
  }

  /** Reads the check of a mapping that stands for no service, and so has no check of its own. */
  Monitor.Check checkOf(Fields fields) {
    return check(fields, FOLLOWS, new ArrayList<>());
  }

  /**
   * Returns the agent's own monitor for a spec that has not asked for it. It must not restart a
   * slow service that passes the written monitors, so it is at least as patient as they are.
   */
  private static Optional<Monitor> agentMonitor(List<Monitor> written) {
    BinaryOperator<Duration> longer = BinaryOperator.maxBy(Comparator.<Duration>naturalOrder());
    Duration timeout = written.stream().map(Monitor::timeout).reduce(TIMEOUT, longer);
    Duration delay = written.stream().map(Monitor::delay).reduce(Duration.ZERO, longer);
    return written.stream()
        .map(Monitor::onFail)
        .filter(onFail -> onFail != Monitor.OnFail.IGNORE)
        .findFirst()
        .map(onFail ->
            new Monitor(
                new Monitor.Check.Own(),
                INTERVAL,
                timeout,
                onFail,
                delay.isZero() ? null : delay,
                new Monitor.Retry(FALL, RETRY_INTERVAL)));
  }

  private static boolean isArgumentList(Node node) {
    return node instanceof SequenceNode list
        && (list.getValue().isEmpty() || list.getValue().getFirst() instanceof ScalarNode);
  }

  private static Monitor own() {
    return Monitor.builtInBeside(List.of());
  }

  private Monitor monitor(Node node, String type, List<String> ownCommand) {
    Fields fields = Fields.of(node, "monitor", problems);
    Monitor.Check check = check(fields, type, ownCommand);
    Duration interval = fields.duration("interval", INTERVAL);
    Duration defaultTimeout = interval.compareTo(TIMEOUT) < 0 ? interval : TIMEOUT;
    Duration timeout = fields.duration("timeout", defaultTimeout);
    Monitor.OnFail onFail = fields.choice("on-fail", Monitor.OnFail.RESTART);
    Duration delay = fields.duration("start-delay", Duration.ZERO);
    Monitor.Retry retry = retry(fields, check, interval);
    fields.refuseUnknown();
    // With "fall: 1" the spec asks for one long attempt, which no further check has to follow.
    boolean isOneAttempt = retry == null && fields.has("fall");
    if (!interval.isZero() && timeout.compareTo(interval) > 0 && !isOneAttempt) {
      problems.warn(
          fields.placeOf("timeout"),
          "the monitor's timeout of "
              + Durations.format(timeout)
              + " is longer than its interval of "
              + Durations.format(interval)
              + ": a check that hangs delays the next ones");
    }
    return new Monitor(check, interval, timeout, onFail, delay.isZero() ? null : delay, retry);
  }

  private Monitor.@Nullable Retry retry(Fields fields, Monitor.Check check, Duration interval) {
    // A request may fail once under load. A process that is gone does not come back.
    int fall =
        fields.integer(
            "fall",
            switch (check) {
              case Monitor.Check.Http _, Monitor.Check.Tcp _, Monitor.Check.Command _ -> FALL;
              case Monitor.Check.Udp _, Monitor.Check.Dns _, Monitor.Check.AnyOf _ -> FALL;
              case Monitor.Check.Haproxy _ -> FALL;
              case Monitor.Check.Own _, Monitor.Check.PidFile _, Monitor.Check.Processes _ -> 1;
            });
    Duration usual = interval.compareTo(RETRY_INTERVAL) < 0 ? interval : RETRY_INTERVAL;
    // With a fall of 1 no record keeps this value, so the validator would never see it.
    Duration between =
        fields.duration(
            "retry-interval", usual, ValueChecks.MIN_DURATION, MonitorChecks.MAX_INTERVAL);
    if (fall == 1 && fields.has("retry-interval")) {
      problems.warn(
          fields.placeOf("retry-interval"),
          "retry-interval has no effect: set 'fall' to 2 or more");
    }
    return fall == 1 ? null : new Monitor.Retry(fall, between);
  }

  private Monitor.Check check(Fields fields, String type, List<String> ownCommand) {
    List<String> given = CHECK_TYPES.stream().filter(fields::has).toList();
    if (given.size() > 1) {
      problems.add(
          fields.placeOf(given.getLast()),
          "one monitor with " + String.join(" and ", given),
          type.equals(FOLLOWS)
              ? "one check; for several conditions, a command that tests them all"
              : "one check each: write a list of monitors");
    }
    // All are read, so that none counts as an unknown key.
    List<Monitor.Check> builtIn =
        Stream.<Monitor.@Nullable Check>of(
                checkReader.http(fields),
                checkReader.tcp(fields),
                checkReader.udp(fields),
                checkReader.dns(fields),
                checkReader.haproxy(fields),
                checkReader.process(fields))
            .flatMap(Stream::ofNullable)
            .toList();
    Node command = fields.optional("command");
    List<String> arguments = command == null ? List.of() : fields.command(command, "command");
    if (!builtIn.isEmpty()) {
      return builtIn.getFirst();
    } else if (command != null && type.equals("command") && ownCommand.isEmpty()) {
      ownCommand.addAll(arguments);
      return new Monitor.Check.Own();
    } else if (command != null) {
      return new Monitor.Check.Command(arguments);
    }
    boolean hasOwnCheck = !List.of("external", "command", FOLLOWS).contains(type);
    if (!hasOwnCheck && given.isEmpty() && fields.readable()) {
      String none =
          type.equals(FOLLOWS)
              ? "'follows' has no check"
              : "a monitor that checks nothing, as type " + type + " has no check of its own";
      problems.add(fields.place(), none, "one of " + String.join(", ", CHECK_TYPES));
    }
    return new Monitor.Check.Own();
  }
}
