package dev.handoff.ui.dashboard;

import dev.handoff.events.text.FailCounts;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.status.ClusterHealth;
import dev.handoff.ui.status.ClusterHealth.Level;
import dev.handoff.ui.status.ClusterHealth.Problem;
import dev.handoff.ui.status.ClusterHealth.ProblemKind;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.IneligibleNode;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.status.NodeState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The dashboard's summary for an on-call operator, which puts {@link ClusterHealth} into sentences.
 *
 * @param level overall health
 * @param alerts a sentence for each alert that is open in the pager
 * @param title one short sentence: the serving nodes, or the worst problem
 * @param notes other problems, commands that fix them, and how many more nodes may fail
 */
record Headline(Level level, List<String> alerts, String title, List<String> notes) {

  private static final String ALL_SILENT_ADVICE =
      "No node sends heartbeats. Look at the instances in the cloud console, and start those that"
          + " are stopped; see 'handoff manual all-unreachable'.";

  Headline {
    alerts = List.copyOf(alerts);
    notes = List.copyOf(notes);
  }

  /** Builds the headline from a cluster's status. */
  static Headline of(ClusterView view) {
    ClusterHealth health = ClusterHealth.of(view);
    List<String> problems = describeProblems(health.problems());
    boolean served = health.level().compareTo(Level.MOVING) < 0;
    Set<String> notes = new LinkedHashSet<>();
    if (isEveryNodeSilent(view)) {
      notes.add(ALL_SILENT_ADVICE);
    }
    notes.addAll(problems);
    notes.addAll(describeRemedies(view));
    notes.addAll(describeFailures(view));
    notes.add(describeRedundancy(view, served));
    String title = served ? describeServedGroups(view) : problems.getFirst();
    notes.remove(title);
    return new Headline(
        health.level(),
        view.alerts().stream().map(alert -> alert.describe() + ".").toList(),
        title,
        new ArrayList<>(notes));
  }

  /** Returns a sentence for each problem, but only one for all groups that cannot fail over. */
  private static List<String> describeProblems(List<Problem> problems) {
    String groups =
        problems.stream()
            .filter(Headline::isMissingBackup)
            .map(Problem::group)
            .collect(Collectors.joining(", "));
    return problems.stream()
        .map(problem ->
            isMissingBackup(problem)
                ? ClusterHealth.describeMissingBackup(groups)
                : problem.message())
        .map(text -> text + ".")
        .distinct()
        .toList();
  }

  private static boolean isMissingBackup(Problem problem) {
    return problem.kind().equals(Kebab.of(ProblemKind.CANNOT_FAIL_OVER));
  }

  private static boolean isEveryNodeSilent(ClusterView view) {
    return view.nodes().stream().noneMatch(Headline::isOnline)
        && view.nodes().stream().anyMatch(node -> node.presence() == NodeState.OVERDUE);
  }

  private static String describeServedGroups(ClusterView view) {
    List<GroupView> active =
        view.groups().stream().filter(group -> group.availability().outage() == null).toList();
    return active.isEmpty()
        ? "There is nothing to serve."
        : active.stream()
            .map(Headline::describeServedGroup)
            .collect(Collectors.joining(", ", "", "."));
  }

  private static String describeServedGroup(GroupView group) {
    return group.isServedDespiteStop()
        ? group.name() + " is stopped by the spec (" + group.despiteStop() + ")"
        : group.availability().describeAsSentence(group.name());
  }

  /**
   * Lists the commands that would let groups fail over again, with one sentence for all groups that
   * need the same command. A node on standby is left out, because its problem names the command.
   */
  private static List<String> describeRemedies(ClusterView view) {
    Map<IneligibleNode, List<String>> groupsByObstacle = new LinkedHashMap<>();
    for (GroupView group : view.groups()) {
      fixableNodesIfNoBackup(group)
          .filter(obstacle -> !isOnStandby(view, obstacle.node()))
          .forEach(obstacle ->
              groupsByObstacle.computeIfAbsent(obstacle, _ -> new ArrayList<>()).add(group.name()));
    }
    List<String> sentences = new ArrayList<>();
    groupsByObstacle.forEach((obstacle, groups) ->
        sentences.add(
            "%s cannot run on %s (%s) until '%s'."
                .formatted(
                    String.join(", ", groups),
                    obstacle.node(),
                    obstacle.why(),
                    obstacle.remedies().getFirst())));
    return sentences;
  }

  private static boolean isOnStandby(ClusterView view, String name) {
    return view.nodes().stream()
        .anyMatch(node -> node.name().equals(name) && node.standby() && isOnline(node));
  }

  private static Stream<IneligibleNode> fixableNodesIfNoBackup(GroupView group) {
    return group.lacksBackup()
        ? group.ineligible().stream().filter(ineligible -> !ineligible.remedies().isEmpty())
        : Stream.empty();
  }

  /**
   * Returns a sentence for each backup that is only a last resort, and for each other service with
   * a failure count. Failures on nodes that {@link #describeRemedies} already covers are omitted.
   */
  private static List<String> describeFailures(ClusterView view) {
    Stream<String> lastResorts =
        view.groups().stream()
            .filter(_ -> view.describeFailoverSuspension().isEmpty())
            .flatMap(group -> group.lastResort().values().stream())
            .map(sentence -> sentence + ".");
    Stream<String> others =
        view.groups().stream()
            .flatMap(group ->
                group.services().stream()
                    .filter(service ->
                        service.failCount() > 0 && !group.lastResort().containsKey(service.node()))
                    .filter(service ->
                        isOnStandby(view, service.node())
                            || fixableNodesIfNoBackup(group)
                                .noneMatch(ineligible -> ineligible.node().equals(service.node()))))
            .map(Headline::describeServiceFailure);
    return Stream.concat(lastResorts, others).toList();
  }

  private static String describeServiceFailure(ServiceView service) {
    return "%1$s %2$s on %3$s; after the fix, 'handoff cleanup %1$s %3$s' resets it."
        .formatted(
            service.name(),
            FailCounts.describeFailures(service.failCount(), service.threshold().value()),
            service.node());
  }

  /**
   * Describes how many nodes are online, and how many more the least redundant group can lose. The
   * second part is left out unless all groups are served and failovers are not suspended, because a
   * group whose owner has failed still counts its next owner as a backup.
   */
  private static String describeRedundancy(ClusterView view, boolean served) {
    long online = view.nodes().stream().filter(Headline::isOnline).count();
    int fewestBackups =
        view.groups().stream()
            .filter(_ -> served && view.describeFailoverSuspension().isEmpty())
            .filter(group -> group.owner() != null && group.managed())
            .mapToInt(group -> group.backups().size())
            .min()
            .orElse(0);
    String more =
        switch (fewestBackups) {
          // Add nothing, because ClusterHealth already reports why a group cannot fail over.
          case 0 -> "";
          case 1 -> "; one more may fail";
          default -> "; " + fewestBackups + " more may fail";
        };
    return "%d of %d nodes are online%s.".formatted(online, view.nodes().size(), more);
  }

  private static boolean isOnline(NodeView node) {
    return node.presence() == NodeState.ONLINE;
  }
}
