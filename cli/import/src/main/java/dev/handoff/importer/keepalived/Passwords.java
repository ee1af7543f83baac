package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Removes passwords from check commands, so that they do not end up in a spec. Only the common ways
 * of passing a password are recognised.
 */
final class Passwords {
  /**
   * Matches a literal password. Excludes an unquoted value that starts with '/' or '$', because
   * that value is a file path or a variable.
   */
  private static final String LITERAL = "(?:'[^']++'|\"[^\"$]++\"|[^\\s'\"/$-][^\\s'\"]*+)";

  /**
   * The patterns for the common ways of passing a password. In each pattern, group 1 captures the
   * text before the password.
   */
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
