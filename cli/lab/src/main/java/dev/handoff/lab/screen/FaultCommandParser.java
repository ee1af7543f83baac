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

  /** The verbs, in the order in which help explains them. */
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

  private static final int WRONG_STATUS = 503;
  private static final Set<String> FILLERS =
      Set.of("on", "from", "with", "the", "its", "again", "down", "answer");

  private final ClusterSpec spec;
  private final Function<String, Optional<String>> owner;

  /**
   * Reads lines about one cluster.
   *
   * @param owner the node that a group is on now
   */
  FaultCommandParser(ClusterSpec spec, Function<String, Optional<String>> owner) {
    this.spec = spec;
    this.owner = owner;
  }

  /** The line is invalid. The message says what is allowed. */
  static final class InvalidCommandException extends Exception {
    InvalidCommandException(String message) {
      super(message);
    }
  }

  /**
   * Returns the steps that a line asks for. It accepts what {@link ScenarioStep#describe} prints.
   * {@code join NODE} undoes every cut of the node.
   *
   * @param typed the first is one of {@link #VERBS}
   */
  List<ScenarioStep.Action> readAll(List<String> typed) throws InvalidCommandException {
    List<String> words = new ArrayList<>();
    for (String word : String.join(" ", typed).replaceFirst(":.*", "").split(" ", -1)) {
      if (!FILLERS.contains(word) || nodes().contains(word) || services().contains(word)) {
        words.add(word);
      }
    }
    ScenarioStep.Action action = read(words);
    return action instanceof ScenarioStep.Join join && words.size() == 2
        ? Stream.of(LabLink.values())
            .<ScenarioStep.Action>map(from -> new ScenarioStep.Join(join.node(), from))
            .toList()
        : List.of(action);
  }

  /** Reads a verb and its arguments, without filler words. */
  ScenarioStep.Action read(List<String> words) throws InvalidCommandException {
    String verb = words.getFirst();
    if (words.size() < 2) {
      throw new InvalidCommandException(verb + " what? " + targets(verb));
    }
    String target = words.get(1);
    boolean isNode = spec.node(target).isPresent();
    return switch (verb) {
      case "kill", "stop" ->
          isNode
              ? new ScenarioStep.StopNode(target)
              : new ScenarioStep.Kill(node(words), service(target));
      case "shutdown", "shut" -> new ScenarioStep.ShutDownNode(nodeOnly(verb, target));
      case "start" -> new ScenarioStep.StartNode(nodeOnly(verb, target));
      case "replace" ->
          new ScenarioStep.ReplaceNode(nodeOnly(verb, target), words.contains("broken"));
      case "interrupt" -> new ScenarioStep.SpotNotice(nodeOnly(verb, target));
      case "freeze" -> new ScenarioStep.FreezeNode(nodeOnly(verb, target));
      case "thaw" -> new ScenarioStep.ThawNode(nodeOnly(verb, target));
      case "cut" -> new ScenarioStep.Cut(nodeOnly(verb, target), from(words));
      case "delay" -> new ScenarioStep.Delay(nodeOnly(verb, target), delay(words));
      case "jam" -> new ScenarioStep.Jam(nodeOnly(verb, target));
      case "join" -> new ScenarioStep.Join(nodeOnly(verb, target), from(words));
      case "elect" -> elect(target, words.subList(2, words.size()));
      case "cloud" -> cloud(target);
      case "hang" -> new ScenarioStep.Hang(node(words), service(target));
      case "resume" -> new ScenarioStep.Resume(node(words), service(target));
      case "fail", "let" -> fail(words);
      case "heal" -> new ScenarioStep.Heal(node(words), service(target));
      default -> throw new InvalidCommandException(verb + " is not known");
    };
  }

  private ScenarioStep.Elect elect(String group, List<String> nodes)
      throws InvalidCommandException {
    if (spec.followedBy(group).isEmpty()) {
      throw new InvalidCommandException(group + " follows no check; name " + targets("elect"));
    }
    for (String node : nodes) {
      nodeOnly("elect", node);
    }
    return new ScenarioStep.Elect(group, nodes);
  }

  private ScenarioStep.Cloud cloud(String word) throws InvalidCommandException {
    for (CloudApi.Condition condition : CloudApi.Condition.values()) {
      if (Kebab.of(condition).equals(word)) {
        return new ScenarioStep.Cloud(condition);
      }
    }
    throw new InvalidCommandException("the cloud cannot be " + word + "; " + targets("cloud"));
  }

  private ScenarioStep.Fail fail(List<String> words) throws InvalidCommandException {
    boolean hasStatus = words.size() > 2 && words.getLast().matches("[2-5][0-9][0-9]");
    return new ScenarioStep.Fail(
        node(hasStatus ? words.subList(0, words.size() - 1) : words),
        service(words.get(1)),
        hasStatus ? Integer.parseInt(words.getLast()) : WRONG_STATUS);
  }

  private String nodeOnly(String verb, String target) throws InvalidCommandException {
    if (spec.node(target).isEmpty()) {
      throw new InvalidCommandException("unknown node " + target + "; " + targets(verb));
    }
    return target;
  }

  private String service(String name) throws InvalidCommandException {
    boolean known = services().contains(name);
    if (!known) {
      List<String> all = new ArrayList<>(services());
      all.addAll(nodes());
      throw new InvalidCommandException(
          "unknown service or node " + name + "; " + Suggestion.instead(name, all));
    }
    return name;
  }

  /** Returns the named node, or else the owner of the service's group. */
  private String node(List<String> words) throws InvalidCommandException {
    String target = words.get(1);
    if (words.size() > 2) {
      return nodeOnly(words.getFirst(), words.get(2));
    }
    String group = spec.groupOf(service(target)).map(GroupSpec::name).orElse(target);
    return owner
        .apply(group)
        .orElseThrow(() ->
            new InvalidCommandException(
                target + " runs nowhere; name the node: " + words(nodes())));
  }

  private static Duration delay(List<String> words) throws InvalidCommandException {
    return Optional.ofNullable(Durations.parse(words.getLast()))
        .filter(by -> by.isPositive() && by.compareTo(Duration.ofHours(1)) <= 0)
        .orElseThrow(() ->
            new InvalidCommandException(
                "by how much? 1ms to 1h, as in: delay " + words.get(1) + " 300ms"));
  }

  private static LabLink from(List<String> words) throws InvalidCommandException {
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

  private String targets(String verb) {
    return switch (verb) {
      case "kill", "stop" ->
          "a service (" + words(services()) + ") or a node (" + words(nodes()) + ")";
      case "hang", "resume", "fail", "let", "heal" -> "a service: " + words(services());
      case "elect" -> "a group that has 'follows', and then its primaries: " + words(nodes());
      case "cloud" -> "one of: slow, silent, refusing, normal";
      default -> "a node: " + words(nodes());
    };
  }

  List<String> nodes() {
    return spec.nodes().stream().map(node -> node.name()).toList();
  }

  List<String> services() {
    return spec.groups().stream()
        .flatMap(group -> group.services().stream())
        .map(Service::name)
        .distinct()
        .toList();
  }

  private static String words(List<String> names) {
    return String.join(", ", names);
  }
}
