package dev.handoff.importer.pacemaker;

import static dev.handoff.importer.pacemaker.SettingValues.Range.ACTION_RANGE;
import static dev.handoff.importer.pacemaker.SettingValues.Range.DAMPENING_RANGE;

import dev.handoff.config.Formats;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Operation;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts Pacemaker's ping resources into the probes of a spec. */
final class Probes {

  /** The highest value that a spec allows for a ping probe's {@code attempts}. */
  private static final int MAX_ATTEMPTS = 10;

  private final Remarks remarks;
  private final Map<String, List<Field>> fieldsByAttribute = new LinkedHashMap<>();

  Probes(Conversion conversion) {

    this.remarks = conversion.remarks();
  }

  static boolean isPingResource(Primitive primitive) {
    String agent = primitive.agent().toString();
    return agent.equals("ocf:pacemaker:ping") || agent.equals("ocf:pacemaker:pingd");
  }

  /** Returns the probes by the node attribute they publish. */
  Map<String, List<Field>> fieldsByAttribute() {
    return fieldsByAttribute;
  }

  void convertPing(Primitive ping) throws MalformedConfigurationException {
    ConsumableSettings remaining = new ConsumableSettings(ping.id(), ping.parameters());
    Setting name = remaining.take("name");
    Setting hosts = remaining.take("host_list");
    String attribute = name == null ? "pingd" : name.value();
    List<String> hostList = new ArrayList<>();
    for (String host : (hosts == null ? "" : hosts.value()).strip().split("[\\s,]+", -1)) {
      if (Formats.HOST.matches(host)) {
        hostList.add(Quoting.toYamlScalar(host));
      } else if (!host.isEmpty()) {
        remarks.reportLeftOut(ping.line(), ping.id() + ": " + Quoting.truncate(host), "not a host");
      }
    }
    if (hostList.isEmpty()
        || !Formats.ATTRIBUTE.matches(attribute)
        || fieldsByAttribute.containsKey(attribute)) {
      remarks.reportLeftOut(
          ping.line(),
          "%s (%s)".formatted(ping.id(), ping.agent()),
          "a probe needs hosts, and an attribute that no other publishes: "
              + Quoting.truncate(attribute));
      return;
    }
    List<Field> fields = new ArrayList<>(List.of(Field.of("type", "ping")));
    fields.add(Field.of("hosts", "[" + String.join(", ", hostList) + "]"));
    fields.add(Field.of("multiplier", convertMultiplier(ping, remaining)));
    addAttemptsField(ping, remaining, fields);
    Setting dampen = remaining.take("dampen");
    if (dampen != null) {
      String description = ping.id() + ": dampen";
      fields.add(
          Field.of(
              "dampen",
              SettingValues.formatClampedInterval(DAMPENING_RANGE, description, dampen, remarks)));
    }
    addIntervalFromMonitorOperation(ping, fields);
    remaining.reportRemainingAsLeftOut(
        remarks, parameter -> "a probe pings its hosts once in an interval");
    reportMetaAttributesNotNeeded(ping, remarks);
    fieldsByAttribute.put(attribute, fields);
  }

  /**
   * Returns the probe's {@code multiplier}, which is 1 if the ping resource sets none. The spec
   * must always state the value, because a probe's default differs from the ping agent's default of
   * 1.
   */
  private String convertMultiplier(Primitive ping, ConsumableSettings remaining)
      throws MalformedConfigurationException {
    Setting setting = remaining.take("multiplier");
    if (setting == null) {
      return "1";
    }
    int value = Values.parseScore(ping.id() + ": multiplier", setting).value();
    if (value < 1) {
      remarks.reportChanged(
          setting.line(), ping.id() + ": multiplier=" + setting.value(), "at least 1");
    }
    return Integer.toString(Math.max(1, value));
  }

  /**
   * Adds the {@code attempts} field if the ping resource sets it. Otherwise the probe's default
   * applies, which equals the default of the latest ping agent. Older agents had a different
   * default.
   */
  private void addAttemptsField(Primitive ping, ConsumableSettings remaining, List<Field> fields)
      throws MalformedConfigurationException {
    Setting setting = remaining.take("attempts");
    if (setting == null) {
      return;
    }
    String description = ping.id() + ": attempts";
    int requested = Values.parseScore(description, setting).value();
    int clamped = Math.clamp(requested, 1, MAX_ATTEMPTS);
    if (clamped != requested) {
      remarks.reportChanged(
          setting.line(), description + "=" + setting.value(), "from 1 to " + MAX_ATTEMPTS);
    }
    fields.add(Field.of("attempts", Integer.toString(clamped)));
  }

  private void addIntervalFromMonitorOperation(Primitive ping, List<Field> fields)
      throws MalformedConfigurationException {
    boolean monitored = false;
    for (Operation operation : ping.operations()) {
      String description = ping.id() + ": " + operation.name();
      ConsumableSettings remaining = new ConsumableSettings(description, operation.settings());
      Setting interval = remaining.take("interval");
      boolean recurring =
          interval != null
              && !SettingValues.parseInterval(description + " interval", interval, remarks)
                  .isZero();
      if (interval != null && recurring && operation.name().equals("monitor") && !monitored) {
        monitored = true;
        String clampedInterval =
            SettingValues.formatClampedInterval(
                ACTION_RANGE, description + " interval", interval, remarks);
        fields.add(Field.of("interval", clampedInterval));
      } else {
        remarks.reportUnneededOperation(ping.id(), operation.name());
      }
    }
  }

  /** Reports the meta-attributes of a ping or its clone as not needed. */
  static void reportMetaAttributesNotNeeded(Entry entry, Remarks remarks) {
    new ConsumableSettings(entry.id(), entry.meta())
        .reportRemainingAsNotNeeded(remarks, "a probe runs once on every node, always");
  }
}
