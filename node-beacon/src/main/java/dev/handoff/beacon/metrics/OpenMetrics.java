package dev.handoff.beacon.metrics;

import java.math.BigDecimal;

/**
 * Writes OpenMetrics 1.0 text, with counters and gauges only. node_exporter's textfile collector
 * reads the older Prometheus format, which supports both, treats units as comments and rejects the
 * newer types.
 *
 * @see <a
 *     href="https://github.com/prometheus/OpenMetrics/blob/main/specification/OpenMetrics.md">the
 *     specification</a>
 */
final class OpenMetrics {

  private static final int NANO_DIGITS = 9;

  private final StringBuilder text = new StringBuilder();

  /** Sample name of the current family. */
  private String sample = "";

  /** Begins a counter family. Appends {@code _total} to its samples. */
  OpenMetrics counter(String name, String help) {
    begin(name, "counter", help);
    sample = name + "_total";
    return this;
  }

  /** Begins a gauge family. */
  OpenMetrics gauge(String name, String help) {
    begin(name, "gauge", help);
    sample = name;
    return this;
  }

  private void begin(String name, String type, String help) {
    text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    for (String unit : new String[] {"seconds", "bytes"}) {
      if (name.endsWith("_" + unit)) {
        text.append("# UNIT ").append(name).append(' ').append(unit).append('\n');
      }
    }
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
  }

  /** Adds a sample. {@code labels} alternates names and values. */
  OpenMetrics value(long value, String... labels) {
    return line(Long.toString(value), labels);
  }

  /** Adds a sample in seconds. */
  OpenMetrics seconds(long nanos, String... labels) {
    String plain = BigDecimal.valueOf(nanos, NANO_DIGITS).stripTrailingZeros().toPlainString();
    return line(plain, labels);
  }

  private OpenMetrics line(String value, String... labels) {
    text.append(sample);
    for (int i = 0; i < labels.length; i += 2) {
      text.append(i == 0 ? '{' : ',').append(labels[i]).append("=\"");
      escape(labels[i + 1]);
      text.append('"');
    }
    text.append(labels.length == 0 ? " " : "} ").append(value).append('\n');
    return this;
  }

  private void escape(String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '\\' -> text.append("\\\\");
        case '"' -> text.append("\\\"");
        case '\n' -> text.append("\\n");
        default -> text.append(c);
      }
    }
  }

  /** Ends the text and returns it. */
  String end() {
    return text.append("# EOF\n").toString();
  }
}
