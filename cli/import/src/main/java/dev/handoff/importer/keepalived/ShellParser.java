package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellLexer.SyntaxError;
import dev.handoff.importer.keepalived.ShellNode.Arm;
import dev.handoff.importer.keepalived.ShellNode.Assignment;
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
import dev.handoff.importer.keepalived.ShellNode.Unreadable;
import dev.handoff.importer.keepalived.ShellNode.While;
import dev.handoff.importer.keepalived.ShellNode.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses the grammar of the POSIX shell and the common forms of bash by recursive descent. */
final class ShellParser {
  static final Set<String> DECLARATIONS =
      Set.of("local", "export", "readonly", "declare", "typeset");
  private static final Set<String> LIST_ENDS =
      Set.of("", ")", "}", ";;", ";&", ";;&", "then", "elif", "else", "fi", "do", "done", "esac");
  private static final Pattern FUNCTION = Pattern.compile("[\\w:.-]+[ \t]*\\([ \t]*\\)");
  private static final Pattern NAME = Pattern.compile("[\\w:.-]+");

  private final ShellLexer in;
  private final ShellWordParser words;

  ShellParser(ShellLexer in) {
    this.in = in;
    this.words = new ShellWordParser(in, this);
  }

  ShellWordParser words() {
    return words;
  }

  /** Parses the whole text. After an error, the rest becomes one {@link Unreadable}. */
  ShellNode script() {
    List<ShellNode> commands = new ArrayList<>();
    Place start = in.place();
    try {
      for (words.newlines(); !in.peek().isEmpty(); words.newlines()) {
        start = in.place();
        commands.add(statement());
      }
    } catch (SyntaxError e) {
      commands.add(new Unreadable(start, String.valueOf(e.getMessage())));
    }
    return new Sequence(commands);
  }

  /** Parses commands, and the token that must follow them. */
  ShellNode listBefore(String end) throws SyntaxError {
    ShellNode list = list();
    in.expect(end);
    return list;
  }

  private ShellNode list() throws SyntaxError {
    List<ShellNode> commands = new ArrayList<>();
    for (words.newlines(); !LIST_ENDS.contains(in.peek()); words.newlines()) {
      commands.add(statement());
    }
    return new Sequence(commands);
  }

  private ShellNode statement() throws SyntaxError {
    ShellNode node = pipeline();
    for (String next = in.peek(); in.accept("&&") || in.accept("||"); next = in.peek()) {
      words.newlines();
      node = new Chain(node, next.equals("&&"), pipeline());
    }
    if (in.accept("&")) {
      return new Sequence(List.of(new Pipeline(List.of(node)), ShellNode.NOTHING));
    }
    if (!in.accept(";") && !in.peek().equals("\n") && !LIST_ENDS.contains(in.peek())) {
      throw in.error("the end of a command is expected");
    }
    return node;
  }

  private ShellNode pipeline() throws SyntaxError {
    if (in.accept("time")) {
      in.accept("-p");
    }
    boolean negated = false;
    while (in.accept("!")) {
      negated = !negated;
    }
    List<ShellNode> commands = new ArrayList<>(List.of(command()));
    while (in.accept("|") || in.accept("|&")) {
      words.newlines();
      commands.add(command());
    }
    ShellNode node = commands.size() == 1 ? commands.getFirst() : new Pipeline(commands);
    return negated ? new Not(node) : node;
  }

  private ShellNode command() throws SyntaxError {
    if (LIST_ENDS.contains(in.peek()) || in.peek().matches("select|coproc")) {
      throw in.error("a supported command is expected");
    }
    in.enter();
    Place at = in.place();
    List<Redirect> redirects = new ArrayList<>();
    ShellNode node = unredirected(at, redirects);
    words.redirects(redirects);
    in.leave();
    return redirects.isEmpty() ? node : new Redirected(at, node, redirects);
  }

  private ShellNode unredirected(Place at, List<Redirect> redirects) throws SyntaxError {
    if (in.skip("((")) {
      return arithmetic();
    } else if (in.accept("(")) {
      return new Pipeline(List.of(listBefore(")")));
    } else if (in.accept("{")) {
      return listBefore("}");
    } else if (in.accept("[[")) {
      return condition("]]");
    } else if (in.accept("if")) {
      return branches();
    } else if (in.accept("case")) {
      return cases();
    } else if (in.accept("for")) {
      return forLoop();
    } else if (in.accept("while")) {
      return new While(list(), loopBody());
    } else if (in.accept("until")) {
      return new While(new Not(list()), loopBody());
    } else if (in.accept("function") || in.sees(FUNCTION)) {
      String name = name();
      if (in.accept("(")) {
        in.expect(")");
      }
      words.newlines();
      return new Definition(at, name, command());
    }
    return simple(at, redirects);
  }

  private ShellNode simple(Place at, List<Redirect> redirects) throws SyntaxError {
    List<Assignment> assignments = new ArrayList<>();
    List<Word> found = new ArrayList<>();
    boolean assigns = true;
    for (words.redirects(redirects); in.atWord(); words.redirects(redirects)) {
      if (assigns && in.sees(ShellWordParser.ASSIGNMENT)) {
        assignments.add(words.assignment());
      } else {
        assigns = found.isEmpty() ? DECLARATIONS.contains(in.peek()) : assigns;
        found.add(words.word());
      }
    }
    if (assignments.isEmpty() && found.isEmpty() && redirects.isEmpty()) {
      throw in.error("a command is expected");
    }
    return new Simple(at, assignments, found);
  }

  private String name() throws SyntaxError {
    if (!in.atWord() || !in.sees(NAME)) {
      throw in.error("a name is expected");
    }
    return in.take(NAME);
  }

  private ShellNode branches() throws SyntaxError {
    in.enter();
    ShellNode condition = listBefore("then");
    ShellNode then = list();
    ShellNode otherwise = ShellNode.NOTHING;
    if (in.accept("elif")) {
      otherwise = branches();
    } else if (in.accept("else")) {
      otherwise = listBefore("fi");
    } else {
      in.expect("fi");
    }
    in.leave();
    return new If(condition, then, otherwise);
  }

  private ShellNode cases() throws SyntaxError {
    Word value = words.word();
    words.newlines();
    in.expect("in");
    List<Arm> arms = new ArrayList<>();
    for (words.newlines(); !in.accept("esac"); words.newlines()) {
      in.accept("(");
      List<Word> patterns = new ArrayList<>();
      do {
        patterns.add(words.word());
      } while (in.accept("|"));
      in.expect(")");
      ShellNode body = list();
      String end = in.peek().startsWith(";") ? in.peek() : ";;";
      if (!in.peek().equals("esac")) {
        in.expect(end);
      }
      arms.add(new Arm(patterns, body, end));
    }
    return new Case(value, arms);
  }

  private ShellNode forLoop() throws SyntaxError {
    if (!in.atWord() && in.skip("((")) {
      return new While(arithmetic(), loopBody());
    }
    String name = name();
    words.newlines();
    if (!in.accept("in")) {
      return new For(name, List.of(Word.ARGUMENTS), loopBody());
    }
    List<Word> items = new ArrayList<>();
    while (in.atWord()) {
      items.add(words.word());
    }
    return new For(name, items, loopBody());
  }

  private ShellNode loopBody() throws SyntaxError {
    in.accept(";");
    words.newlines();
    in.expect("do");
    return listBefore("done");
  }

  private ShellNode arithmetic() throws SyntaxError {
    return new Comparison(in.place(), List.of(new Word(List.of(words.arithmetic()))));
  }

  /** Parses the inside of {@code [[ … ]]}. Unlike between commands, {@code &&} binds first. */
  private ShellNode condition(String end) throws SyntaxError {
    ShellNode node = conjunction();
    while (in.accept("||")) {
      node = new Chain(node, false, conjunction());
    }
    in.expect(end);
    return node;
  }

  private ShellNode conjunction() throws SyntaxError {
    ShellNode node = term();
    while (in.accept("&&")) {
      node = new Chain(node, true, term());
    }
    return node;
  }

  private ShellNode term() throws SyntaxError {
    in.enter();
    words.newlines();
    ShellNode node =
        in.accept("!") ? new Not(term()) : in.accept("(") ? condition(")") : comparison();
    words.newlines();
    in.leave();
    return node;
  }

  private ShellNode comparison() throws SyntaxError {
    Place at = in.place();
    List<Word> found = new ArrayList<>();
    do {
      String next = in.peek();
      if (in.accept("=~")) {
        found.addAll(List.of(Word.of(next), words.regularExpression()));
      } else {
        found.add(in.accept("<") || in.accept(">") ? Word.of(next) : words.word());
      }
    } while (!in.peek().matches("]]|&&|\\|\\||[)\n]"));
    return new Comparison(at, found);
  }
}
