package dev.handoff.lab.screen;

import dev.handoff.config.Suggestion;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;
import dev.handoff.events.text.Kebab;
import dev.handoff.lab.cloud.CloudApi;
import dev.handoff.lab.net.LabLink;
import dev.handoff.lab.scenario.ScenarioStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Parses commands that inject or undo faults, such as {@code kill httpd} or {@code kill node-a}.
 */
final class FaultCommandParser {

  /** The words that can start a fault command. */
  static final List<String> VERBS =
      List.of(
          "kill",
          "stop",
          "shut",
          "let",
          "shutdown",
          "start",
          "hang",
          "resume",
          "fail",
          "heal",
          "elect",
          "freeze",
          "thaw",
          "cut",
          "delay",
          "jam",
          "join",
          "cloud",
          "replace",
          "interrupt");

  private static final int DEFAULT_FAILURE_STATUS = 503;
  private static final Set<String> FILLER_WORDS =
      Set.of("on", "from", "with", "the", "its", "again", "down", "answer");

  private final ClusterSpec spec;
  private final Function<String, Optional<String>> ownerOfGroup;

  /**
   * Creates a parser for the fault commands of one cluster.
   *
   * @param ownerOfGroup returns a group's current owner, or empty if the group has none
   */
  FaultCommandParser(ClusterSpec spec, Function<String, Optional<String>> ownerOfGroup) {
    this.spec = spec;
    this.ownerOfGroup = ownerOfGroup;
  }

  /** Thrown if a typed command is invalid. The message explains which input is allowed. */
  static final class InvalidCommandException extends Exception {
    InvalidCommandException(String message) {
      super(message);
    }
  }

  /**
   * Parses a typed command into actions. The output of {@link ScenarioStep#describe} is also valid
   * input. {@code join NODE} gives one action for each link, so that all of the node's links are
   * restored.
   *
   * @param typedWords the words of the command, of which the first is one of {@link #VERBS}
   */
  List<ScenarioStep.Action> parseActions(List<String> typedWords) throws InvalidCommandException {
    List<String> words = new ArrayList<>();
    for (String word : String.join(" ", typedWords).replaceFirst(":.*", "").split(" ", -1)) {
      if (!FILLER_WORDS.contains(word)
          || nodeNames().contains(word)
          || serviceNames().contains(word)) {
        words.add(word);
      }
    }
    ScenarioStep.Action action = parseAction(words);
    return action instanceof ScenarioStep.Join join && words.size() == 2
        ? Stream.of(LabLink.values())
            .<ScenarioStep.Action>map(from -> new ScenarioStep.Join(join.node(), from))
            .toList()
        : List.of(action);
  }

  /**
   * Parses a verb and its arguments into one action. Filler words such as "on" must already have
   * been removed.
   */
  ScenarioStep.Action parseAction(List<String> words) throws InvalidCommandException {
    String verb = words.getFirst();
    if (words.size() < 2) {
      throw new InvalidCommandException(verb + " what? " + describeValidTargets(verb));
    }
    String target = words.get(1);
    boolean isNode = spec.node(target).isPresent();
    return switch (verb) {
      case "kill", "stop" ->
          isNode
              ? new ScenarioStep.StopNode(target)
              : new ScenarioStep.Kill(resolveTargetNode(words), requireKnownService(target));
      case "shutdown", "shut" -> new ScenarioStep.ShutDownNode(requireKnownNode(verb, target));
      case "start" -> new ScenarioStep.StartNode(requireKnownNode(verb, target));
      case "replace" ->
          new ScenarioStep.ReplaceNode(requireKnownNode(verb, target), words.contains("broken"));
      case "interrupt" -> new ScenarioStep.SpotNotice(requireKnownNode(verb, target));
      case "freeze" -> new ScenarioStep.FreezeNode(requireKnownNode(verb, target));
      case "thaw" -> new ScenarioStep.ThawNode(requireKnownNode(verb, target));
      case "cut" -> new ScenarioStep.Cut(requireKnownNode(verb, target), parseLink(words));
      case "delay" -> new ScenarioStep.Delay(requireKnownNode(verb, target), parseDelay(words));
      case "jam" -> new ScenarioStep.Jam(requireKnownNode(verb, target));
      case "join" -> new ScenarioStep.Join(requireKnownNode(verb, target), parseLink(words));
      case "elect" -> parseElectCommand(target, words.subList(2, words.size()));
      case "cloud" -> parseCloudCommand(target);
      case "hang" -> new ScenarioStep.Hang(resolveTargetNode(words), requireKnownService(target));
      case "resume" ->
          new ScenarioStep.Resume(resolveTargetNode(words), requireKnownService(target));
      case "fail", "let" -> parseFailCommand(words);
      case "heal" -> new ScenarioStep.Heal(resolveTargetNode(words), requireKnownService(target));
      default -> throw new InvalidCommandException(verb + " is not known");
    };
  }

  private ScenarioStep.Elect parseElectCommand(String group, List<String> nodes)
      throws InvalidCommandException {
    if (spec.followedBy(group).isEmpty()) {
      throw new InvalidCommandException(
          group + " follows no check; name " + describeValidTargets("elect"));
    }
    for (String node : nodes) {
      requireKnownNode("elect", node);
    }
    return new ScenarioStep.Elect(group, nodes);
  }

  private ScenarioStep.Cloud parseCloudCommand(String word) throws InvalidCommandException {
    for (CloudApi.Condition condition : CloudApi.Condition.values()) {
      if (Kebab.of(condition).equals(word)) {
        return new ScenarioStep.Cloud(condition);
      }
    }
    throw new InvalidCommandException(
        "the cloud cannot be " + word + "; " + describeValidTargets("cloud"));
  }

  private ScenarioStep.Fail parseFailCommand(List<String> words) throws InvalidCommandException {
    boolean hasStatus = words.size() > 2 && words.getLast().matches("[2-5][0-9][0-9]");
    return new ScenarioStep.Fail(
        resolveTargetNode(hasStatus ? words.subList(0, words.size() - 1) : words),
        requireKnownService(words.get(1)),
        hasStatus ? Integer.parseInt(words.getLast()) : DEFAULT_FAILURE_STATUS);
  }

  private String requireKnownNode(String verb, String target) throws InvalidCommandException {
    if (spec.node(target).isEmpty()) {
      throw new InvalidCommandException(
          "unknown node " + target + "; " + describeValidTargets(verb));
    }
    return target;
  }

  private String requireKnownService(String name) throws InvalidCommandException {
    boolean known = serviceNames().contains(name);
    if (!known) {
      List<String> all = new ArrayList<>(serviceNames());
      all.addAll(nodeNames());
      throw new InvalidCommandException(
          "unknown service or node " + name + "; " + Suggestion.describeAlternatives(name, all));
    }
    return name;
  }

  /** Returns the node that the command names, or else the current owner of the service's group. */
  private String resolveTargetNode(List<String> words) throws InvalidCommandException {
    String target = words.get(1);
    if (words.size() > 2) {
      return requireKnownNode(words.getFirst(), words.get(2));
    }
    String group = spec.groupOf(requireKnownService(target)).map(GroupSpec::name).orElse(target);
    return ownerOfGroup
        .apply(group)
        .orElseThrow(() ->
            new InvalidCommandException(
                target + " runs nowhere; name the node: " + joinWithCommas(nodeNames())));
  }

  private static Duration parseDelay(List<String> words) throws InvalidCommandException {
    return Optional.ofNullable(Durations.parse(words.getLast()))
        .filter(by -> by.isPositive() && by.compareTo(Duration.ofHours(1)) <= 0)
        .orElseThrow(() ->
            new InvalidCommandException(
                "by how much? 1ms to 1h, as in: delay " + words.get(1) + " 300ms"));
  }

  private static LabLink parseLink(List<String> words) throws InvalidCommandException {
    String word = words.size() > 2 ? words.getLast() : "store";
    return switch (word) {
      case "store" -> LabLink.STORE;
      case "peers" -> LabLink.PEERS;
      case "gateway" -> LabLink.GATEWAY;
      case "clients" -> LabLink.CLIENTS;
      default ->
          throw new InvalidCommandException(
              "from " + word + "? a node can be cut from store, peers, gateway, clients");
    };
  }

  private String describeValidTargets(String verb) {
    return switch (verb) {
      case "kill", "stop" ->
          "a service ("
              + joinWithCommas(serviceNames())
              + ") or a node ("
              + joinWithCommas(nodeNames())
              + ")";
      case "hang", "resume", "fail", "let", "heal" ->
          "a service: " + joinWithCommas(serviceNames());
      case "elect" ->
          "a group that has 'follows', and then its primaries: " + joinWithCommas(nodeNames());
      case "cloud" -> "one of: slow, silent, refusing, normal";
      default -> "a node: " + joinWithCommas(nodeNames());
    };
  }

  List<String> nodeNames() {
    return spec.nodes().stream().map(node -> node.name()).toList();
  }

  List<String> serviceNames() {
    return spec.groups().stream()
        .flatMap(group -> group.services().stream())
        .map(Service::name)
        .distinct()
        .toList();
  }

  private static String joinWithCommas(List<String> names) {
    return String.join(", ", names);
  }
}
