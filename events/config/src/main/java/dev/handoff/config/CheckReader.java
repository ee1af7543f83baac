package dev.handoff.config;

import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.StatusRange;
import dev.handoff.events.spec.Monitor.Tls;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Reads the built-in health checks of a monitor: {@code http}, {@code tcp}, {@code udp}, {@code
 * dns}, {@code haproxy} and {@code process}.
 */
final class CheckReader {

  private static final Pattern STATUS_RANGE = Pattern.compile("([0-9]{3})(?:-([0-9]{3}))?");
  private static final Check.Tcp LOCAL_DNS_SERVER = Check.Tcp.connectOnly("127.0.0.1", 53);

  private final Problems problems;
  private final Scalars scalars;

  CheckReader(Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /**
   * Reads a monitor's {@code tcp} check, or returns null if the key is missing. The value may be an
   * endpoint, a list of endpoints, or a mapping.
   */
  @Nullable Check readTcpCheck(Fields monitor) {
    Networks networks = new Networks(problems);
    Node node = monitor.optionalValue("tcp");
    if (node instanceof MappingNode) {
      Fields fields = Fields.of(node, "tcp", problems);
      Check.Tcp server = readRequiredServer(fields);
      Check tcp = new Check.Tcp(server.host(), server.port(), fields.readOptionalText("expect"));
      fields.reportUnknownKeys();
      return tcp;
    }
    return node instanceof SequenceNode list
        ? readCheckTargets(
            monitor.readNonEmptyList(list, "tcp", "[example.com:443, example.org:443]"),
            element ->
                networks.parseEndpoint(
                    Place.of(element), scalars.readScalarText(element, "an endpoint of tcp")))
        : networks.readOptionalEndpoint(monitor, "tcp");
  }

  private static Check readCheckTargets(List<Node> targets, Function<Node, Check> targetReader) {
    List<Check> checks = targets.stream().map(targetReader).toList();
    return checks.size() == 1 ? checks.getFirst() : new Check.AnyOf(checks);
  }

  /**
   * Reads a monitor's {@code http} check, or returns null if the key is missing. The value may be a
   * URL, a list of URLs, or a mapping.
   */
  @Nullable Check readHttpCheck(Fields monitor) {
    Node node = monitor.optionalValue("http");
    if (node == null) {
      return null;
    }
    if (node instanceof ScalarNode) {
      return Check.Http.ofUrl(monitor.readText("http"));
    }
    if (node instanceof SequenceNode) {
      return readCheckTargets(
          monitor.readNonEmptyList(node, "http", "[https://example.com/, https://example.org/]"),
          element -> Check.Http.ofUrl(scalars.readScalarText(element, "a URL of http")));
    }
    Fields fields = Fields.of(node, "http", problems);

    Check.Http http =
        new Check.Http(
            fields.readText("url"),
            readStatusRanges(fields),
            fields.readOptionalText("body"),
            fields.readOptionalText("host"),
            readTlsOptions(fields));
    fields.reportUnknownKeys();
    return http;
  }

  private List<StatusRange> readStatusRanges(Fields fields) {
    Node node = fields.optionalValue("status");
    if (node == null) {
      return List.of();
    }
    List<Node> elements =
        node instanceof SequenceNode
            ? fields.readNonEmptyList(node, "status", "[200, 204]")
            : List.of(node);
    return elements.stream()
        .map(element -> parseStatusRange(scalars.readScalarText(element, "a status of http")))
        .toList();
  }

  /**
   * Parses an HTTP status or a range such as {@code 200-299}. Returns the range 0-0 if the text is
   * malformed, so that {@link MonitorChecks} rejects the value and quotes the original text.
   */
  private static StatusRange parseStatusRange(String text) {
    Matcher matcher = STATUS_RANGE.matcher(text);
    if (!matcher.matches()) {
      return new StatusRange(0, 0);
    }
    int from = Integer.parseInt(matcher.group(1));
    return new StatusRange(
        from, matcher.group(2) == null ? from : Integer.parseInt(matcher.group(2)));
  }

  private @Nullable Tls readTlsOptions(Fields http) {
    Node node = http.optionalValue("tls");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "tls of http", problems);
    Tls tls =
        new Tls(
            fields.readBoolean("verify", true),
            fields.readOptionalText("server-name"),
            fields.readOptionalText("ca"),
            fields.readOptionalText("certificate"),
            fields.readOptionalText("key"));
    fields.reportUnknownKeys();
    return tls;
  }

  /** Reads a monitor's {@code udp} check, or returns null if the key is missing. */
  @Nullable Check readUdpCheck(Fields monitor) {
    Node node = monitor.optionalValue("udp");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "udp", problems);
    Check.Tcp server = readRequiredServer(fields);
    Check udp =
        new Check.Udp(
            server.host(),
            server.port(),
            fields.readText("send"),
            fields.readOptionalText("expect"));
    fields.reportUnknownKeys();
    return udp;
  }

  /** Reads a monitor's {@code dns} check, or returns null if the key is missing. */
  @Nullable Check readDnsCheck(Fields monitor) {
    Node node = monitor.optionalValue("dns");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "dns", problems);
    Check.Tcp server = readServerOrDefault(fields);
    Check dns =
        new Check.Dns(
            server.host(),
            server.port(),
            fields.readText("name"),
            Objects.requireNonNullElse(fields.readOptionalText("type"), "A"),
            fields.readOptionalText("answer"));
    fields.reportUnknownKeys();
    return dns;
  }

  /** Reads a monitor's {@code haproxy} check, or returns null if the key is missing. */
  @Nullable Check readHaproxyCheck(Fields monitor) {
    Node node = monitor.optionalValue("haproxy");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "haproxy", problems);
    Check haproxy = new Check.Haproxy(fields.readOptionalText("socket"));
    fields.reportUnknownKeys();
    return haproxy;
  }

  private Check.Tcp readRequiredServer(Fields fields) {
    return fields.requiredValue("server") == null ? LOCAL_DNS_SERVER : readServerOrDefault(fields);
  }

  private Check.Tcp readServerOrDefault(Fields fields) {
    return Objects.requireNonNullElse(
        new Networks(problems).readOptionalEndpoint(fields, "server"), LOCAL_DNS_SERVER);
  }

  /** Reads a monitor's {@code process} check, or returns null if the key is missing. */
  @Nullable Check readProcessCheck(Fields monitor) {
    Node node = monitor.optionalValue("process");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "process", problems);
    String pidFile = fields.readOptionalText("pid-file");
    String name = fields.readOptionalText("name");
    Integer atLeast = fields.readOptionalInteger("at-least");
    fields.reportUnknownKeys();
    if (pidFile != null && atLeast != null) {
      problems.add(
          fields.placeOf("at-least"),
          "'at-least' of process with a pid-file, which names one process",
          "'name' alone, to count the processes of that name");
    }
    if (pidFile == null && name == null && fields.isReadable()) {
      problems.add(fields.place(), "process has neither 'pid-file' nor 'name'", "one of them");
    }
    return pidFile != null
        ? new Check.PidFile(pidFile, name)
        : new Check.Processes(name == null ? "" : name, atLeast == null ? 1 : atLeast);
  }
}
