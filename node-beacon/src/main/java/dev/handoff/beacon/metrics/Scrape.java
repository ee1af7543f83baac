package dev.handoff.beacon.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.ObjDoubleConsumer;

/**
 * Collects the metrics of one scrape in a registry of the Prometheus client, which writes them in
 * the Prometheus text format. node_exporter's textfile collector reads only that format.
 */
final class Scrape {

  private final PrometheusRegistry registry = new PrometheusRegistry();

  /** Adds a counter family. The names of its samples end with {@code _total}. */
  Family counter(String name, String help) {
    CounterSnapshot.Builder counter = CounterSnapshot.builder();
    registerMetricFamily(counter, name, help);
    return new Family((labels, value) ->
        counter.dataPoint(CounterDataPointSnapshot.builder().labels(labels).value(value).build()));
  }

  /** Adds a gauge family. */
  Family gauge(String name, String help) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder();
    registerMetricFamily(gauge, name, help);
    return new Family((labels, value) ->
        gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(value).build()));
  }

  private void registerMetricFamily(MetricSnapshot.Builder<?> family, String name, String help) {
    family.name(name).help(help);
    Collector collector = family::build;
    registry.register(collector);
  }

  /** Returns all metrics that have samples, in the Prometheus text format. */
  String toPrometheusText() {
    var text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create().write(text, registry.scrape());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  /** The samples of one metric. */
  static final class Family {

    private final ObjDoubleConsumer<Labels> samples;

    private Family(ObjDoubleConsumer<Labels> samples) {
      this.samples = samples;
    }

    /** Adds a sample. {@code labels} alternates names and values. */
    Family addSample(long value, String... labels) {
      samples.accept(Labels.of(labels), (double) value);
      return this;
    }

    /** Adds a sample for a duration, converted from nanoseconds to seconds. */
    void addDurationSample(long nanos, String... labels) {
      samples.accept(Labels.of(labels), Unit.nanosToSeconds(nanos));
    }
  }
}
