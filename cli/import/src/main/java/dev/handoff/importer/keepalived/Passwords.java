package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.regex.Pattern;

/** Keeps the passwords of check commands out of a spec. It knows the usual forms, not all. */
final class Passwords {
  /** A value that begins with '/' is a file, and one that begins with '$' is looked up. */
  private static final String LITERAL = "(?:'[^']++'|\"[^\"$]++\"|[^\\s'\"/$-][^\\s'\"]*+)";

  /** In each pattern, group 1 is the text before the password. */
  private static final List<Pattern> PASSWORD_PATTERNS =
      List.of(
          Pattern.compile("(?i)((?:pass(?:word|wd)?|pwd|secret|token|api[-_]?key)=)" + LITERAL),
          Pattern.compile("(--(?:pass(?:word|wd)?|secret|token) +)" + LITERAL),
          Pattern.compile("(\\b(?:mysql|mariadb)[^|;&]* -p)" + LITERAL),
          Pattern.compile("(\\b(?:redis|valkey)-cli[^|;&]* -a +)" + LITERAL),
          Pattern.compile("(\\b(?:mongo|sshpass)[^|;&]*? -p +)" + LITERAL),
          Pattern.compile("(\\bldap[^|;&]* -w +)" + LITERAL),
          Pattern.compile("(\\bcurl[^|;&]* (?:-\\w*u|--user) *['\"]?[^\\s:]++:)[^\\s'\"]++"),
          Pattern.compile("(://[^\\s:/@]*+:)[^\\s/@]++(?=@)"),
          Pattern.compile("(?i)((?:Authorization: *\\w+|(?:api-key|token):) *)[^\\s'\"$]++"));

  private Passwords() {}

  /** Returns a command line with {@code FILL-IN} in the place of each password. */
  static String redact(String commandLine) {
    String text = commandLine;
    for (Pattern pattern : PASSWORD_PATTERNS) {
      text = pattern.matcher(text).replaceAll("$1FILL-IN");
    }
    return text;
  }
}
