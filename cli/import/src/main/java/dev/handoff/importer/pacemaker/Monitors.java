package dev.handoff.importer.pacemaker;

import static dev.handoff.importer.pacemaker.SettingValues.Range.DAMPENING_RANGE;
import static dev.handoff.importer.pacemaker.SettingValues.Range.MONITOR_RANGE;

import dev.handoff.events.text.Secrets;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Entry.Operation;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Converts monitor operations into spec monitors. */
final class Monitors {

  private final Remarks remarks;
  private final Settings defaults;

  /** The ids of the primitives that have a converted monitor with {@code on-fail=fence}. */
  private final Set<String> idsThatFenceOnFailure = new HashSet<>();

  Monitors(Conversion conversion) {
    this.remarks = conversion.remarks();
    this.defaults = conversion.configuration().defaults().operations();
  }

  /**
   * Returns the service's {@code monitor} field, or an empty list if the service's default check
   * applies.
   */
  List<Field> convertToFields(Primitive primitive) throws MalformedConfigurationException {
    List<String> monitors = new ArrayList<>();
    String check = healthCheckYaml(primitive);
    for (Operation operation : primitive.operations()) {
      String monitor =
          operation.name().equals("monitor") ? convertMonitorOperation(primitive, operation) : null;
      if (monitor != null) {
        monitors.add(monitor);
      }
    }
    if (monitors.isEmpty()) {
      remarks.reportChanged(
          primitive.line(),
          primitive.id() + " has no monitor",
          "Handoff checks it every 10 s to detect failures");
      monitors.add(check);
    }
    List<String> yamlMappings =
        monitors.stream().filter(m -> !m.isEmpty()).map(m -> "{" + m + "}").toList();
    return switch (yamlMappings.size()) {
      case 0 -> List.of();
      case 1 -> List.of(Field.of("monitor", yamlMappings.getFirst()));
      default -> List.of(Field.of("monitor", "[" + String.join(", ", yamlMappings) + "]"));
    };
  }

  /**
   * Returns a converted primitive with {@code migration-threshold=1} if a failed monitor fences its
   * node, and otherwise unchanged. Its group then leaves the node at the first failure, as in
   * Pacemaker.
   */
  Primitive withThresholdOfMonitors(Primitive primitive) {
    return idsThatFenceOnFailure.contains(primitive.id())
        ? primitive.withMeta(
            Settings.of(Map.of("migration-threshold", "1"), primitive.line())
                .withDefaults(primitive.meta()))
        : primitive;
  }

  /**
   * Returns the YAML for a monitor's {@code command} or {@code http} check, or an empty string if
   * the monitor should use the service's built-in check.
   */
  private String healthCheckYaml(Primitive primitive) {
    if (primitive.agent().standard().equals("lsb")) {
      return "command: [/etc/init.d/" + primitive.agent().type() + ", status]";
    }
    Setting url = primitive.parameters().get("statusurl");
    boolean isPlainApache =
        primitive.agent().toString().equals("ocf:heartbeat:apache")
            && List.of("testregex", "testregex10", "testurl", "testconffile").stream()
                .allMatch(name -> primitive.parameters().get(name) == null);
    return url != null && isPlainApache && suitsHttpMonitor(url.value())
        ? "http: " + Quoting.toQuotedYamlScalar(url.value())
        : "";
  }

  /**
   * Returns whether the YAML describes an HTTP check. An imported HTTP check needs {@code fall: 1},
   * because Handoff by default tolerates a single failed request and Pacemaker does not.
   */
  private static boolean isHttpCheck(String checkYaml) {
    return checkYaml.startsWith("http:");
  }

  private static boolean suitsHttpMonitor(String text) {
    try {
      URI uri = new URI(text);
      boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      // The agent's own check sends a login, and gets a secret from a file. A monitor does neither.
      boolean isPublic =
          uri.getRawUserInfo() == null && Secrets.judgeText(text) == Secrets.Verdict.NONE;
      return web && isPublic && uri.getHost() != null && uri.getPort() <= 65_535;
    } catch (URISyntaxException e) {
      // Do not convert a malformed URL into an HTTP check. The resource agent's own check still
      // receives the URL unchanged.
      return false;
    }
  }

  /**
   * Converts a monitor operation into the content of an inline YAML mapping, without the braces.
   * Returns null if the operation is left out of the spec.
   */
  private @Nullable String convertMonitorOperation(Primitive primitive, Operation operation)
      throws MalformedConfigurationException {
    String monitorLabel = primitive.id() + ": monitor";
    ConsumableSettings remaining = new ConsumableSettings(monitorLabel, operation.settings());
    Setting role = remaining.take("role");
    Setting enabled = remaining.take("enabled");
    if (role != null && !role.value().equalsIgnoreCase("Started")) {
      remarks.reportLeftOut(
          operation.line(),
          monitorLabel + " of role " + Quoting.truncate(role.value()),
          "there are no roles");
      return null;
    }
    if (enabled != null && !Values.parseBoolean(monitorLabel + " enabled", enabled)) {
      remarks.reportUnneededOperation(primitive.id(), "disabled monitor");
      return null;
    }
    Setting interval = remaining.take("interval");
    if (interval == null
        || SettingValues.parseInterval(monitorLabel + " interval", interval, remarks).isZero()) {
      remarks.reportUnneededOperation(primitive.id(), "monitor without an interval");
      return null;
    }
    remaining.take(CheckLevels.PARAMETER);
    int level = CheckLevels.deepestSupportedLevel(primitive);
    if (CheckLevels.checkLevelOf(primitive, operation) != level) {
      remarks.reportChanged(
          primitive.line(),
          primitive.id() + ": monitors of several levels",
          "a service has one OCF_CHECK_LEVEL; %d is the deepest that its parameters support"
              .formatted(level));
      return null;
    }
    if (operation
        .settings()
        .withDefaults(defaults)
        .value("on-fail", "")
        .equalsIgnoreCase("fence")) {
      idsThatFenceOnFailure.add(primitive.id());
    }
    return formatMonitorYaml(
        monitorLabel, level > 0 ? "" : healthCheckYaml(primitive), interval, remaining);
  }

  private String formatMonitorYaml(
      String monitorLabel, String checkYaml, Setting interval, ConsumableSettings remaining)
      throws MalformedConfigurationException {
    StringJoiner yamlFields = new StringJoiner(", ").setEmptyValue("");

    if (!checkYaml.isEmpty()) {
      yamlFields.add(checkYaml);
    }
    yamlFields.add(
        "interval: "
            + SettingValues.formatClampedInterval(
                MONITOR_RANGE, monitorLabel + " interval", interval, remarks));
    Setting timeout = settingOrOperationDefault(remaining.take("timeout"), "timeout");
    yamlFields.add(
        "timeout: " + SettingValues.formatTimeout(monitorLabel + " timeout", timeout, remarks));
    if (isHttpCheck(checkYaml)) {
      yamlFields.add("fall: 1");
    }
    appendOnFailAction(
        monitorLabel, settingOrOperationDefault(remaining.take("on-fail"), "on-fail"), yamlFields);
    Setting delay = remaining.take("start-delay");
    if (delay != null) {
      String clampedDelay =
          SettingValues.formatClampedInterval(
              DAMPENING_RANGE, monitorLabel + " start-delay", delay, remarks);
      yamlFields.add("start-delay: " + clampedDelay);
    }
    remaining.reportRemainingAsLeftOut(
        remarks, name -> "a monitor has an interval, a timeout, a start-delay and on-fail");
    return yamlFields.toString();
  }

  private @Nullable Setting settingOrOperationDefault(@Nullable Setting setting, String name) {
    return setting == null ? defaults.get(name) : setting;
  }

  private void appendOnFailAction(
      String monitorLabel, @Nullable Setting onFail, StringJoiner yamlFields)
      throws MalformedConfigurationException {
    if (onFail == null) {
      return;
    }
    String action = onFail.value().toLowerCase(Locale.ROOT);
    switch (action) {
      case "restart" -> yamlFields.add("on-fail: restart");
      case "stop", "block", "ignore", "standby" -> yamlFields.add("on-fail: " + action);
      case "fence" ->
          remarks.reportChanged(
              onFail.line(),
              monitorLabel + " on-fail=fence",
              "the group moves at the first failure (migration-threshold: 1), but the node stays on");
      case "demote", "restart-container" ->
          remarks.reportChanged(
              onFail.line(),
              monitorLabel + " on-fail=" + action,
              "on-fail is restart, and beyond the threshold the group moves");
      default ->
          throw new MalformedConfigurationException(
              onFail.line(),
              0,
              monitorLabel + ": unknown on-fail '" + Quoting.truncate(action) + "'");
    }
  }
}
