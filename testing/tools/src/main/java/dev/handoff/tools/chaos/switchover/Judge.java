package dev.handoff.tools.chaos.switchover;

import static dev.handoff.tools.chaos.switchover.Switchover.TARGET;

import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.ui.status.ClusterHealth;
import dev.handoff.ui.status.ClusterHealth.Level;
import dev.handoff.ui.status.ClusterView;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Judges a switchover by what clients and operators see. internals/faults.md lists the checks.
 *
 * @param broken takes the name of a check that has failed, and a message
 */
record Judge(Switchover row, Observer observer, BiConsumer<String, String> broken) {

  /** What clients may lose in all, beside a healthy node that may have the group. */
  static final Duration MOST_LOST = Duration.ofSeconds(45);

  /** What clients have got for so long is no transition, and the status must show it. */
  static final Duration STEADY = Duration.ofMinutes(1);

  private static final Duration PAGED_WITHIN = Duration.ofMinutes(3);
  private static final Pattern MOVED = Pattern.compile("moved \\S+ -> (node-\\w)");

  /** Checks a command that has ended {@link #STEADY} ago. */
  void checkExit(boolean succeeded, String description) {
    boolean isAsAsked = observer.server().filter(row.trigger()::isSatisfiedBy).isPresent();
    // A command that has failed may have given up too early, so half of that time is enough.
    boolean agrees =
        succeeded
            ? isAsAsked && observer.isSteadyFor(STEADY)
            : !(isAsAsked && observer.isSteadyFor(STEADY.dividedBy(2)));
    demand(agrees, "exit-agrees", description);
  }

  /** Checks the status at any moment. */
  void checkStatus(ClusterView status) {
    if (!observer.isSteadyFor(STEADY)) {
      return;
    }
    ServiceStatus shown = status.groups().getFirst().availability();
    Level level = ClusterHealth.of(status).level();
    boolean agrees =
        observer
            .server()
            .map(node -> shown.isServed() && node.equals(shown.node()) && level != Level.DOWN)
            .orElse(!shown.isServed() && level.compareTo(Level.MOVING) > 0);
    demand(
        agrees,
        "status-agrees",
        "status is " + level + ": " + shown.describeAsSentence(RecipeSpec.GROUP));
  }

  /** Checks the whole hour. */
  void checkTheEnd(ClusterView status) {
    boolean hasArrived = observer.hasServed(TARGET, STEADY);
    if (row.leavesAHealthyNode()) {
      demand(
          observer.lost().compareTo(MOST_LOST) <= 0,
          "rolled-back",
          "a healthy node may have the group");
    }
    if (row.fault() == LatentFault.NONE) {
      demand(hasArrived, "arrives", "the target is healthy");
    } else if (!hasArrived) {
      demand(
          ClusterHealth.of(status).level() != Level.OK,
          "finding-stays",
          "status is OK beside the fault");
      demand(hasMail("warning") || hasMail("critical"), "mails-agree", "no mail warns");
    }
    if (row.fault() == LatentFault.CLOSED_PORT
        && row.spec().checksBackups()
        && row.trigger().allowsTheFormerOwner()) {
      demand(
          !observer.wasDisturbed(), "closed-backup-avoided", "a check could see the closed port");
    }
    checkMails();
  }

  private void checkMails() {
    if (observer.wasDisturbed()) {
      demand(!observer.mails().isEmpty(), "mails-agree", "no mail has come");
    }
    if (observer.lost().compareTo(PAGED_WITHIN) > 0) {
      demand(hasMail("critical"), "mails-agree", "nobody was paged");
    }
    // A cloud that would deny a failover pages although clients are served. So does a group that
    // no node may run, while the proxy on a forbidden node happens to answer.
    if (observer.lost().compareTo(MOST_LOST) <= 0
        && row.fault() != LatentFault.REFUSED
        && row.leavesAHealthyNode()) {
      demand(!hasMail("critical"), "mails-agree", "somebody was paged");
    }
    if (observer.isSteadyFor(STEADY) && !observer.mails().isEmpty()) {
      String last = observer.mails().getLast().subject();
      Matcher moved = MOVED.matcher(last);
      boolean agrees =
          observer
              .server()
              .map(node -> !last.contains("DOWN") && (!moved.find() || moved.group(1).equals(node)))
              .orElseGet(() -> !last.contains("is served") && !moved.find());
      demand(agrees, "mails-agree", "the last mail says '" + last + "'");
    }
  }

  private boolean hasMail(String severity) {
    return observer.mails().stream()
        .anyMatch(mail -> severity.equals(mail.attributes().get("severity")));
  }

  private void demand(boolean holds, String check, String message) {
    if (!holds) {
      broken.accept(check, message + "; " + observer.describe());
    }
  }
}
