package dev.handoff.events.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The one definition of a secret, for the checks of a spec, the imports, the preview and the
 * beacon. It recognises a secret by the name or the option before it, and so finds a bare password
 * only if the caller knows it.
 */
public final class Secrets {

  /** The folder on each node whose files the beacon reads for parameters and variables. */
  public static final String FOLDER = "/etc/handoff/secrets/";

  /** The text that stands for a secret in a message. */
  public static final String MASK = "(hidden)";

  /** How likely it is that a text holds a secret, in ascending order. */
  public enum Verdict {
    NONE,

    /** The text has a form that secrets have, but harmless values too. */
    SUSPECTED,

    /** The text holds a password. A spec with it is refused. */
    PASSWORD
  }

  private static final Pattern PASSWORD_NAME = Pattern.compile("(?i)(password|passwd|passphrase)$");

  /** Matches a name that suggests a secret, once spaces separate its words. */
  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "passw|passphrase|secret|token|pwd\\b|auth$"
              + "|\\b(pass|credentials?|(api|auth|access|private|shared)?key)\\b");

  private static final Pattern WORD_BOUNDARY =
      Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|[^A-Za-z0-9]");

  /** Matches the name of a setting whose program reads the file itself. */
  private static final Pattern PATH_NAME = Pattern.compile("(?i)(file|path)$");

  /**
   * Matches the start of a value that is no secret: a path, a flag, a placeholder or nothing. A
   * path needs a folder, because a generated password may begin with a slash too.
   */
  private static final Pattern HARMLESS_VALUE =
      Pattern.compile(
          "['\"]?((~|\\.\\.?|/[\\w.-]++)/|((?i:%s)|FILL-IN|VALUE|%s)?['\")]?$)"
              .formatted("true|false|yes|no|on|off|never|none|0|1", Pattern.quote(MASK)));

  /** Matches the start of a value that a shell takes from a variable or a command. */
  private static final Pattern SHELL_EXPANSION = Pattern.compile("\"?(\\$[A-Za-z_({]|`)");

  /** Captures one word of a shell. The bounds here and below keep the search linear. */
  private static final String VALUE =
      "('[^'\\n]{1,4096}+'|\"[^\"\\n]{1,4096}+\"|['\"]?[^\\s'\"]{1,4096}+)";

  private static final String OTHER_ARGUMENTS = "[^|;&\\n]{0,500}";

  private static final Pattern VALUE_ONLY = Pattern.compile(VALUE);
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([\\w.-]++)=(.*)");

  /** Matches a name before its value: {@code NAME=}, {@code --NAME} or JSON's {@code "NAME":}. */
  private static final Pattern NAME_BEFORE_VALUE =
      Pattern.compile(
          "(?<![\\w.-])(?:(?<assigned>[\\w.-]++)="
              + "|--(?<option>[\\w-]++) ++(?!-)"
              + "|(?<=\")(?<member>[\\w.-]++)\": *+(?=\"))");

  /**
   * Captures the password in a URL's login, which may itself contain an unescaped '@' or '/'.
   * Digits before a path or a query are a port.
   */
  private static final Pattern URL_PASSWORD =
      Pattern.compile("://[^\\s:/?#\\[]{0,200}+:(?!\\d++[/?#,])([^\\s'\"]{1,4096})@");

  /** The ways in which common programs take or print a secret. Each pattern captures the secret. */
  private static final List<Pattern> CLIENT_FORMS =
      Stream.of(
              "\\b(?:mysql|mariadb)" + OTHER_ARGUMENTS + " -p",
              "\\b(?:redis|valkey)-cli" + OTHER_ARGUMENTS + " -a +",
              "\\b(?:mongo|sshpass)" + OTHER_ARGUMENTS + "? -p +",
              "\\bldap" + OTHER_ARGUMENTS + " -w +",
              "\\bcurl" + OTHER_ARGUMENTS + " (?:-\\w*u|--user)[ =]*['\"]?[^\\s:]{1,200}+:",
              " --(?:requirepass|masterauth) +",
              "(?i)(?<![\\w./-])[\\w.-]{0,100}(?:password|passwd|passphrase): *",
              "(?i)(?:Authorization: *\\w++|(?:api-key|-token):) *")
          .map(before -> Pattern.compile(before + VALUE))
          .toList();

  /** Matches the characters at which the quotation of a program's output may split a secret. */
  private static final Pattern CONTROL_CHARACTERS = Pattern.compile("\\p{Cntrl}++");

  /** The least length of a known secret. A shorter one would match exit codes and common words. */
  private static final int MIN_KNOWN_LENGTH = 4;

  /** A secret's place in a text. */
  private record Match(int start, int end, Verdict verdict) {}

  private Secrets() {}

  /** Returns whether a word of the name suggests a secret, such as in {@code db_pwd}. */
  public static boolean isSecretName(String name) {
    String words = WORD_BOUNDARY.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT);
    return SECRET_NAME.matcher(words).find();
  }

  /**
   * Returns whether a parameter or variable stands for the content of a file in {@link #FOLDER}. A
   * name that ends in "file" or "path", such as {@code PGPASSFILE}, stands for the path itself, and
   * so does a folder's path that ends in a slash.
   */
  public static boolean refersToFile(String name, String value) {
    return value.startsWith(FOLDER) && !value.endsWith("/") && !PATH_NAME.matcher(name).find();
  }

  /** Returns whether a parameter, variable or attribute holds a secret, by its name or its form. */
  public static Verdict judgeSetting(String name, String value) {
    return worstOf(Stream.of(judgeByName(name, value), judgeText(value)));
  }

  /** Returns whether a URL, a shell's command line or any other text holds a secret. */
  public static Verdict judgeText(String text) {
    return worstOf(findMatches(text).stream().map(Match::verdict));
  }

  /** Returns a verdict for each word of a command that runs without a shell. */
  public static List<Verdict> judgeCommand(List<String> command) {
    return findMatchesByWord(command).stream()
        .map(matches -> worstOf(matches.stream().map(Match::verdict)))
        .toList();
  }

  /** Returns the text with {@link #MASK} in the place of each secret, suspected ones included. */
  public static String mask(String text) {
    return replace(text, MASK);
  }

  /**
   * Returns the text with {@link #MASK} in the place of each recognised secret, and of each line of
   * a known secret, wherever it stands.
   */
  public static String mask(String text, Collection<String> knownSecrets) {
    List<Match> matches = findMatches(text);
    knownSecrets.stream()
        .flatMap(CONTROL_CHARACTERS::splitAsStream)
        .map(String::strip)
        .filter(line -> line.length() >= MIN_KNOWN_LENGTH)
        .forEach(line -> addOccurrences(text, line, matches));
    matches.sort(Comparator.comparingInt(Match::start));
    return replaceMatches(text, matches, MASK);
  }

  /** Returns the text with the replacement in the place of each secret. */
  public static String replace(String text, String replacement) {
    return replaceMatches(text, findMatches(text), replacement);
  }

  /** Returns the value of a parameter, variable or attribute with its secrets masked. */
  public static String maskSetting(String name, String value) {
    return judgeByName(name, value) == Verdict.NONE ? mask(value) : MASK;
  }

  /**
   * Returns a command that runs without a shell, with its secrets masked. The mask reaches to the
   * end of the argument, because a password there may contain spaces and quotes.
   */
  public static List<String> maskCommand(List<String> command) {
    List<List<Match>> matches = findMatchesByWord(command);
    return IntStream.range(0, command.size())
        .mapToObj(i -> replaceMatches(command.get(i), matches.get(i), MASK))
        .toList();
  }

  /** Returns the secrets that {@link #mask(String)} would hide, without a shell's quotes. */
  public static List<String> findInText(String text) {
    return findMatches(text).stream()
        .map(match -> text.substring(match.start(), match.end()).replaceAll("^['\"]|['\"]$", ""))
        .toList();
  }

  /** Returns the secrets that {@link #maskSetting} would hide. */
  public static List<String> findInSetting(String name, String value) {
    Stream<String> whole =
        judgeByName(name, value) == Verdict.NONE ? Stream.empty() : Stream.of(value);
    return Stream.concat(whole, findInText(value).stream()).toList();
  }

  /**
   * Returns the secrets that {@link #maskCommand} would hide. An argument may be a shell's command
   * line, so each secret is returned both to the end of its word and to the end of its argument.
   */
  public static List<String> findInCommand(List<String> command) {
    List<String> secrets = new ArrayList<>(findInText(String.join(" ", command)));
    List<List<Match>> matches = findMatchesByWord(command);
    for (int i = 0; i < command.size(); i++) {
      for (Match match : matches.get(i)) {
        secrets.add(command.get(i).substring(Math.max(0, match.start())));
      }
    }
    return secrets.stream().distinct().toList();
  }

  private static Verdict judgeByName(String name, String value) {
    if (!isSecretName(name) || HARMLESS_VALUE.matcher(value).lookingAt()) {
      return Verdict.NONE;
    }
    return PASSWORD_NAME.matcher(name).find() ? Verdict.PASSWORD : Verdict.SUSPECTED;
  }

  private static Verdict worstOf(Stream<Verdict> verdicts) {
    return verdicts.max(Comparator.naturalOrder()).orElse(Verdict.NONE);
  }

  /** Returns the secrets in each word, with positions in that word and its end as their end. */
  private static List<List<Match>> findMatchesByWord(List<String> command) {
    List<Match> inLine = findMatches(String.join(" ", command));
    List<List<Match>> byWord = new ArrayList<>();
    int offset = 0;
    int next = 0;
    for (String word : command) {
      List<Match> inWord = new ArrayList<>();
      // Unless the word is a shell's script, a value that begins with '$' is meant as it stands.
      boolean isScript = !byWord.isEmpty() && command.get(byWord.size() - 1).matches("-[a-z]*c");
      Matcher assignment = ASSIGNMENT.matcher(word);
      if (!isScript && assignment.matches()) {
        Verdict verdict = judgeByName(assignment.group(1), assignment.group(2));
        if (verdict != Verdict.NONE) {
          inWord.add(new Match(assignment.start(2), word.length(), verdict));
        }
      }
      while (next < inLine.size() && inLine.get(next).start() < offset + word.length()) {
        Match match = inLine.get(next++);
        inWord.add(new Match(match.start() - offset, word.length(), match.verdict()));
      }
      byWord.add(inWord);
      offset += word.length() + 1;
    }
    return byWord;
  }

  /** Returns the secrets in a text, in the order of their starts. They may overlap. */
  private static List<Match> findMatches(String text) {
    List<Match> matches = new ArrayList<>();
    addNamedValues(text, matches);
    addCaptures(text, URL_PASSWORD, Verdict.PASSWORD, matches);
    CLIENT_FORMS.forEach(form -> addCaptures(text, form, Verdict.SUSPECTED, matches));
    matches.sort(Comparator.comparingInt(Match::start));
    return matches;
  }

  private static void addNamedValues(String text, List<Match> matches) {
    Matcher name = NAME_BEFORE_VALUE.matcher(text);
    Matcher value = VALUE_ONLY.matcher(text);
    while (name.find()) {
      String assigned = name.group("assigned");
      String key = assigned != null ? assigned : name.group().replaceAll("[\": ]", "");
      if (isSecretName(key)
          && value.region(name.end(), text.length()).lookingAt()
          && isLiteral(value.group())) {
        boolean isInQuery = name.start() > 0 && "?&".indexOf(text.charAt(name.start() - 1)) >= 0;
        boolean isPassword = assigned != null && !isInQuery && PASSWORD_NAME.matcher(key).find();
        matches.add(
            new Match(
                value.start(), value.end(), isPassword ? Verdict.PASSWORD : Verdict.SUSPECTED));
      }
    }
  }

  private static void addCaptures(String text, Pattern form, Verdict verdict, List<Match> matches) {
    form.matcher(text)
        .results()
        .filter(found -> isLiteral(found.group(1)))
        .forEach(found -> matches.add(new Match(found.start(1), found.end(1), verdict)));
  }

  private static void addOccurrences(String text, String secret, List<Match> matches) {
    for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
      matches.add(new Match(at, at + secret.length(), Verdict.PASSWORD));
    }
  }

  /** Returns whether a word of a shell could be the secret itself. */
  private static boolean isLiteral(String word) {
    return !SHELL_EXPANSION.matcher(word).lookingAt() && !HARMLESS_VALUE.matcher(word).lookingAt();
  }

  private static String replaceMatches(String text, List<Match> matches, String replacement) {
    StringBuilder result = new StringBuilder();
    int copied = 0;
    for (Match match : matches) {
      if (match.start() >= copied) {
        result.append(text, copied, match.start()).append(replacement);
      }
      copied = Math.max(copied, match.end());
    }
    return result.append(text, copied, text.length()).toString();
  }
}
