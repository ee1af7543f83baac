package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates comparisons and patterns. */
final class ShellConditions {
  private static final int MAX_LENGTH = 256;
  private static final String NUMBER = "0|-?[1-9][0-9]{0,17}";
  private static final Pattern GLOB_PART =
      Pattern.compile("(?s)\\[([!^]?)((?:0-9|a-z|A-Z|\\w)++)]|\\\\(.)|.");

  private ShellConditions() {}

  /** Evaluates the arguments of {@code test}. */
  static Truth test(List<String> words) {
    if (!ShellValues.counted(words) || words.contains("(") || words.size() > MAX_LENGTH) {
      return Truth.UNKNOWN;
    }
    int split = words.contains("-o") ? words.indexOf("-o") : words.indexOf("-a");
    if (words.size() > 3 && split > 0 && split < words.size() - 1) {
      Truth left = test(words.subList(0, split));
      Truth right = test(words.subList(split + 1, words.size()));
      return words.get(split).equals("-o") ? left.or(right) : left.and(right);
    }
    if (words.size() > 1 && words.getFirst().equals("!") && !words.get(1).matches("==?|!=")) {
      return test(words.subList(1, words.size())).not();
    }
    return compare(words);
  }

  /** Evaluates one comparison of strings or numbers. Tests of files are not known. */
  static Truth compare(List<String> words) {
    if (words.isEmpty() || !words.stream().allMatch(ShellValues::known)) {
      return Truth.UNKNOWN;
    }
    String left = words.getFirst();
    String right = words.getLast();
    if (words.size() == 1 || (words.size() == 2 && left.matches("-[nz]"))) {
      return Truth.of(right.isEmpty() == (words.size() == 2 && left.equals("-z")));
    }
    String operator = words.size() == 3 ? words.get(1) : "";
    if (operator.matches("==?|!=")) {
      return Truth.of(left.equals(right) != operator.equals("!="));
    }
    if (!operator.matches("-(eq|ne|[lg][te])") || !left.matches(NUMBER) || !right.matches(NUMBER)) {
      return Truth.UNKNOWN;
    }
    int order = Long.compare(Long.parseLong(left), Long.parseLong(right));
    return Truth.of(
        operator.matches(order == 0 ? "-(eq|le|ge)" : order < 0 ? "-(ne|l.)" : "-(ne|g.)"));
  }

  static Truth matches(String value, String glob) {
    if (glob.equals("*")) {
      return Truth.YES;
    }
    Pattern pattern = pattern(value, glob);
    return pattern == null ? Truth.UNKNOWN : Truth.of(pattern.matcher(value).matches());
  }

  /** Removes a prefix ({@code #}, {@code ##}) or a suffix ({@code %}, {@code %%}). */
  static String trim(String value, String operator, String glob) {
    Pattern pattern = pattern(value, glob);
    if (pattern == null) {
      return ShellValues.UNKNOWN;
    }
    boolean prefix = operator.startsWith("#");
    for (int i = 0; i <= value.length(); i++) {
      int cut = prefix == (operator.length() == 1) ? i : value.length() - i;
      if (pattern.matcher(prefix ? value.substring(0, cut) : value.substring(cut)).matches()) {
        return prefix ? value.substring(cut) : value.substring(0, cut);
      }
    }
    return value;
  }

  /** Returns null if the result is not certain, or if matching could take long. */
  private static @Nullable Pattern pattern(String value, String glob) {
    if (!ShellValues.known(value + glob)
        || value.length() + glob.length() > MAX_LENGTH
        || glob.chars().filter(c -> c == '*').count() > 2) {
      return null;
    }
    StringBuilder regex = new StringBuilder("(?s)");
    for (Matcher part = GLOB_PART.matcher(glob); part.find(); ) {
      if (part.group().equals("[")) {
        return null;
      } else if (part.group(2) != null) {
        regex.append(part.group(1).isEmpty() ? "[" : "[^").append(part.group(2)).append(']');
      } else if (part.group().matches("[*?]")) {
        regex.append(part.group().equals("*") ? ".*" : ".");
      } else {
        regex.append(Pattern.quote(part.group(3) == null ? part.group() : part.group(3)));
      }
    }
    return Pattern.compile(regex.toString());
  }
}
