package dev.handoff.config;

import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.StatusRange;
import dev.handoff.events.spec.Monitor.Tls;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Reads the checks that have keys of their own: {@code http} and {@code process}. */
final class QuestionReader {

  private static final int MIN_STATUS = 100;
  private static final int MAX_STATUS = 599;
  private static final int MAX_PROCESSES = 100_000;
  private static final Pattern STATUS = Pattern.compile("([1-5][0-9]{2})(?:-([1-5][0-9]{2}))?");
  private static final String STATUS_ALLOWED =
      "a status from 100 to 599, a range such as 200-299, or a list of these";

  private final Problems problems;
  private final Scalars scalars;
  private final Networks networks;

  QuestionReader(Problems problems, Networks networks) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
    this.networks = networks;
  }

  /** The check {@code http}, a URL alone or a mapping; null if it is not there. */
  Check.@Nullable Http http(Fields monitor) {
    Node node = monitor.optional("http");
    if (node == null) {
      return null;
    }
    if (node instanceof ScalarNode) {
      return new Check.Http(networks.url(monitor, "http"));
    }
    Fields fields = Fields.of(node, "http", problems);
    String url = networks.url(fields, "url");
    Check.Http http =
        new Check.Http(
            url,
            status(fields),
            body(fields),
            fields.optionalText("host", Formats.HOST),
            tls(fields, url));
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
    List<StatusRange> ranges = new ArrayList<>();
    for (Node one : each) {
      String text = scalars.argument(one, "a status of http");
      StatusRange range = range(text);
      if (range != null) {
        ranges.add(range);
      } else if (!text.isEmpty()) {
        String errors = Problems.quoted(text) + " is not a status";
        problems.add(Place.of(one), errors, STATUS_ALLOWED);
      }
    }
    return ranges;
  }

  private static @Nullable StatusRange range(String text) {
    Matcher matcher = STATUS.matcher(text);
    if (!matcher.matches()) {
      return null;
    }
    int from = Integer.parseInt(matcher.group(1));
    int to = matcher.group(2) == null ? from : Integer.parseInt(matcher.group(2));
    return from <= to ? new StatusRange(from, to) : null;
  }

  private @Nullable String body(Fields fields) {
    String body = fields.optionalText("body", Formats.ANY);
    String error = body == null ? null : Expressions.validate(body);
    if (error != null) {
      problems.add(fields.placeOf("body"), error, Expressions.ALLOWED);
    }
    return body;
  }

  private @Nullable Tls tls(Fields http, String url) {
    Node node = http.optional("tls");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "tls of http", problems);
    Tls tls =
        new Tls(
            fields.bool("verify", true), fields.optionalText("server-name", Formats.SERVER_NAME));
    fields.refuseUnknown();
    if (url.startsWith("http:")) {
      problems.add(
          fields.place(), "'tls' is set for a plain http URL", "https://… in 'url', or no 'tls'");
    }
    return tls;
  }

  /** The check {@code process}; null if it is not there. */
  @Nullable Check process(Fields monitor) {
    Node node = monitor.optional("process");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "process", problems);
    String file = fields.optionalText("pid-file", Formats.PATH);
    String name = fields.optionalText("name", Formats.PROCESS);
    Integer atLeast = fields.optionalInteger("at-least", 1, MAX_PROCESSES);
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

  /** Returns the errors of a check that did not come from YAML. */
  static List<String> validate(Check check) {
    List<String> errors = new ArrayList<>();
    switch (check) {
      case Check.Http http -> validate(http, errors);
      case Check.PidFile file -> {
        refuse(errors, "the pid-file", file.file(), Formats.PATH);
        refuse(errors, "the name of the process", file.name(), Formats.PROCESS);
      }
      case Check.Processes processes -> {
        refuse(errors, "the name of the process", processes.name(), Formats.PROCESS);
        if (processes.atLeast() < 1 || processes.atLeast() > MAX_PROCESSES) {
          errors.add("at least " + processes.atLeast() + " processes is out of range");
        }
      }
      case Check.Command command -> {
        if (command.command().isEmpty()) {
          errors.add("its command is empty");
        }
      }
      case Check.Tcp _, Check.Own _ -> {}
    }
    return errors;
  }

  private static void validate(Check.Http http, List<String> errors) {
    for (StatusRange range : http.status()) {
      if (range.from() < MIN_STATUS || range.to() > MAX_STATUS || range.from() > range.to()) {
        errors.add(range.from() + "-" + range.to() + " is not a status (" + STATUS_ALLOWED + ")");
      }
    }
    refuse(errors, "the host", http.host(), Formats.HOST);
    String error = http.body() == null ? null : Expressions.validate(http.body());
    if (error != null) {
      errors.add(error + " (" + Expressions.ALLOWED + ")");
    }
    if (http.tls() != null) {
      refuse(errors, "the server-name", http.tls().serverName(), Formats.SERVER_NAME);
    }
  }

  private static void refuse(
      List<String> errors, String what, @Nullable String text, Formats form) {
    if (text != null && !form.matches(text)) {
      errors.add(what + " cannot be " + Problems.quoted(text) + " (" + form.allowed() + ")");
    }
  }
}
