package dev.handoff.importer.keepalived;

import java.util.List;

/** The syntax tree of a shell script. */
sealed interface ShellNode {
  /** Does nothing and succeeds. */
  ShellNode NOTHING = new Sequence(List.of());

  record Simple(Place at, List<Assignment> assignments, List<Word> words) implements ShellNode {}

  record Redirected(Place at, ShellNode body, List<Redirect> redirects) implements ShellNode {}

  record Sequence(List<ShellNode> commands) implements ShellNode {}

  /** Each command runs in a subshell, so {@code ( … )} is a pipeline of one command. */
  record Pipeline(List<ShellNode> commands) implements ShellNode {}

  record Not(ShellNode command) implements ShellNode {}

  /** {@code left && right} or {@code left || right}. */
  record Chain(ShellNode left, boolean and, ShellNode right) implements ShellNode {}

  record If(ShellNode condition, ShellNode then, ShellNode otherwise) implements ShellNode {}

  record Case(Word value, List<Arm> arms) implements ShellNode {}

  record For(String name, List<Word> items, ShellNode body) implements ShellNode {}

  record While(ShellNode condition, ShellNode body) implements ShellNode {}

  record Definition(Place at, String name, ShellNode body) implements ShellNode {}

  /** One comparison of {@code [[ … ]]}, or {@code (( … ))}. */
  record Comparison(Place at, List<Word> words) implements ShellNode {}

  /** The rest of a text, from the first command that could not be parsed. */
  record Unreadable(Place at, String why) implements ShellNode {}

  record Place(String file, int line) {}

  /** A branch of {@code case}; {@code end} is {@code ;;}, {@code ;&} or {@code ;;&}. */
  record Arm(List<Word> patterns, ShellNode body, String end) {}

  /** The target of a here-document is its text. */
  record Redirect(String operator, Word target) {}

  record Assignment(String name, boolean append, boolean array, List<Word> values) {}

  record Word(List<Part> parts) {
    static final Word EMPTY = new Word(List.of());
    static final Word ARGUMENTS = new Word(List.of(new Parameter("@", true)));

    static Word of(String text) {
      return new Word(List.of(new Text(text, true)));
    }
  }

  /** A part of a word. */
  sealed interface Part {}

  record Text(String text, boolean quoted) implements Part {}

  /** Stands for <code>${prefix name [index] operator operand}</code>. */
  record Parameter(
      String prefix, String name, Word index, String operator, Word operand, boolean quoted)
      implements Part {
    Parameter(String name, boolean quoted) {
      this("", name, Word.EMPTY, "", Word.EMPTY, quoted);
    }
  }

  record Substitution(ShellNode commands, boolean quoted) implements Part {}

  record Arithmetic(Word expression) implements Part {}
}
