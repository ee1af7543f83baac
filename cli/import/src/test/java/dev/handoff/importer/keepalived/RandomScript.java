package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes scripts of nested forms, in which every condition can be evaluated without running. */
final class RandomScript {
  private static final Pattern SLOT = Pattern.compile("<(body|test|word|id)>");

  private static final List<String> WORDS =
      List.of(
          "a",
          "'b c'",
          "\"it's\"",
          "\"\"",
          "$A",
          "\"$A\"",
          "\"$B-$1\"",
          "${B:-d}",
          "\"${C-e}\"",
          "${A:+f}",
          "\"$@\"",
          "$*",
          "$#",
          "\"${L[@]}\"",
          "${L[1]}",
          "${#L[@]}",
          "${A%c}",
          "\"${3##M*S}\"",
          "x\\ y",
          "\"$(echo \"$A\" z)\"",
          "`echo q $B`",
          "a#b",
          "done",
          "'->'");

  private static final List<String> TESTS =
      List.of(
          "true",
          "false",
          "[ \"$3\" = MASTER ]",
          "[ \"$A\" != a ]",
          "test -z \"$B\"",
          "[ $# -gt 2 ]",
          "[ ! -n \"$A\" -o \"$1\" = a -a \"$B\" = a ]",
          "[[ $3 == M* ]]",
          "[[ -n $B || $A = a && ! ( $2 == \"V*\" ) ]]",
          "! { <test>; }",
          "<test> && <test>",
          "<test> ||\n<test>",
          "( <test> )");

  // Only C is unset, and it is never local: shells differ in what unset does to a hidden value.
  // No form doubles a list, because the trace limits the size of a value.
  private static final List<String> COMMANDS =
      List.of(
          "aws <id> <word> <word>",
          "aws <id> <word> \\\n <word> 2>&1 # it's a comment",
          "env X=1 aws <id> <word>",
          "A=<word>",
          "B=<word>",
          "B=",
          "A+=x",
          "unset C",
          "C=<word>",
          "L=(<word> # it's\n b)",
          "L+=(\"$B\")",
          "set -- a <word>",
          "shift",
          ": <<EOF\nit's \"$(aws <id>)\nEOF",
          ": <<-'EOF'\n\t$(aws <id>) `\n\tEOF");

  private static final List<String> COMPOUNDS =
      List.of(
          "<body>\n<body>",
          "if <test>; then\n<body>\nfi",
          "if <test>\nthen <body>\nelif <test>; then <body>\nelse <body>\nfi",
          "<test> && {\n<body>\n}",
          "<test> || { <body>\n}",
          "case \"$3\"\nin\n(BACKUP|a) <body>\n;;\nM*) <body>\n;; *) <body>\nesac",
          "case $A in a) <body>\n;& '') <body>\n;;& [a-z]*) <body>\n;; esac",
          "for A in <word> <word>; do <body>\ndone",
          "for B in a b c\ndo\n<body>\n<test> && continue\n<body>\n<test> && break\naws <id>\ndone",
          "for A in a b; do for B in c d; do <test> && break 2; <body>\ndone; done",
          "true | while true; do <body>\nbreak; done",
          "until false; do <body>\nbreak; done",
          "( <body>\n<test> && exit\n<body>\n)",
          ": \"$( <body>\n)\"",
          "{ <body>\n} >/dev/null",
          "f() {\nlocal A=<word> B\n<body>\n<test> && return\n<body>\n}\nf <word> <word>",
          "function f { <body>\n}; B=<word> f <word>");

  private final SplittableRandom random;
  private int ids;

  private RandomScript(long seed) {
    random = new SplittableRandom(seed);
  }

  static String of(long seed) {
    return new RandomScript(seed)
        .fill("A=a B= C= L=(l m)\n<body>\n<body>\naws end \"$A\" \"$B\" \"${L[@]}\" \"$@\"\n", 3);
  }

  private String fill(String form, int depth) {
    // Each function gets its own name, so that none calls itself.
    String named = form.replaceAll("\\bf(?=[( ])", "f" + ids++);
    return SLOT.matcher(named)
        .replaceAll(slot -> Matcher.quoteReplacement(choose(slot.group(1), depth)));
  }

  private String choose(String slot, int depth) {
    return switch (slot) {
      case "id" -> "n" + ids++;
      case "word" -> any(WORDS);
      case "test" -> fill(any(TESTS), depth);
      default -> fill(any(depth > 0 && random.nextInt(4) > 0 ? COMPOUNDS : COMMANDS), depth - 1);
    };
  }

  private String any(List<String> forms) {
    return forms.get(random.nextInt(forms.size()));
  }
}
