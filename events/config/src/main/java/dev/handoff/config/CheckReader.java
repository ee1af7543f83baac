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
 * Reads the checks that have keys of their own: {@code http}, {@code tcp}, {@code udp}, {@code
 * dns}, {@code haproxy} and {@code process}.
 */
final class CheckReader {

  private static final Pattern STATUS = Pattern.compile("([0-9]{3})(?:-([0-9]{3}))?");
  private static final Check.Tcp THIS_NAME_SERVER = Check.Tcp.connectOnly("127.0.0.1", 53);

  private final Problems problems;
  private final Scalars scalars;

  CheckReader(Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /** The check {@code tcp}: an endpoint, a list of them, or a mapping; null if it is not there. */
  @Nullable Check tcp(Fields monitor) {
    Networks networks = new Networks(problems);
    Node node = monitor.optional("tcp");
    if (node instanceof MappingNode) {
      Fields fields = Fields.of(node, "tcp", problems);
      Check.Tcp server = requiredServer(fields);
      Check tcp = new Check.Tcp(server.host(), server.port(), fields.optionalText("expect"));
      fields.refuseUnknown();
      return tcp;
    }
    return node instanceof SequenceNode list
        ? anyOf(
            monitor.nonEmptyList(list, "tcp", "[example.com:443, example.org:443]"),
            one -> networks.endpoint(Place.of(one), scalars.argument(one, "an endpoint of tcp")))
        : networks.optionalEndpoint(monitor, "tcp");
  }

  private static Check anyOf(List<Node> targets, Function<Node, Check> reader) {
    List<Check> checks = targets.stream().map(reader).toList();
    return checks.size() == 1 ? checks.getFirst() : new Check.AnyOf(checks);
  }

  /** The check {@code http}: a URL, a list of them, or a mapping; null if it is not there. */
  @Nullable Check http(Fields monitor) {
    Node node = monitor.optional("http");
    if (node == null) {
      return null;
    }
    if (node instanceof ScalarNode) {
      return Check.Http.ofUrl(monitor.text("http"));
    }
    if (node instanceof SequenceNode) {
      return anyOf(
          monitor.nonEmptyList(node, "http", "[https://example.com/, https://example.org/]"),
          one -> Check.Http.ofUrl(scalars.argument(one, "a URL of http")));
    }
    Fields fields = Fields.of(node, "http", problems);

    Check.Http http =
        new Check.Http(
            fields.text("url"),
            status(fields),
            fields.optionalText("body"),
            fields.optionalText("host"),
            tls(fields));
    fields.refuseUnknown();
    return http;
  }

  private List<StatusRange> status(Fields fields) {
    Node node = fields.optional("status");
    if (node == null) {
      return List.of();
    }
    List<Node> each =
        node instanceof SequenceNode
            ? fields.nonEmptyList(node, "status", "[200, 204]")
            : List.of(node);
    return each.stream().map(one -> range(scalars.argument(one, "a status of http"))).toList();
  }

  /** Returns 0-0 for a text of another form. The validator refuses that and quotes the text. */
  private static StatusRange range(String text) {
    Matcher matcher = STATUS.matcher(text);
    if (!matcher.matches()) {
      return new StatusRange(0, 0);
    }
    int from = Integer.parseInt(matcher.group(1));
    return new StatusRange(
        from, matcher.group(2) == null ? from : Integer.parseInt(matcher.group(2)));
  }

  private @Nullable Tls tls(Fields http) {
    Node node = http.optional("tls");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "tls of http", problems);
    Tls tls =
        new Tls(
            fields.bool("verify", true),
            fields.optionalText("server-name"),
            fields.optionalText("ca"),
            fields.optionalText("certificate"),
            fields.optionalText("key"));
    fields.refuseUnknown();
    return tls;
  }

  /** The check {@code udp}; null if it is not there. */
  @Nullable Check udp(Fields monitor) {
    Node node = monitor.optional("udp");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "udp", problems);
    Check.Tcp server = requiredServer(fields);
    Check udp =
        new Check.Udp(
            server.host(), server.port(), fields.text("send"), fields.optionalText("expect"));
    fields.refuseUnknown();
    return udp;
  }

  /** The check {@code dns}; null if it is not there. */
  @Nullable Check dns(Fields monitor) {
    Node node = monitor.optional("dns");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "dns", problems);
    Check.Tcp server = server(fields);
    Check dns =
        new Check.Dns(
            server.host(),
            server.port(),
            fields.text("name"),
            Objects.requireNonNullElse(fields.optionalText("type"), "A"),
            fields.optionalText("answer"));
    fields.refuseUnknown();
    return dns;
  }

  /** The check {@code haproxy}; null if it is not there. */
  @Nullable Check haproxy(Fields monitor) {
    Node node = monitor.optional("haproxy");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "haproxy", problems);
    Check haproxy = new Check.Haproxy(fields.optionalText("socket"));
    fields.refuseUnknown();
    return haproxy;
  }

  private Check.Tcp requiredServer(Fields fields) {
    return fields.required("server") == null ? THIS_NAME_SERVER : server(fields);
  }

  private Check.Tcp server(Fields fields) {
    return Objects.requireNonNullElse(
        new Networks(problems).optionalEndpoint(fields, "server"), THIS_NAME_SERVER);
  }

  /** The check {@code process}; null if it is not there. */
  @Nullable Check process(Fields monitor) {
    Node node = monitor.optional("process");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "process", problems);
    String file = fields.optionalText("pid-file");
    String name = fields.optionalText("name");
    Integer atLeast = fields.optionalInteger("at-least");
    fields.refuseUnknown();
    if (file != null && atLeast != null) {
      problems.add(
          fields.placeOf("at-least"),
          "'at-least' of process with a pid-file, which names one process",
          "'name' alone, to count the processes of that name");
    }
    if (file == null && name == null && fields.readable()) {
      problems.add(fields.place(), "process has neither 'pid-file' nor 'name'", "one of them");
    }
    return file != null
        ? new Check.PidFile(file, name)
        : new Check.Processes(name == null ? "" : name, atLeast == null ? 1 : atLeast);
  }
}
