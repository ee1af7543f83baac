package dev.handoff.lab.scenario;

import dev.handoff.cli.text.DurationFormat;
import dev.handoff.events.OperatorCommand;
import dev.handoff.lab.net.Link;
import java.time.Duration;

/** One step of a scenario. */
public sealed interface ScenarioStep {

  /** A step that changes the world. After one that breaks something, gaps are counted anew. */
  sealed interface Action extends ScenarioStep {

    /** Whether it breaks something, as opposed to mending it. */
    default boolean breaks() {
      return switch (this) {
        case Kill _, Hang _, Fail _, StopNode _, ShutDownNode _, FreezeNode _, Cut _ -> true;
        case Resume _, Mend _, StartNode _, ThawNode _, Join _ -> false;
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

  /** A demo service answers with this HTTP status until {@link Mend}. */
  record Fail(String node, String resource, int status) implements Action {}

  record Mend(String node, String resource) implements Action {}

  /** Beacon and services die at once. */
  record StopNode(String node) implements Action {}

  /** The node stops its services, says goodbye and powers off, as an operator would have it. */
  record ShutDownNode(String node) implements Action {}

  /** Boots a node again. */
  record StartNode(String node) implements Action {}

  /** Nothing on the node gets any time to run. */
  record FreezeNode(String node) implements Action {}

  record ThawNode(String node) implements Action {}

  /** The node cannot reach something any more. */
  record Cut(String node, Link from) implements Action {}

  /** Undoes {@link Cut}. */
  record Join(String node, Link from) implements Action {}

  /**
   * An operator's command.
   *
   * @param line as it was written
   */
  record Run(String line, OperatorCommand command) implements Action {}

  record Wait(Duration duration) implements ScenarioStep {}

  /** Shows something to whoever watches, as soon as nothing is on its way any more. */
  sealed interface Show extends ScenarioStep {}

  /**
   * What {@code handoff status} prints.
   *
   * @param title what has happened, in words
   */
  record Status(String title) implements Show {}

  /** What {@code handoff explain} prints of a group. */
  record Explain(String group) implements Show {}

  /**
   * What people were mailed since the last deed.
   *
   * @param about what a mail has to tell of, in subject or text
   */
  record Mail(String about) implements Show {}

  record Expect(Expectation expectation) implements ScenarioStep {}

  /** The step as a person would write it down. */
  default String describe() {
    return switch (this) {
      case Kill s -> "kill " + s.resource + " on " + s.node;
      case Hang s -> "hang " + s.resource + " on " + s.node;
      case Resume s -> "resume " + s.resource + " on " + s.node;
      case Fail s -> "let " + s.resource + " on " + s.node + " answer " + s.status;
      case Mend s -> "mend " + s.resource + " on " + s.node;
      case StopNode s -> "stop " + s.node + ": beacon and services die at once";
      case ShutDownNode s -> "shut " + s.node + " down: it stops its services and says goodbye";
      case StartNode s -> "start " + s.node;
      case FreezeNode s -> "freeze " + s.node;
      case ThawNode s -> "thaw " + s.node;
      case Cut s -> "cut " + s.node + " from " + target(s.from);
      case Join s -> "join " + s.node + " with " + target(s.from) + " again";
      case Run s -> "operator: " + s.line;
      case Wait s -> "wait " + DurationFormat.describe(s.duration);
      case Status s -> "status: " + s.title;
      case Explain s -> "explain " + s.group;
      case Mail s -> "mail about " + s.about;
      case Expect s -> "expect " + s.expectation.describe();
    };
  }

  private static String target(Link from) {
    return switch (from) {
      case STORE -> "the store";
      case PEERS -> "its peers";
      case GATEWAY -> "its gateway";
      case CLIENTS -> "its clients";
    };
  }
}
