package dev.handoff.commands.status;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.config.Suggestion;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.Durations;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.TerminalOptions;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.HistoryText;
import dev.handoff.ui.status.JournalFilter;
import dev.handoff.ui.text.JsonLine;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the journal. */
@Command(
    name = "history",
    description = {
      "Show what happened, when, and why.",
      "Entries are marked '+' (recovered), '~' (moving), '!' (warning) or 'x'" + " (failure)."
    },
    footer = "handoff history --group web --since 12h")
public final class HistoryCommand extends BaseCommand {

  private static final int MAX_HISTORY = JournalQuery.MAX_LIMIT;

  @Mixin private final TargetOptions connection;

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "NUMBER",
      defaultValue = "100",
      description = "Show at most this many of the newest entries. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description = "Show only entries about this group or resource.")
  private @Nullable String group;

  @Option(names = "--node", paramLabel = "NODE", description = "Show only entries about this node.")
  private @Nullable String node;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      split = ",",
      completionCandidates = Kinds.class,
      description = "Show only these events or alerts, such as owner-changed,group-down.")
  private List<String> kinds = List.of();

  @Option(
      names = "--since",
      paramLabel = "WHEN",
      description =
          "Show only entries after this point in time. Give an age such as 30m, 12h or 7d,"
              + " or a time such as 2026-01-31T12:00:00Z.")
  private @Nullable String since;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  /** Shell completion candidates for {@code --kind}. */
  static final class Kinds implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return JournalFilter.allKinds().iterator();
    }
  }

  @Mixin private final TerminalOptions terminal;

  public HistoryCommand(TargetOptions connection, TerminalOptions terminal) {
    this.connection = connection;
    this.terminal = terminal;
  }

  @Override
  public Integer call()
      throws NoControllerException, ClusterClientException, InvalidInputException {
    Instant now = Instant.now();
    List<JournalEntry> shown;
    try (ClusterClient controller = connection.open()) {
      JournalFilter filter = buildJournalFilter(controller, now);
      // Read one entry more than is shown, to learn whether any are left out.
      int toRead = filter.isEmpty() ? Math.min(limit, MAX_HISTORY - 1) + 1 : MAX_HISTORY;
      List<JournalEntry> found = controller.history(toRead);
      ClusterSpec spec = readSpecIfAny(controller, found);
      requireKnownGroupAndNode(spec, found);
      List<JournalEntry> matching = found.stream().filter(filter::matches).toList();
      shown = matching.subList(Math.max(0, matching.size() - limit), matching.size());
      if (shown.size() < matching.size()) {
        err().println("older entries are left out; --limit shows up to " + MAX_HISTORY);
      } else if (found.size() >= MAX_HISTORY
          && (filter.since() == null || found.getFirst().at().isAfter(filter.since()))) {
        err().println("only the newest " + MAX_HISTORY + " entries were searched");
      }
    }
    if (json) {
      shown.forEach(entry -> out().println(toJsonLine(entry)));
    } else {
      HistoryText.renderLines(shown, now, terminal.columns(), terminal.colors())
          .forEach(out()::println);
    }
    return ExitCode.DONE;
  }

  /**
   * Returns the cluster's spec, or null if only the journal can be read. Warns if only the journal
   * is left, as after {@code destroy}, and fails if there is neither.
   */
  private @Nullable ClusterSpec readSpecIfAny(ClusterClient controller, List<JournalEntry> journal)
      throws ClusterClientException {
    try {
      return controller.record().spec();
    } catch (ClusterClientException e) {
      if (journal.isEmpty()) {
        throw e;
      }
      if (e.isRefused()) {
        err().println("this cluster does not exist any more; only its journal is left");
      }
      return null;
    }
  }

  /**
   * Refuses a name that is neither in the spec nor in the journal. The journal may have entries
   * about a group or a node that has been removed from the spec.
   */
  private void requireKnownGroupAndNode(@Nullable ClusterSpec spec, List<JournalEntry> journal)
      throws InvalidInputException {
    if (group != null
        && journal.stream()
            .noneMatch(new JournalFilter(Set.of(group), null, Set.of(), null)::matches)) {
      requireInSpec(
          "group or resource",
          group,
          spec == null ? List.of() : spec.groupAndResourceNames(),
          journal);
    }
    if (node != null
        && journal.stream().noneMatch(new JournalFilter(Set.of(), node, Set.of(), null)::matches)) {
      requireInSpec(
          "node",
          node,
          spec == null ? List.of() : spec.nodes().stream().map(NodeSpec::name).toList(),
          journal);
    }
  }

  private static void requireInSpec(
      String what, String name, List<String> names, List<JournalEntry> journal)
      throws InvalidInputException {
    if (!names.contains(name)) {
      String entries =
          journal.size() < MAX_HISTORY ? "the journal" : "the newest " + MAX_HISTORY + " entries";
      throw new InvalidInputException(
          names.isEmpty()
              ? "there is no %s '%s' in %s".formatted(what, name, entries)
              : "there is no %s '%s' in the spec or in %s: %s"
                  .formatted(what, name, entries, Suggestion.describeAlternatives(name, names)));
    }
  }

  private JournalFilter buildJournalFilter(ClusterClient controller, Instant now)
      throws ClusterClientException, InvalidInputException {
    if (limit < 1) {
      throw new InvalidInputException("--limit " + limit + ": at least 1");
    }
    for (String kind : kinds) {
      if (!JournalFilter.allKinds().contains(kind)) {
        throw new InvalidInputException(
            "unknown kind '%s': %s"
                .formatted(kind, Suggestion.describeAlternatives(kind, JournalFilter.allKinds())));
      }
    }
    return new JournalFilter(
        selectedGroupAndResourceNames(controller),
        node,
        Set.copyOf(kinds),
        since == null ? null : parseSince(since, now));
  }

  /**
   * Returns the name given with {@code --group} and the names of that group's resources, or an
   * empty set without the option.
   */
  private Set<String> selectedGroupAndResourceNames(ClusterClient controller)
      throws ClusterClientException {
    if (group == null) {
      return Set.of();
    }
    Set<String> names = new HashSet<>(Set.of(group));
    try {
      controller.record().spec().group(group).stream()
          .flatMap(spec -> spec.resources().stream())
          .forEach(resource -> names.add(resource.name()));
    } catch (ClusterClientException e) {
      // The journal of a destroyed cluster can still be searched for the group's own name.
      if (!e.isRefused()) {
        throw e;
      }
    }
    return Collections.unmodifiableSet(names);
  }

  private static Instant parseSince(String text, Instant now) throws InvalidInputException {
    Duration ago = Durations.parse(text);
    if (ago != null) {
      return now.minus(ago);
    }
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new InvalidInputException(
          "--since %s: %s; or a UTC timestamp such as 2026-01-31T12:00:00Z"
              .formatted(text, Durations.ALLOWED));
    }
  }

  private static JsonBuilder toJsonLine(JournalEntry entry) {
    return JsonLine.of(entry)
        .with("number", entry.number())
        .with("cluster", entry.cluster())
        .withMembersOf(entry.details());
  }
}
