package dev.handoff.lab.scenario;

import dev.handoff.events.OperatorCommand;
import dev.handoff.events.text.Durations;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.lab.cloud.CloudApi;
import dev.handoff.lab.net.LabLink;
import java.time.Duration;
import java.util.List;

/** One step of a scenario. */
public sealed interface ScenarioStep {

  /**
   * A step that changes the cluster. A disruptive action restarts the measurement of client
   * outages.
   */
  sealed interface Action extends ScenarioStep {

    /** Returns whether the action is a fault or a command that may cause an outage for clients. */
    default boolean isDisruptive() {
      return switch (this) {
        case Kill _,
            Elect _,
            Hang _,
            Fail _,
            StopNode _,
            ShutDownNode _,
            FreezeNode _,
            ReplaceNode _,
            SpotNotice _,
            Cut _,
            Delay _,
            Jam _ ->
            true;
        case Resume _, Heal _, StartNode _, ThawNode _, Join _, Cloud _ -> false;
        case Run run ->
            switch (run.command) {
              case OperatorCommand.Apply _,
                  OperatorCommand.Move _,
                  OperatorCommand.Ban _,
                  OperatorCommand.Standby _,
                  OperatorCommand.Destroy _ ->
                  true;
              case OperatorCommand.Clear _,
                  OperatorCommand.Cleanup _,
                  OperatorCommand.Online _,
                  OperatorCommand.Maintenance _ ->
                  false;
            };
      };
    }
  }

  /** Kills a service's process with SIGKILL. */
  record Kill(String node, String resource) implements Action {}

  /** Pauses a service's process with SIGSTOP. */
  record Hang(String node, String resource) implements Action {}

  /** Resumes a service that {@link Hang} has paused. */
  record Resume(String node, String resource) implements Action {}

  /** Makes a demo server respond with the given HTTP status until a {@link Heal} step. */
  record Fail(String node, String resource, int status) implements Action {}

  record Heal(String node, String resource) implements Action {}

  /**
   * Makes the given nodes the primaries of a group's simulated database. The group's {@code
   * follows} check then passes only on these nodes.
   */
  record Elect(String group, List<String> nodes) implements Action {
    public Elect {
      nodes = List.copyOf(nodes);
    }
  }

  /** Powers a node off, which kills its beacon and services immediately. */
  record StopNode(String node) implements Action {}

  /**
   * Shuts a node down gracefully. The node stops its services, reports that it is leaving, and
   * powers off.
   */
  record ShutDownNode(String node) implements Action {}

  /** Boots a node again. */
  record StartNode(String node) implements Action {}

  /**
   * Replaces a pool member. The pool launches a new member, and terminates the given node once the
   * new member is ready.
   *
   * @param broken whether the new member's demo servers respond with status 503. If the new member
   *     does not become ready, it is terminated instead of the given node
   */
  record ReplaceNode(String node, boolean broken) implements Action {}

  /** Sends a spot interruption notice to a pool member, which is then terminated and replaced. */
  record SpotNotice(String node) implements Action {}

  /** Pauses all processes of the node. */
  record FreezeNode(String node) implements Action {}

  record ThawNode(String node) implements Action {}

  /** Cuts one of the node's network links. */
  record Cut(String node, LabLink link) implements Action {}

  /** Delays the datagrams of the node's peer link, in each direction. */
  record Delay(String node, Duration delay) implements Action {}

  /** Replaces the datagrams of the node's peer link with damaged and replayed ones. */
  record Jam(String node) implements Action {}

  /** Changes how the cloud treats the controller's calls. */
  record Cloud(CloudApi.Condition condition) implements Action {}

  /**
   * Restores a link after a {@link Cut}. For the peer link, this step also undoes {@link Delay} and
   * {@link Jam}.
   */
  record Join(String node, LabLink link) implements Action {}

  /**
   * Runs an operator command.
   *
   * @param line the command line as the user wrote it
   */
  record Run(String line, OperatorCommand command) implements Action {}

  record Wait(Duration duration) implements ScenarioStep {}

  /** Prints narration that explains the next steps to the user; see {@link StoryReporter}. */
  record Say(String text) implements ScenarioStep {}

  /** A step that waits until the cluster is idle, and then prints information about it. */
  sealed interface Show extends ScenarioStep {}

  /**
   * Prints {@code handoff status}.
   *
   * @param title a heading that describes the cluster's situation
   */
  record Status(String title) implements Show {}

  /** Prints {@code handoff explain} for a group. */
  record Explain(String group) implements Show {}

  /**
   * Prints the alerts since the last action.
   *
   * @param about text that the subject or body must contain
   */
  record Mail(String about) implements Show {}

  record Expect(Expectation expectation) implements ScenarioStep {}

  /** Describes the step. */
  default String describe() {
    return switch (this) {
      case Kill s -> "kill " + s.resource + " on " + s.node;
      case Hang s -> "hang " + s.resource + " on " + s.node;
      case Resume s -> "resume " + s.resource + " on " + s.node;
      case Fail s -> "let " + s.resource + " on " + s.node + " answer " + s.status;
      case Heal s -> "heal " + s.resource + " on " + s.node;
      case Elect s ->
          ("elect " + s.group + " " + String.join(" ", s.nodes)).strip()
              + (s.nodes.isEmpty() ? ": no node is the primary" : "");
      case StopNode s -> "stop " + s.node + ": beacon and services die at once";
      case ShutDownNode s -> "shut " + s.node + " down: it stops its services and leaves";
      case StartNode s -> "start " + s.node;
      case ReplaceNode s -> "replace " + s.node + (s.broken ? " with a broken image" : "");
      case SpotNotice s -> "interrupt " + s.node + ": it gets a spot notice";
      case FreezeNode s -> "freeze " + s.node;
      case ThawNode s -> "thaw " + s.node;
      case Cut s -> "cut " + s.node + " from " + describeLinkTarget(s.link);
      case Delay s ->
          "delay " + s.node + " by " + Durations.format(s.delay) + ": its peer link is slow";
      case Jam s -> "jam " + s.node + ": its peer link carries only noise";
      case Cloud s -> "cloud " + Kebab.of(s.condition) + ": " + s.condition.effect();
      case Join s -> "join " + s.node + " with " + describeLinkTarget(s.link) + " again";
      case Run s -> "operator: " + s.line;
      case Wait s -> "wait " + TimeText.formatDuration(s.duration);
      case Say s -> s.text;
      case Status s -> "status: " + s.title;
      case Explain s -> "explain " + s.group;
      case Mail s -> "mail about " + s.about;
      case Expect s -> "expect " + s.expectation.describe();
    };
  }

  private static String describeLinkTarget(LabLink link) {
    return switch (link) {
      case STORE -> "the store";
      case PEERS -> "its peers";
      case GATEWAY -> "its gateway";
      case CLIENTS -> "its clients";
    };
  }
}
