package dev.handoff.controller.alert;

import dev.handoff.controller.alert.AlertContent.Command;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.text.TimeText;
import java.util.List;

/** The alerts of warnings. Each says what the condition means and what ends it. */
final class WarningAlerts {

  private static final Command STATUS =
      new Command("status", "shows whether the problem is still there");
  private static final Command OFF = new Command("maintenance off", "ends maintenance now");

  private WarningAlerts() {}

  static AlertContent raised(ClusterEvent.WarningRaised raised) {
    Warning w = raised.warning();
    String lasted =
        raised.lasted().isPositive() ? " (for " + TimeText.span(raised.lasted()) + ")" : "";
    String subject = phrase(w) + lasted;
    AlertContent content =
        switch (w.kind()) {
          case CHECK_UNAVAILABLE ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "A failure of this service may go unnoticed. Fix the check, in the spec or on the node.",
                  STATUS);
          case PLAN_REFUSED ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "The node goes on with the spec that it had before. Correct the spec, or add the program that it names to 'allow' in beacon_settings, and enroll the node again.",
                  STATUS);
          case CANNOT_START ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "The group does not move to this node. Fix the node; it checks again by itself.",
                  STATUS);
          case FAILURE_NOT_HANDLED ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "Handoff does not act on this. If it is not intended, restart the service by hand.",
                  new Command("maintenance off", "lets Handoff act, if maintenance is the reason"),
                  STATUS);
          case FAILSAFE ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
"""
The node cannot send heartbeats, so check its route to the store and its permissions. It goes on
serving as long as the other nodes hear it, and still restarts a service that fails. It does not
learn of a new spec. If one of its groups has to move or stop, all of them fail over.\
""",
                  STATUS);
          case LINK_DOWN ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
"""
Failover still works, but a dead node is noticed later, and a node that loses only its
connection to the store is taken for dead.
Allow the link's UDP port between the nodes, in the cloud and on the hosts.\
""",
                  STATUS);
          case FAILS_EVERYWHERE ->
              AlertContent.of(
                  Severity.CRITICAL,
                  subject,
                  """
                  Handoff keeps restarting it, with growing pauses, until its checks pass.
                  If it fails in the same way on all nodes, check what they share: the spec, the
                  service's configuration, or a backend.\
                  """,
                  new Command("explain " + w.group(), "shows why no other node takes it"));
          case OWNER_UNREACHABLE ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "Check the instances in the cloud console. The group moves as soon as another node can run it.",
                  new Command("explain " + w.group(), "shows why no other node takes it"));
          case CANNOT_FAIL_OVER ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "If the node that serves it fails, no other one can take over.",
                  new Command("explain " + w.group(), "shows what keeps it off each node"));
          case NEVER_PASSED ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "This service or its monitor is new, and has not passed on any node. Until it has, Handoff restarts and moves nothing for it, and does not know whether the service works. Correct the spec, or repair the service.",
                  new Command("history", "shows what that apply changed"));
          case NOT_REACHED ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "Clients probably get no answer. Look at the owner's firewall, its security group, and the address that the service listens on.",
                  new Command("status", "shows whether the group has moved, and is reached again"),
                  new Command("move " + w.group(), "tries another node"));
          case CANNOT_LEAVE ->
              AlertContent.of(
                  Severity.CRITICAL,
                  subject,
                  "The cloud is taking the node away, and the group cannot move. It moves as soon as the reason below is gone.",
                  new Command("maintenance off", "lets it move, if maintenance is the reason"),
                  new Command("explain " + w.group(), "shows why no other node takes it"));
          case GROUP_DOWN ->
              AlertContent.of(
                  Severity.CRITICAL,
                  subject,
                  "This has lasted too long for a restart or a failover. This alert is repeated daily.",
                  new Command("explain " + w.group(), "shows what would start it"));
          case SEVERAL_PRIMARIES ->
              AlertContent.of(
                  Severity.CRITICAL,
                  subject,
                  "Each of these nodes may accept writes. Handoff leaves the address where it is, because it cannot know which one is right. Demote the wrong one with the database's own tools.",
                  new Command(
                      "ban " + w.group() + " NODE", "keeps clients away from the wrong one"),
                  STATUS);
          case ADDRESS_CONTESTED ->
              AlertContent.of(
                  Severity.CRITICAL,
                  subject,
                  """
                  The address was moved back three times or more, and clients lose it each time.
                  Another cluster, a script or Terraform also claims it. Remove it there.\
                  """,
                  new Command("status --all", "lists the other clusters of this installation"),
                  new Command("history --kind drift-found", "lists where it was found"));
          case ADDRESS_UNREADABLE ->
              AlertContent.of(
                  Severity.CRITICAL,
                  subject,
                  """
                  A failover cannot finish while this lasts.
                  If the address or a route table was deleted, remove it from the spec.\
                  """,
                  new Command("doctor", "checks the addresses and the permissions"),
                  STATUS);
          case MOVE_REFUSED ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "The group goes to this node only if no other one can run it, and would probably be refused again.",
                  new Command("doctor", "checks permissions and suggests fixes"),
                  new Command(
                      "cleanup " + w.group() + " " + w.node(),
                      "after the fix: lets the group move there again"));
          case MOVE_FAILED ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "Do not shut this node down, even if it is on standby or banned. If it fails, Handoff still tries a failover.",
                  new Command("doctor", "checks permissions and suggests fixes"),
                  new Command("cleanup " + w.group(), "after the fix: lets the group move again"));
          case FAILOVER_DENIED ->
              AlertContent.of(
                  Severity.CRITICAL,
                  subject,
                  """
                  A dry run shows that the controller has lost a permission that a failover
                  needs. Usually something has removed the tag 'handoff' from a resource.\
                  """,
                  new Command("doctor", "names the resource, and the command that fixes it"));
          case DECISION_LOOP ->
              AlertContent.of(
                  Severity.CRITICAL,
                  subject,
                  "The controller has changed its decision so often that it had to give up, so a failover may not finish. This is a bug in Handoff; please report it.",
                  new Command("history", "shows what it repeats"),
                  STATUS);
          case MAINTENANCE ->
              AlertContent.of(
                  Severity.WARNING, subject, "Nothing is restarted, and nothing fails over.", OFF);
          case MAINTENANCE_ENDING ->
              AlertContent.of(
                  Severity.WARNING,
                  subject,
                  "When maintenance ends, Handoff starts, stops and moves services again.",
                  new Command("maintenance on --lifetime 1h", "extends it"),
                  OFF);
          case STANDBY ->
              AlertContent.of(
                  Severity.INFO,
                  subject,
                  "No group can fail over to this node.",
                  new Command("online " + w.node(), "ends the standby"));
          case BAN ->
              AlertContent.of(
                  Severity.INFO,
                  subject,
                  "The group cannot fail over to this node.",
                  new Command("clear " + w.group() + " " + w.node(), "ends the ban"));
        };
    return content
        .orShorter(phrase(w))
        .about(w.group(), w.node())
        .because(w.detail().isEmpty() ? List.of() : List.of(w.detail()));
  }

  /** Returns the condition of a warning, for a sentence that has named the group already. */
  private static String phrase(Warning w) {
    return switch (w.kind()) {
      case GROUP_DOWN -> "still not served: " + w.detail();
      case OWNER_UNREACHABLE -> w.node() + " is unreachable, and no other node can take over";
      case SEVERAL_PRIMARIES -> "it has more than one primary: " + w.detail();
      case CANNOT_FAIL_OVER -> "it cannot fail over";
      case CANNOT_LEAVE -> "it cannot leave " + w.node() + ", which is about to be terminated";
      case ADDRESS_CONTESTED -> "something else keeps taking it";
      case ADDRESS_UNREADABLE -> "the cloud does not show where it points";
      case MOVE_REFUSED -> "the cloud refused to move it to " + w.node();
      case MOVE_FAILED -> "a switchover from " + w.node() + " has failed";
      case FAILOVER_DENIED -> "the cloud would deny a failover";
      default -> w.title();
    };
  }

  static AlertContent cleared(ClusterEvent.WarningCleared cleared) {
    Warning w = cleared.warning();
    // Failsafe also ends when the node is about to be declared lost, so this is no all-clear.
    boolean failsafe = w.kind() == Warning.Kind.FAILSAFE;
    // After "is served", the present tense would read like a contradiction.
    String title =
        switch (w.kind()) {
          case GROUP_DOWN -> "it was not served";
          case CANNOT_FAIL_OVER -> "it could not fail over";
          default -> w.title();
        };
    String what =
        failsafe ? w.node() + " has left failsafe mode" : "warning cleared (" + title + ")";
    return AlertContent.of(
            Severity.INFO,
            what,
            failsafe
                ? "Either it reaches the store again, or its groups fail over and an alert says so."
                : "The problem that this warning reported is over.",
            new Command("status", "shows the present state"))
        .about(w.group(), w.node());
  }
}
