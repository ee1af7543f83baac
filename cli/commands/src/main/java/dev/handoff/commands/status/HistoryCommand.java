package dev.handoff.commands.status;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.config.Suggestion;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.port.Time;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.TerminalOptions;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.client.JournalSearch;
import dev.handoff.ui.status.HistoryText;
import dev.handoff.ui.status.JournalFilter;
import dev.handoff.ui.text.JsonLine;
import java.time.Instant;
import java.util.ArrayList;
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

  /**
   * The most entries that a filter searches without {@code --since}. On Oracle Cloud each costs a
   * call, whether it matches or not.
   */
  private static final int MAX_SEARCHED = 1_000;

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
      description = "Show only entries after this point in time. " + SinceOption.SYNTAX)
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

  private final Time time;

  public HistoryCommand(TargetOptions connection, TerminalOptions terminal, Time time) {
    this.time = time;
    this.connection = connection;
    this.terminal = terminal;
  }

  @Override
  public Integer call()
      throws NoControllerException, ClusterClientException, InvalidInputException {
    Instant now = time.now();
    List<JournalEntry> shown;
    try (ClusterClient controller = connection.open()) {
      JournalFilter filter = buildJournalFilter(controller, now);
      JournalSearch search = new JournalSearch(controller, filter.since());
      List<JournalEntry> matching = findMatching(search, filter);
      requireKnownGroupAndNode(readSpecIfAny(controller), search);
      shown = matching.subList(Math.max(0, matching.size() - limit), matching.size());
      if (shown.size() < matching.size() || (search.isCut() && !filter.isSelective())) {
        err().println("older entries are left out; a higher --limit shows them");
      } else if (search.isCut()) {
        err()
            .printf(
                "only the newest %d entries were searched; --since searches further back%n",
                search.entries().size());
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

  /** Returns the newest matching entries, oldest first. There may be more than are shown. */
  private List<JournalEntry> findMatching(JournalSearch search, JournalFilter filter)
      throws ClusterClientException {
    // Only a further match tells whether a selective filter leaves entries out.
    long wanted = filter.isSelective() ? limit + 1L : limit;
    long mostSearched = since == null ? Math.max(MAX_SEARCHED, wanted) : Long.MAX_VALUE;
    List<JournalEntry> matching = new ArrayList<>();
    int searched = 0;
    while (search.isCut() && matching.size() < wanted && searched < mostSearched) {
      // Let the pages of a selective filter grow, so that rare matches take few round trips.
      long size = Math.max(wanted - matching.size(), filter.isSelective() ? searched : 0);
      List<JournalEntry> page =
          search.readPage(
              Math.clamp(Math.min(size, mostSearched - searched), 1, JournalQuery.MAX_LIMIT));
      searched += page.size();
      page.stream().filter(filter::matches).forEach(matching::add);
    }
    matching.sort(JournalQuery.OLDEST_FIRST);
    return matching;
  }

  /**
   * Returns the cluster's spec, or null if only the journal can be read. Warns if only the journal
   * is left, as after {@code destroy}, and fails if there is neither.
   */
  private @Nullable ClusterSpec readSpecIfAny(ClusterClient controller)
      throws ClusterClientException {
    try {
      return controller.record().spec();
    } catch (ClusterClientException e) {
      if (controller.history(1).isEmpty()) {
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
  private void requireKnownGroupAndNode(@Nullable ClusterSpec spec, JournalSearch search)
      throws InvalidInputException {
    List<JournalEntry> journal = search.entries();
    String entries = "the journal" + (since == null ? "" : " since " + since);
    if (search.isCut()) {
      entries = "the newest " + journal.size() + " entries";
    }
    if (group != null
        && journal.stream()
            .noneMatch(new JournalFilter(Set.of(group), null, Set.of(), null)::matches)) {
      requireInSpec(
          "group or resource",
          group,
          spec == null ? List.of() : spec.groupAndResourceNames(),
          entries);
    }
    if (node != null
        && journal.stream().noneMatch(new JournalFilter(Set.of(), node, Set.of(), null)::matches)) {
      requireInSpec(
          "node",
          node,
          spec == null ? List.of() : spec.nodes().stream().map(NodeSpec::name).toList(),
          entries);
    }
  }

  private static void requireInSpec(String what, String name, List<String> names, String entries)
      throws InvalidInputException {
    if (!names.contains(name)) {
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
        since == null ? null : SinceOption.parse(since, now));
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

  private static JsonBuilder toJsonLine(JournalEntry entry) {
    return JsonLine.of(entry)
        .with("number", entry.number())
        .with("cluster", entry.cluster())
        .withMembersOf(entry.details());
  }
}
