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

  /** A step that changes the cluster. A disruptive one resets the gap measurement. */
  sealed interface Action extends ScenarioStep {

    /** Returns whether the action is disruptive. */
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

  /** SIGKILL of the service's process. */
  record Kill(String node, String resource) implements Action {}

  /** SIGSTOP of the service's process. */
  record Hang(String node, String resource) implements Action {}

  /** Undoes {@link Hang}. */
  record Resume(String node, String resource) implements Action {}

  /** A demo service answers with this HTTP status until {@link Heal}. */
  record Fail(String node, String resource, int status) implements Action {}

  record Heal(String node, String resource) implements Action {}

  /** The check that a group follows passes on these nodes from now on, and on no other. */
  record Elect(String group, List<String> nodes) implements Action {
    public Elect {
      nodes = List.copyOf(nodes);
    }
  }

  /** Beacon and services die at once. */
  record StopNode(String node) implements Action {}

  /** The node stops its services, reports that it is leaving and powers off. */
  record ShutDownNode(String node) implements Action {}

  /** Boots a node again. */
  record StartNode(String node) implements Action {}

  /**
   * A pool launches a member, and terminates this one once the new one is ready.
   *
   * @param broken whether the services of the new one do not start
   */
  record ReplaceNode(String node, boolean broken) implements Action {}

  /** A member of a pool gets a spot notice, and is terminated and replaced. */
  record SpotNotice(String node) implements Action {}

  /** Pauses all processes of the node. */
  record FreezeNode(String node) implements Action {}

  record ThawNode(String node) implements Action {}

  /** Cuts a link of the node. */
  record Cut(String node, LabLink link) implements Action {}

  /** Delays the datagrams of the node's peer link, in each direction. */
  record Delay(String node, Duration delay) implements Action {}

  /** Replaces the datagrams of the node's peer link with damaged and replayed ones. */
  record Jam(String node) implements Action {}

  /** Changes how the cloud treats the controller's calls. */
  record Cloud(CloudApi.Condition condition) implements Action {}

  /** Undoes {@link Cut}; with the peers, also {@link Delay} and {@link Jam}. */
  record Join(String node, LabLink link) implements Action {}

  /**
   * An operator's command.
   *
   * @param line as it was written
   */
  record Run(String line, OperatorCommand command) implements Action {}

  record Wait(Duration duration) implements ScenarioStep {}

  /** Tells the reader what the next steps do; see {@link StoryReporter}. */
  record Say(String text) implements ScenarioStep {}

  /** Prints output once the cluster is idle. */
  sealed interface Show extends ScenarioStep {}

  /**
   * Prints {@code handoff status}.
   *
   * @param title describes the situation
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
