package dev.handoff.importer.pacemaker;

import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.Settings;
import java.util.stream.Stream;

/**
 * Chooses the {@code OCF_CHECK_LEVEL} (the depth of the health check) for an imported service.
 * Pacemaker allows a level for each monitor, but a spec has only one level for the whole service.
 */
final class CheckLevels {
  static final String PARAMETER = "OCF_CHECK_LEVEL";

  private CheckLevels() {}

  /**
   * Returns the highest check level that an enabled, recurring monitor uses and for which the
   * resource has the required parameters, or 0 if there is none.
   */
  static int deepestSupportedLevel(Primitive primitive) {
    return primitive.operations().stream()
        .filter(CheckLevels::isRecurringMonitor)
        .mapToInt(op -> checkLevelOf(primitive, op))
        .filter(level -> supportsCheckLevel(primitive, level))
        .max()
        .orElse(0);
  }

  static int checkLevelOf(Primitive primitive, Entry.Operation monitor) {
    String level = monitor.settings().value(PARAMETER, "0");
    return primitive.agent().standard().equals("ocf") && level.matches("[0-9]{1,3}")
        ? Integer.parseInt(level)
        : 0;
  }

  private static boolean isRecurringMonitor(Entry.Operation operation) {
    Settings settings = operation.settings();
    return operation.name().equals("monitor")
        && !settings.value("interval", "0").matches("0[a-z]*")
        && settings.value("role", "Started").equalsIgnoreCase("Started")
        && (settings.get("enabled") == null || settings.isTrue("enabled"));
  }

  /**
   * Returns whether the resource has the parameters that a check level requires. In resource-agents
   * 4.12, the nginx and apache agents fail a deep check unless a parameter specifies what to test.
   */
  private static boolean supportsCheckLevel(Primitive primitive, int level) {
    String type = primitive.agent().type();
    if (type.equals("nginx") && level >= 20) {
      return level >= 30
          ? hasAnyParameter(primitive, "external_monitor30_cmd")
          : hasAnyParameter(primitive, "test20url", "test20conffile");
    }
    return !type.equals("apache")
        || level < 10
        || hasAnyParameter(primitive, "testurl", "testconffile");
  }

  private static boolean hasAnyParameter(Primitive primitive, String... parameters) {
    return Stream.of(parameters).anyMatch(primitive.parameters().byName()::containsKey);
  }
}
