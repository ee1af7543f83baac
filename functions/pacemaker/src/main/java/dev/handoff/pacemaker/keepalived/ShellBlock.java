package dev.handoff.pacemaker.keepalived;

import dev.handoff.pacemaker.keepalived.ShellLexer.Statement;
import java.util.ArrayList;
import java.util.List;

/** Statements of a shell script; {@code conditional} if it is not known whether they run. */
record ShellBlock(String file, List<Statement> statements, boolean conditional) {
  ShellBlock part(int from, int to, boolean uncertain) {
    return new ShellBlock(file, statements.subList(from, to), conditional || uncertain);
  }

  List<String> words(int index) {
    return statements.get(index).words();
  }

  /** Returns the index of the next match on the same level, or the size. */
  int find(int from, String keywords) {
    int level = 0;
    for (int i = from; i < statements.size(); i++) {
      String first = words(i).getFirst();
      if (level == 0 && first.matches(keywords)) {
        return i;
      }
      level +=
          first.matches("if|case|for|while|until|\\{")
              ? 1
              : first.matches("fi|esac|done|}") ? -1 : 0;
    }
    return statements.size();
  }

  /** Splits a text so that each keyword and function name begins a statement. */
  static ShellBlock parse(String file, String text, int firstLine, boolean conditional) {
    List<Statement> statements = new ArrayList<>();
    for (Statement statement : ShellLexer.statements(text)) {
      List<String> words = statement.words();
      int line = statement.line() + firstLine - 1;
      while (!words.isEmpty()) {
        String first = words.getFirst();
        int length =
            first.matches("then|do|else|\\{")
                ? 1
                : first.equals("case") ? Math.min(3, words.size()) : words.size();
        int name = first.equals("function") && words.size() > 1 ? 1 : 0;
        boolean apart = words.size() > name + 1 && words.get(name + 1).startsWith("()");
        if (name == 1 || apart || first.matches("[\\w-]+\\(\\)\\{?")) {
          length = name + (apart ? 2 : 1);
          statements.add(
              new Statement(line, List.of("()", words.get(name).replaceFirst("\\(.*", ""))));
          if (words.get(length - 1).endsWith("{")) {
            statements.add(new Statement(line, List.of("{")));
          }
        } else {
          statements.add(new Statement(line, words.subList(0, length)));
        }
        words = words.subList(length, words.size());
      }
    }
    return new ShellBlock(file, statements, conditional);
  }
}
