package dev.handoff.beacon.host.ocf;

import dev.handoff.beacon.host.exec.ConfinedPaths;
import dev.handoff.beacon.host.exec.Reason;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An OCF resource agent: a program below {@code resource.d}. It takes the action as its argument
 * and everything else from its environment.
 *
 * @param name the agent's provider and type, for example {@code heartbeat:apache}
 */
public record OcfAgent(String name, Path root) {

  static OcfAgent of(Service service, Path root) {
    return new OcfAgent(
        ServiceType.Ocf.canonicalName(((ServiceType.Ocf) service.kind()).agent()), root);
  }

  List<String> commandFor(String action) {
    return List.of(programPath().toString(), action);
  }

  Path programPath() {
    return ConfinedPaths.resolveInside(
        ConfinedPaths.resolveInside(root.resolve("resource.d"), providerName()), agentTypeName());
  }

  /**
   * Returns the agent's additional environment variables.
   *
   * @param parameters the service's parameters, with the values that the agent is to receive
   * @param interval the monitor interval, or zero for a one-off monitor or another action
   */
  Map<String, String> environment(
      Service service, Map<String, String> parameters, Duration interval, Duration timeout) {
    Map<String, String> environment = new TreeMap<>();
    parameters.forEach((name, value) -> environment.put(environmentVariableName(name), value));
    environment.put("OCF_ROOT", root.toString());
    environment.put("OCF_RA_VERSION_MAJOR", "1");
    environment.put("OCF_RA_VERSION_MINOR", "1");
    environment.put("OCF_RESOURCE_INSTANCE", service.name());
    environment.put("OCF_RESOURCE_PROVIDER", providerName());
    environment.put("OCF_RESOURCE_TYPE", agentTypeName());
    environment.put("OCF_EXIT_REASON_PREFIX", Reason.PREFIX);
    environment.put("OCF_RESKEY_CRM_meta_interval", Long.toString(interval.toMillis()));
    environment.put("OCF_RESKEY_CRM_meta_timeout", Long.toString(timeout.toMillis()));
    return environment;
  }

  /**
   * Returns the name of the environment variable that passes a parameter to the agent. As in
   * Pacemaker, {@code OCF_CHECK_LEVEL} gets no {@code OCF_RESKEY_} prefix, because it is not a
   * service parameter.
   */
  private static String environmentVariableName(String parameter) {
    return parameter.equals("OCF_CHECK_LEVEL") ? parameter : "OCF_RESKEY_" + parameter;
  }

  /**
   * Returns the service's monitor that runs the agent's monitor action. If the service has none,
   * returns a one-off monitor that uses the service's start timeout.
   */
  static Monitor agentMonitorOf(Service service) {
    return service.monitors().stream()
        .filter(monitor -> monitor.check() instanceof Monitor.Check.Own)
        .findFirst()
        .orElse(
            Monitor.immediate(
                new Monitor.Check.Own(),
                Duration.ZERO,
                service.startTimeout(),
                Monitor.OnFail.RESTART));
  }

  private String providerName() {
    return name.substring(0, name.indexOf(':'));
  }

  private String agentTypeName() {
    return name.substring(name.indexOf(':') + 1);
  }
}
