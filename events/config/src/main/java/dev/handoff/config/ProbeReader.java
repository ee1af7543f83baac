package dev.handoff.config;

import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.nodes.Node;

/** Reads the {@code probes} section of a spec. */
final class ProbeReader {

  private static final int DEFAULT_MULTIPLIER = 1000;

  private static final List<String> TYPES = List.of("ping", "tcp", "command", "disk", "load");
  private static final Duration DEFAULT_DAMPEN = Duration.ofSeconds(5);
  private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);

  /** The default timeout of a probe, unless its interval is shorter. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(2);

  private final Problems problems;
  private final Names names;
  private final Networks networks;

  ProbeReader(Problems problems, Names names) {
    this.names = names;
    this.problems = problems;
    this.networks = new Networks(problems);
  }

  List<Probe> read(Fields topLevel) {
    List<Probe> probes = new ArrayList<>();
    Node section = topLevel.optionalValue("probes");
    if (section != null) {
      Fields fields = Fields.of(section, "probes", problems);
      for (Fields.Entry entry : fields.entries()) {
        names.declareProbe(entry.key(), entry.place());
        probes.add(readProbe(entry));
      }
    }
    return probes;
  }

  private Probe readProbe(Fields.Entry entry) {
    String label = "probe " + Problems.quote(entry.key());
    Fields fields = Fields.of(entry.value(), label, problems);
    String type = fields.readOneOf("type", TYPES);
    if (type == null) {
      // Return a valid placeholder probe, so that the location rules that refer to this probe can
      // still be checked.
      return new Probe.Command(
          entry.key(),
          List.of("true"),
          new Probe.Timing(DEFAULT_INTERVAL, DEFAULT_TIMEOUT, DEFAULT_DAMPEN),
          null,
          false);
    }
    Probe probe =
        switch (type) {
          case "tcp" ->
              new Probe.Tcp(
                  entry.key(), readEndpoints(fields), readMultiplier(fields), readTiming(fields));
          case "command" ->
              new Probe.Command(
                  entry.key(),
                  fields.readCommand("command"),
                  readTiming(fields),
                  fields.readEnum("result", Probe.Command.Result.OUTPUT),
                  fields.readBoolean("same-everywhere", false));
          case "disk" -> new Probe.Disk(entry.key(), readDiskPath(fields), readTiming(fields));
          case "load" ->
              new Probe.Load(
                  entry.key(),
                  fields.readInteger("minutes", Probe.Load.AVERAGING_MINUTES.getFirst()),
                  readTiming(fields));
          default ->
              new Probe.Ping(
                  entry.key(),
                  fields.readTextList("hosts", Formats.ANY, "[192.168.0.1]"),
                  readMultiplier(fields),
                  readTiming(fields),
                  fields.readOptionalInteger("attempts"));
        };
    fields.reportUnknownKeys();
    return probe;
  }

  private List<Probe.Endpoint> readEndpoints(Fields fields) {
    return fields.readTextList("endpoints", Formats.ANY, "[\"10.0.0.2:53\"]").stream()
        .filter(text -> !text.isEmpty())
        .map(text -> networks.parseEndpoint(fields.placeOf("endpoints"), text))
        .map(endpoint -> new Probe.Endpoint(endpoint.host(), endpoint.port()))
        .toList();
  }

  private static String readDiskPath(Fields fields) {
    String path = fields.readOptionalText("path");
    return path == null ? "/" : path;
  }

  private static int readMultiplier(Fields fields) {
    return fields.readInteger("multiplier", DEFAULT_MULTIPLIER);
  }

  private static Probe.Timing readTiming(Fields fields) {
    Duration interval = fields.readDuration("interval", DEFAULT_INTERVAL);
    Duration defaultTimeout = interval.compareTo(DEFAULT_TIMEOUT) < 0 ? interval : DEFAULT_TIMEOUT;
    return new Probe.Timing(
        interval,
        fields.readDuration("timeout", defaultTimeout),
        fields.readDuration("dampen", DEFAULT_DAMPEN));
  }
}
