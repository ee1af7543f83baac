package dev.handoff.config;

import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the definition of one service from a spec. */
final class ServiceReader {

  static final List<String> TYPES = List.of("process", "systemd", "ocf", "command", "external");

  /**
   * The default stop timeout, and the default start timeout of an external service. It equals
   * Pacemaker's default timeout of an action.
   */
  static final Duration ACTION_TIMEOUT = Duration.ofSeconds(20);

  /**
   * The default start timeout of a service that Handoff starts. An external service uses the
   * shorter {@link #ACTION_TIMEOUT}, because waiting longer for its first successful check would
   * only delay a failover.
   */
  static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  /**
   * Matches the environment variables that can make a dynamic loader, shell or interpreter run
   * other code.
   */
  private static final Pattern CODE_LOADING_VARIABLES =
      Pattern.compile(
          "LD_.*|GCONV_PATH|BASH_ENV|ENV|SHELLOPTS|BASHOPTS|PYTHON.*|PERL5.*|RUBY(OPT|LIB)"
              + "|NODE_(OPTIONS|PATH)|JAVA_TOOL_OPTIONS|_JAVA_OPTIONS|JDK_JAVA_OPTIONS");

  private final Problems problems;
  private final MonitorReader monitorReader;

  ServiceReader(Problems problems) {
    this.problems = problems;
    this.monitorReader = new MonitorReader(problems);
  }

  Service read(String name, String type, Fields fields) {
    MonitorReader.Monitors parsedMonitors = monitorReader.read(fields, type);
    ServiceType kind = readServiceType(type, fields, parsedMonitors);
    return new Service(
        name,
        kind,
        parsedMonitors.checks(),
        fields.readDuration(
            "start-timeout", kind instanceof ServiceType.External ? ACTION_TIMEOUT : START_TIMEOUT),
        fields.readDuration("stop-timeout", ACTION_TIMEOUT),
        fields.readEnum("runs", Service.Runs.ACTIVE),
        fields.readOptionalInteger("port"),
        !type.equals("external") && fields.optionalValue("backup-check") != null
            ? fields.readCommand("backup-check")
            : List.of());
  }

  private ServiceType readServiceType(
      String type, Fields fields, MonitorReader.Monitors parsedMonitors) {
    return switch (type) {
      case "process" ->
          new ServiceType.Supervised(
              fields.readCommand("command"),
              readEnvironment(fields),
              fields.readOptionalText("directory"));
      case "systemd" -> new ServiceType.Systemd(fields.readText("unit"));
      case "ocf" ->
          new ServiceType.Ocf(fields.readText("agent"), fields.readStringMap("parameters"));
      case "command" ->
          new ServiceType.Command(
              fields.readCommand("start"),
              fields.readCommand("stop"),
              parsedMonitors.statusCommand());
      case "external" -> new ServiceType.External();
      default -> throw new IllegalStateException("no service is of type " + type);
    };
  }

  /**
   * Reads a service's environment variables, and warns about those that can load code. Only the
   * nodes know which variables they allow, so this is not an error, but the operator should learn
   * of the risk before a failover.
   */
  private Map<String, String> readEnvironment(Fields fields) {
    Map<String, String> environment = fields.readStringMap("environment");
    for (String name : environment.keySet()) {
      if (CODE_LOADING_VARIABLES.matcher(name).matches()) {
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
