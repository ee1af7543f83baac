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
 * Reads the {@code monitor} key of a service, which holds one monitor or a list of monitors.
 *
 * <p>A monitor's check is {@code http}, {@code tcp}, {@code udp}, {@code dns}, {@code haproxy},
 * {@code process} or {@code command}. A monitor without any of these keys uses the service type's
 * own status check. For a service of type {@code command}, the operator supplies that status check
 * as a command, and may write its argument list directly under {@code monitor}.
 */
final class MonitorReader {

  /** The default interval of a monitor. */
  static final Duration DEFAULT_INTERVAL = Monitor.DEFAULT_INTERVAL;

  /** The default timeout of a monitor, unless its interval is shorter. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

  /**
   * The default number of consecutive failed checks ({@code fall}) after which a monitor fails. It
   * applies to checks that send a request or run a command, and to the implicit OCF monitor. It
   * does not apply to the status command of a service of type {@code command}.
   */
  static final int DEFAULT_FALL = 3;

  /** The default interval after a failed check, unless the monitor's interval is shorter. */
  static final Duration DEFAULT_RETRY_INTERVAL = Duration.ofSeconds(2);

  private static final List<String> CHECK_TYPES =
      List.of("http", "tcp", "udp", "dns", "haproxy", "process", "command");

  /**
   * The value that is passed as the service type when reading a group's {@code follows} check,
   * which belongs to no service.
   */
  private static final String FOLLOWS = "follows";

  private final Problems problems;

  private final CheckReader checkReader;

  MonitorReader(Problems problems) {
    this.problems = problems;

    this.checkReader = new CheckReader(problems);
  }

  /**
   * The parsed monitors of one service.
   *
   * @param statusCommand the command that checks a service of type {@code command}, or an empty
   *     list for other service types
   */
  record Monitors(List<Monitor> checks, List<String> statusCommand) {}

  Monitors read(Fields service, String serviceType) {
    boolean monitorRequired = serviceType.equals("command") || serviceType.equals("external");
    Node node =
        monitorRequired ? service.requiredValue("monitor") : service.optionalValue("monitor");
    if (node == null) {
      return new Monitors(
          serviceType.equals("process") ? List.of() : List.of(defaultMonitor()), List.of());
    }
    if (serviceType.equals("command") && isArgumentList(node)) {
      return new Monitors(List.of(defaultMonitor()), service.readCommand(node, "monitor"));
    }
    List<Node> elements =
        node instanceof SequenceNode
            ? service.readNonEmptyList(node, "monitor", "{interval: 10s}")
            : List.of(node);
    List<Monitor> checks = new ArrayList<>();
    List<String> statusCommand = new ArrayList<>();
    for (Node element : elements) {
      checks.add(readMonitor(element, serviceType, statusCommand));
    }
    boolean lacksOwnCheck = checks.stream().noneMatch(m -> m.check() instanceof Monitor.Check.Own);
    if (serviceType.equals("command") && lacksOwnCheck && !elements.isEmpty()) {
      problems.add(
          Place.of(node),
          "'monitor' of a service of type command has no command",
          "an argument list, or {command: [/path/to/check], interval: 10s}");
    }
    // Add the OCF agent's monitor action, because the beacon has no process to watch. Otherwise a
    // dead server could go unnoticed, for example if the only configured monitor queries a proxy in
    // front of the server.
    if (serviceType.equals("ocf") && lacksOwnCheck) {
      implicitOcfMonitor(checks).ifPresent(checks::add);
    }
    return new Monitors(checks, statusCommand);
  }

  /**
   * Reads the health check under a group's {@code follows} key. The check must be explicit, because
   * there is no service whose status check could be the default.
   */
  Monitor.Check readFollowsCheck(Fields fields) {
    return readHealthCheck(fields, FOLLOWS, new ArrayList<>());
  }

  /**
   * Returns the monitor that runs the OCF agent's monitor action when the spec does not configure
   * it, or empty if all configured monitors ignore failures.
   *
   * <p>Its timeout and start delay are at least those of the configured monitors, so that it does
   * not restart a slow service that passes them.
   */
  private static Optional<Monitor> implicitOcfMonitor(List<Monitor> configuredMonitors) {
    BinaryOperator<Duration> longer = BinaryOperator.maxBy(Comparator.<Duration>naturalOrder());
    Duration timeout =
        configuredMonitors.stream().map(Monitor::timeout).reduce(DEFAULT_TIMEOUT, longer);
    Duration delay =
        configuredMonitors.stream().map(Monitor::startDelayOrZero).reduce(Duration.ZERO, longer);
    return configuredMonitors.stream()
        .map(Monitor::onFail)
        .filter(onFail -> onFail != Monitor.OnFail.IGNORE)
        .findFirst()
        .map(onFail ->
            new Monitor(
                new Monitor.Check.Own(),
                DEFAULT_INTERVAL,
                timeout,
                onFail,
                delay.isZero() ? null : delay,
                new Monitor.Retry(DEFAULT_FALL, DEFAULT_RETRY_INTERVAL)));
  }

  private static boolean isArgumentList(Node node) {
    return node instanceof SequenceNode list
        && (list.getValue().isEmpty() || list.getValue().getFirst() instanceof ScalarNode);
  }

  private static Monitor defaultMonitor() {
    return Monitor.builtInMonitorFor(List.of());
  }

  private Monitor readMonitor(Node node, String serviceType, List<String> statusCommand) {
    Fields fields = Fields.of(node, "monitor", problems);
    Monitor.Check check = readHealthCheck(fields, serviceType, statusCommand);
    Duration interval = fields.readDuration("interval", DEFAULT_INTERVAL);
    Duration defaultTimeout = interval.compareTo(DEFAULT_TIMEOUT) < 0 ? interval : DEFAULT_TIMEOUT;
    Duration timeout = fields.readDuration("timeout", defaultTimeout);
    Monitor.OnFail onFail = fields.readEnum("on-fail", Monitor.OnFail.RESTART);
    Duration delay = fields.readDuration("start-delay", Duration.ZERO);
    Monitor.Retry retry = readRetryPolicy(fields, check, interval);
    fields.reportUnknownKeys();
    // Do not warn about a long timeout if the spec sets "fall: 1". It then asks for a single long
    // attempt, so there is no retry that a hanging check could delay.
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

  private Monitor.@Nullable Retry readRetryPolicy(
      Fields fields, Monitor.Check check, Duration interval) {
    // Retry requests and commands by default, because they may fail once under load. Do not retry
    // status and process checks, because a dead process does not come back.
    int fall =
        fields.readInteger(
            "fall",
            switch (check) {
              case Monitor.Check.Http _, Monitor.Check.Tcp _, Monitor.Check.Command _ ->
                  DEFAULT_FALL;
              case Monitor.Check.Udp _, Monitor.Check.Dns _, Monitor.Check.AnyOf _ -> DEFAULT_FALL;
              case Monitor.Check.Haproxy _ -> DEFAULT_FALL;
              case Monitor.Check.Own _, Monitor.Check.PidFile _, Monitor.Check.Processes _ -> 1;
            });
    Duration defaultRetryInterval =
        interval.compareTo(DEFAULT_RETRY_INTERVAL) < 0 ? interval : DEFAULT_RETRY_INTERVAL;
    // Check the range of retry-interval here, because with "fall: 1" the value is discarded and
    // MonitorChecks never sees it.
    Duration retryInterval =
        fields.readDuration(
            "retry-interval",
            defaultRetryInterval,
            ValueChecks.MIN_DURATION,
            MonitorChecks.MAX_INTERVAL);
    if (fall == 1 && fields.has("retry-interval")) {
      problems.warn(
          fields.placeOf("retry-interval"),
          "retry-interval has no effect: set 'fall' to 2 or more");
    }
    return fall == 1 ? null : new Monitor.Retry(fall, retryInterval);
  }

  private Monitor.Check readHealthCheck(
      Fields fields, String serviceType, List<String> statusCommand) {
    List<String> presentCheckTypes = CHECK_TYPES.stream().filter(fields::has).toList();
    if (presentCheckTypes.size() > 1) {
      problems.add(
          fields.placeOf(presentCheckTypes.getLast()),
          "one monitor with " + String.join(" and ", presentCheckTypes),
          serviceType.equals(FOLLOWS)
              ? "one check; for several conditions, a command that tests them all"
              : "one check each: write a list of monitors");
    }
    // Read every type of check, although only the first is used, so that none of their keys is
    // reported as unknown.
    List<Monitor.Check> builtIn =
        Stream.<Monitor.@Nullable Check>of(
                checkReader.readHttpCheck(fields),
                checkReader.readTcpCheck(fields),
                checkReader.readUdpCheck(fields),
                checkReader.readDnsCheck(fields),
                checkReader.readHaproxyCheck(fields),
                checkReader.readProcessCheck(fields))
            .flatMap(Stream::ofNullable)
            .toList();
    Node command = fields.optionalValue("command");
    List<String> arguments = command == null ? List.of() : fields.readCommand(command, "command");
    if (!builtIn.isEmpty()) {
      return builtIn.getFirst();
    } else if (command != null && serviceType.equals("command") && statusCommand.isEmpty()) {
      statusCommand.addAll(arguments);
      return new Monitor.Check.Own();
    } else if (command != null) {
      return new Monitor.Check.Command(arguments);
    }
    boolean hasOwnCheck = !List.of("external", "command", FOLLOWS).contains(serviceType);
    if (!hasOwnCheck && presentCheckTypes.isEmpty() && fields.isReadable()) {
      String message =
          serviceType.equals(FOLLOWS)
              ? "'follows' has no check"
              : "a monitor that checks nothing, as type "
                  + serviceType
                  + " has no check of its own";
      problems.add(fields.place(), message, "one of " + String.join(", ", CHECK_TYPES));
    }
    return new Monitor.Check.Own();
  }
}
