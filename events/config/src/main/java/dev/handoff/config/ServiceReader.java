package dev.handoff.config;

import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads one service. */
final class ServiceReader {

  static final List<String> TYPES = List.of("process", "systemd", "ocf", "command", "external");

  /** Pacemaker's default timeout of an action. */
  static final Duration ACTION_TIMEOUT = Duration.ofSeconds(20);

  /**
   * The default for a service that Handoff starts. An external service keeps the shorter default,
   * because a longer wait for its first pass would only delay a failover.
   */
  static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  /** Variables by which loaders, shells and interpreters are made to run other code. */
  private static final Pattern LOADS_CODE =
      Pattern.compile(
          "LD_.*|GCONV_PATH|BASH_ENV|ENV|SHELLOPTS|BASHOPTS|PYTHON.*|PERL5.*|RUBY(OPT|LIB)"
              + "|NODE_(OPTIONS|PATH)|JAVA_TOOL_OPTIONS|_JAVA_OPTIONS|JDK_JAVA_OPTIONS");

  private final Problems problems;
  private final MonitorReader monitors;
  private final SecretNames secrets;

  ServiceReader(Problems problems) {
    this.problems = problems;
    this.monitors = new MonitorReader(problems);
    this.secrets = new SecretNames(problems);
  }

  Service read(String name, String type, Fields fields) {
    MonitorReader.Monitors watched = monitors.read(fields, type);
    ServiceType kind = kind(type, fields, watched);
    return new Service(
        name,
        kind,
        watched.checks(),
        fields.duration(
            "start-timeout", kind instanceof ServiceType.External ? ACTION_TIMEOUT : START_TIMEOUT),
        fields.duration("stop-timeout", ACTION_TIMEOUT),
        fields.choice("runs", Service.Runs.ACTIVE),
        fields.optionalInteger("port"),
        !type.equals("external") && fields.optional("backup-check") != null
            ? fields.command("backup-check")
            : List.of());
  }

  private ServiceType kind(String type, Fields fields, MonitorReader.Monitors watched) {
    return switch (type) {
      case "process" ->
          new ServiceType.Supervised(
              fields.command("command"), environment(fields), fields.optionalText("directory"));
      case "systemd" -> new ServiceType.Systemd(fields.text("unit"));
      case "ocf" -> {
        secrets.check(fields, "parameters");
        yield new ServiceType.Ocf(fields.text("agent"), fields.strings("parameters"));
      }
      case "command" ->
          new ServiceType.Command(
              fields.command("start"), fields.command("stop"), watched.ownCommand());
      case "external" -> new ServiceType.External();
      default -> throw new IllegalStateException("no service is of type " + type);
    };
  }

  /** Only the nodes know which variables they allow, but a warning before a failover helps. */
  private Map<String, String> environment(Fields fields) {
    secrets.check(fields, "environment");
    Map<String, String> environment = fields.strings("environment");
    for (String name : environment.keySet()) {
      if (LOADS_CODE.matcher(name).matches()) {
        problems.warn(
            fields.placeOf("environment"),
            name
                + " can make a program run other code: a node starts the service only if 'allow' in"
                + " its beacon.yaml permits it");
      }
    }
    return environment;
  }
}
