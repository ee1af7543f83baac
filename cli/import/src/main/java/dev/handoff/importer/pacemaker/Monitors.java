package dev.handoff.importer.pacemaker;

import static dev.handoff.importer.pacemaker.SettingValues.Range.OF_DAMPENING;
import static dev.handoff.importer.pacemaker.SettingValues.Range.OF_MONITOR;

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
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Converts monitor operations into spec monitors. */
final class Monitors {

  private final Remarks remarks;
  private final Settings defaults;

  Monitors(Conversion conversion) {
    this.remarks = conversion.remarks();
    this.defaults = conversion.from().defaults().operations();
  }

  /** Returns the {@code monitor} field; empty if the service's default check applies. */
  List<Field> fields(Primitive primitive) throws MalformedConfigurationException {
    List<String> monitors = new ArrayList<>();
    String check = check(primitive);
    for (Operation operation : primitive.operations()) {
      String monitor = operation.name().equals("monitor") ? monitor(primitive, operation) : null;
      if (monitor != null) {
        monitors.add(monitor);
      }
    }
    if (monitors.isEmpty()) {
      remarks.changed(
          primitive.line(),
          primitive.id() + " has no monitor",
          "Handoff checks it every 10 s to detect failures");
      monitors.add(check);
    }
    List<String> flows =
        monitors.stream().filter(m -> !m.isEmpty()).map(m -> "{" + m + "}").toList();
    return switch (flows.size()) {
      case 0 -> List.of();
      case 1 -> List.of(Field.of("monitor", flows.getFirst()));
      default -> List.of(Field.of("monitor", "[" + String.join(", ", flows) + "]"));
    };
  }

  /** Returns the check as YAML; empty for the service's own check. */
  private String check(Primitive primitive) {
    if (primitive.agent().standard().equals("lsb")) {
      return "command: [/etc/init.d/" + primitive.agent().type() + ", status]";
    }
    Setting url = primitive.parameters().get("statusurl");
    boolean plain =
        primitive.agent().toString().equals("ocf:heartbeat:apache")
            && List.of("testregex", "testregex10", "testurl", "testconffile").stream()
                .allMatch(name -> primitive.parameters().get(name) == null);
    return url != null && plain && isUrl(url.value()) ? "http: " + Quoting.quoted(url.value()) : "";
  }

  /** Handoff tolerates single failures of such a check by default, and Pacemaker does not. */
  private static boolean isRequest(String check) {
    return check.startsWith("http:");
  }

  private static boolean isUrl(String text) {
    try {
      URI uri = new URI(text);
      boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      return web && uri.getHost() != null && uri.getPort() <= 65_535;
    } catch (URISyntaxException e) {
      return false; // the agent's own check uses it unchanged
    }
  }

  /** Returns one monitor without braces, or null if it is left out. */
  private @Nullable String monitor(Primitive primitive, Operation operation)
      throws MalformedConfigurationException {
    String what = primitive.id() + ": monitor";
    ConsumableSettings remaining = new ConsumableSettings(what, operation.settings());
    Setting role = remaining.take("role");
    Setting enabled = remaining.take("enabled");
    if (role != null && !role.value().equalsIgnoreCase("Started")) {
      remarks.leftOut(
          operation.line(),
          what + " of role " + Quoting.shortened(role.value()),
          "there are no roles");
      return null;
    }
    if (enabled != null && !Values.bool(what + " enabled", enabled)) {
      remarks.operationNotNeeded(primitive.id(), "disabled monitor");
      return null;
    }
    Setting interval = remaining.take("interval");
    if (interval == null
        || SettingValues.interval(what + " interval", interval, remarks).isZero()) {
      remarks.operationNotNeeded(primitive.id(), "monitor without an interval");
      return null;
    }
    remaining.take(CheckLevels.PARAMETER);
    int level = CheckLevels.deepest(primitive);
    if (CheckLevels.of(primitive, operation) != level) {
      remarks.changed(
          primitive.line(),
          primitive.id() + ": monitors of several levels",
          "a service has one OCF_CHECK_LEVEL; %d is the deepest that its parameters support"
              .formatted(level));
      return null;
    }
    return flow(what, level > 0 ? "" : check(primitive), interval, remaining);
  }

  private String flow(String what, String check, Setting interval, ConsumableSettings remaining)
      throws MalformedConfigurationException {
    StringJoiner flow = new StringJoiner(", ").setEmptyValue("");

    if (!check.isEmpty()) {
      flow.add(check);
    }
    flow.add(
        "interval: " + SettingValues.within(OF_MONITOR, what + " interval", interval, remarks));
    Setting timeout = orDefault(remaining.take("timeout"), "timeout");
    flow.add("timeout: " + SettingValues.timeout(what + " timeout", timeout, remarks));
    if (isRequest(check)) {
      flow.add("fall: 1");
    }
    onFail(what, orDefault(remaining.take("on-fail"), "on-fail"), flow);
    Setting delay = remaining.take("start-delay");
    if (delay != null) {
      String within = SettingValues.within(OF_DAMPENING, what + " start-delay", delay, remarks);
      flow.add("start-delay: " + within);
    }
    remaining.reportRest(
        remarks, name -> "a monitor has an interval, a timeout, a start-delay and on-fail");
    return flow.toString();
  }

  private @Nullable Setting orDefault(@Nullable Setting own, String name) {
    return own == null ? defaults.get(name) : own;
  }

  private void onFail(String what, @Nullable Setting onFail, StringJoiner flow)
      throws MalformedConfigurationException {
    if (onFail == null) {
      return;
    }
    String wanted = onFail.value().toLowerCase(Locale.ROOT);
    switch (wanted) {
      case "restart" -> flow.add("on-fail: restart");
      case "stop", "block", "ignore", "standby" -> flow.add("on-fail: " + wanted);
      case "fence", "demote", "restart-container" ->
          remarks.changed(
              onFail.line(),
              what + " on-fail=" + wanted,
              "on-fail is restart, and beyond the threshold the group moves");
      default ->
          throw new MalformedConfigurationException(
              onFail.line(), 0, what + ": unknown on-fail '" + Quoting.shortened(wanted) + "'");
    }
  }
}
