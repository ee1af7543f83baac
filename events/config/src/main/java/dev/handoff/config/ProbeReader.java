package dev.handoff.config;

import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.nodes.Node;

/** Reads {@code probes}. */
final class ProbeReader {

  private static final int MULTIPLIER = 1000;

  private static final List<String> TYPES = List.of("ping", "tcp", "command", "disk", "load");
  private static final Duration DAMPEN = Duration.ofSeconds(5);
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** The default timeout of a probe, unless its interval is shorter. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Problems problems;
  private final Names names;
  private final Networks networks;

  ProbeReader(Problems problems, Names names) {
    this.names = names;
    this.problems = problems;
    this.networks = new Networks(problems);
  }

  List<Probe> read(Fields top) {
    List<Probe> probes = new ArrayList<>();
    Node all = top.optional("probes");
    if (all != null) {
      Fields fields = Fields.of(all, "probes", problems);
      for (Fields.Entry entry : fields.entries()) {
        names.declareProbe(entry.key(), entry.place());
        probes.add(probe(entry));
      }
    }
    return probes;
  }

  private Probe probe(Fields.Entry entry) {
    String what = "probe " + Problems.quoted(entry.key());
    Fields fields = Fields.of(entry.value(), what, problems);
    String type = fields.oneOf("type", TYPES);
    if (type == null) {
      // A valid stand-in, so that the rules that name this probe are still checked.
      return new Probe.Command(
          entry.key(), List.of("true"), new Probe.Timing(INTERVAL, TIMEOUT, DAMPEN), null, false);
    }
    Probe probe =
        switch (type) {
          case "tcp" ->
              new Probe.Tcp(entry.key(), endpoints(fields), multiplier(fields), timing(fields));
          case "command" ->
              new Probe.Command(
                  entry.key(),
                  fields.command("command"),
                  timing(fields),
                  fields.choice("result", Probe.Command.Result.OUTPUT),
                  fields.bool("same-everywhere", false));
          case "disk" -> new Probe.Disk(entry.key(), path(fields), timing(fields));
          case "load" ->
              new Probe.Load(
                  entry.key(),
                  fields.integer("minutes", Probe.Load.AVERAGES.getFirst()),
                  timing(fields));
          default ->
              new Probe.Ping(
                  entry.key(),
                  fields.texts("hosts", Formats.ANY, "[192.168.0.1]"),
                  multiplier(fields),
                  timing(fields),
                  fields.optionalInteger("attempts"));
        };
    fields.refuseUnknown();
    return probe;
  }

  private List<Probe.Endpoint> endpoints(Fields fields) {
    return fields.texts("endpoints", Formats.ANY, "[\"10.0.0.2:53\"]").stream()
        .filter(text -> !text.isEmpty())
        .map(text -> networks.endpoint(fields.placeOf("endpoints"), text))
        .map(endpoint -> new Probe.Endpoint(endpoint.host(), endpoint.port()))
        .toList();
  }

  private static String path(Fields fields) {
    String path = fields.optionalText("path");
    return path == null ? "/" : path;
  }

  private static int multiplier(Fields fields) {
    return fields.integer("multiplier", MULTIPLIER);
  }

  private static Probe.Timing timing(Fields fields) {
    Duration interval = fields.duration("interval", INTERVAL);
    Duration defaultTimeout = interval.compareTo(TIMEOUT) < 0 ? interval : TIMEOUT;
    return new Probe.Timing(
        interval, fields.duration("timeout", defaultTimeout), fields.duration("dampen", DAMPEN));
  }
}
