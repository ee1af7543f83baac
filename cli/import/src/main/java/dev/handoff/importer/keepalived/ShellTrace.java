package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellNode.Arm;
import dev.handoff.importer.keepalived.ShellNode.Case;
import dev.handoff.importer.keepalived.ShellNode.Chain;
import dev.handoff.importer.keepalived.ShellNode.Comparison;
import dev.handoff.importer.keepalived.ShellNode.Definition;
import dev.handoff.importer.keepalived.ShellNode.For;
import dev.handoff.importer.keepalived.ShellNode.If;
import dev.handoff.importer.keepalived.ShellNode.Not;
import dev.handoff.importer.keepalived.ShellNode.Pipeline;
import dev.handoff.importer.keepalived.ShellNode.Place;
import dev.handoff.importer.keepalived.ShellNode.Redirect;
import dev.handoff.importer.keepalived.ShellNode.Redirected;
import dev.handoff.importer.keepalived.ShellNode.Sequence;
import dev.handoff.importer.keepalived.ShellNode.Simple;
import dev.handoff.importer.keepalived.ShellNode.Substitution;
import dev.handoff.importer.keepalived.ShellNode.Unreadable;
import dev.handoff.importer.keepalived.ShellNode.While;
import dev.handoff.importer.keepalived.ShellNode.Word;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.List;

/**
 * Finds the commands that a notify command would run, without running anything.
 *
 * <p>It walks the syntax tree and follows variables, arguments, functions, loops, conditions and
 * other shell scripts. If it cannot evaluate a condition, it follows every branch. Text that cannot
 * be parsed is returned as a command for the caller to report: see {@link ShellCommand#unreadable}.
 */
public final class ShellTrace {
  private final ShellFlow flow = new ShellFlow();
  private final ShellOutput output = new ShellOutput(flow);
  private final ShellWords words;
  private final ShellCalls calls;

  private ShellTrace(Directive origin, Source.Finder finder) {
    words = new ShellWords(flow, this::substitute);
    calls =
        new ShellCalls(flow, words, output, path -> finder.find(origin.file(), path), this::run);
  }

  /**
   * Traces the command line of a notify directive.
   *
   * @throws MalformedConfigurationException if scripts call each other without end, or are too long
   */
  public static List<ShellCommand> of(Directive origin, String commandLine, Source.Finder finder)
      throws MalformedConfigurationException {
    ShellTrace trace = new ShellTrace(origin, finder);
    try {
      trace.calls.follow(new Place(origin.file(), origin.line()), commandLine);
    } catch (ShellFlow.TooLong _) {
      throw new MalformedConfigurationException(
          origin.file(),
          origin.line(),
          0,
          "this script is recursive or too long: import without it");
    }
    return trace.output.commands();
  }

  private void run(ShellNode node) {
    flow.step(() -> visit(node));
  }

  private void visit(ShellNode node) {
    switch (node) {
      case Simple command -> simple(command);
      case Redirected redirected -> redirected(redirected);
      case Sequence(List<ShellNode> commands) when commands.isEmpty() -> status(Truth.YES);
      case Sequence(List<ShellNode> commands) -> commands.forEach(this::run);
      case Pipeline(List<ShellNode> commands) -> pipeline(commands);
      case Not(ShellNode command) -> {
        run(command);
        status(flow.state().status.not());
      }
      case Chain(ShellNode left, boolean and, ShellNode right) -> {
        run(left);
        Runnable next = () -> run(right);
        flow.branch(and ? next : () -> {}, and ? () -> {} : next);
      }
      case If(ShellNode condition, ShellNode then, ShellNode otherwise) -> {
        run(condition);
        flow.choose(condition, () -> run(then), () -> run(otherwise));
      }
      case Case(Word value, List<Arm> arms) -> select(words.string(value), arms);
      case For loop -> flow.loop(() -> each(loop));
      case While(ShellNode condition, ShellNode body) ->
          flow.loop(() -> flow.repeat(() -> run(condition), () -> run(body)));
      case Definition function -> {
        flow.state().functions.put(function.name(), function);
        status(Truth.YES);
      }
      case Comparison(Place at, List<Word> terms) ->
          ShellBuiltins.decide(flow, output, at, compare(terms));
      case Unreadable(Place at, String why) ->
          output.add(at, List.of(ShellCommand.UNREADABLE, why));
    }
  }

  private void status(Truth status) {
    flow.state().status = status;
  }

  private void simple(Simple command) {
    calls.run(command);
    if (command.words().isEmpty()) {
      // An assignment has the status of its last command substitution.
      boolean plain =
          command.assignments().stream()
              .flatMap(assignment -> assignment.values().stream())
              .flatMap(word -> word.parts().stream())
              .noneMatch(part -> part instanceof Substitution);
      status(plain ? Truth.YES : Truth.UNKNOWN);
    }
  }

  private String substitute(ShellNode commands) {
    Truth before = flow.state().status;
    String text = output.capture(() -> flow.subshell(() -> run(commands)));
    status(flow.state().status == before ? before : Truth.UNKNOWN);
    return text;
  }

  private void redirected(Redirected node) {
    boolean standard = false;
    boolean file = false;
    for (Redirect redirect : node.redirects()) {
      String target = ShellValues.shown(words.string(redirect.target()));
      String operator = redirect.operator();
      boolean descriptor = operator.endsWith("&") && target.matches("[0-9]+|-");
      standard |= operator.matches("[1&]?>.*");
      file |= operator.contains(">") && !descriptor && ShellOutput.matters(target);
    }
    output.redirect(node.at(), standard, file, () -> run(node.body()));
    boolean reads = node.redirects().stream().anyMatch(r -> r.operator().matches("[0-9]*<"));
    if (reads && node.body() instanceof Simple simple && simple.words().isEmpty()) {
      output.add(node.at(), List.of("cat")); // $(<file) prints the file
    }
    if ((file || reads) && flow.state().status == Truth.YES) {
      status(Truth.UNKNOWN); // the file may fail to open
    }
  }

  private void pipeline(List<ShellNode> commands) {
    for (ShellNode command : commands.subList(0, commands.size() - 1)) {
      output.capture(() -> flow.subshell(() -> run(command)));
    }
    flow.subshell(() -> run(commands.getLast()));
    if (commands.size() > 1) {
      status(Truth.UNKNOWN); // it depends on pipefail
    }
  }

  private void select(String value, List<Arm> arms) {
    if (arms.isEmpty()) {
      status(Truth.YES);
      return;
    }
    Truth matches = Truth.NO;
    for (Word pattern : arms.getFirst().patterns()) {
      matches = matches.or(ShellConditions.matches(value, words.pattern(pattern)));
    }
    status(matches);
    flow.choose(
        arms.getFirst(),
        () -> enter(value, arms),
        () -> select(value, arms.subList(1, arms.size())));
  }

  private void enter(String value, List<Arm> arms) {
    run(arms.getFirst().body());
    List<Arm> rest = arms.subList(1, arms.size());
    String end = rest.isEmpty() ? ";;" : arms.getFirst().end();
    if (end.equals(";&")) {
      flow.step(() -> enter(value, rest));
    } else if (end.equals(";;&")) {
      flow.step(() -> select(value, rest));
    }
  }

  private void each(For loop) {
    List<String> items = words.fields(loop.items());
    if (items.isEmpty()) {
      status(Truth.YES);
    }
    for (String item : items) {
      Runnable body =
          () -> {
            flow.state().set(loop.name(), ShellValues.element(List.of(item), 0));
            run(loop.body());
          };
      if (item.contains(ShellValues.SEVERAL)) {
        flow.repeat(() -> status(Truth.UNKNOWN), body);
      } else {
        flow.pass(body);
      }
    }
  }

  private Truth compare(List<Word> terms) {
    if (terms.size() != 3) {
      return ShellConditions.compare(terms.stream().map(words::string).toList());
    }
    String left = words.string(terms.getFirst());
    String operator = words.string(terms.get(1));
    if (!operator.matches("==?|!=")) {
      return ShellConditions.compare(List.of(left, operator, words.string(terms.getLast())));
    }
    Truth matches = ShellConditions.matches(left, words.pattern(terms.getLast()));
    return operator.equals("!=") ? matches.not() : matches;
  }
}
