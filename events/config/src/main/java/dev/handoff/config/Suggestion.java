package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds "did you mean …?" hints for misspelt names, using the optimal string alignment edit
 * distance.
 */
public final class Suggestion {

  /**
   * The maximum length of a word that is compared. A longer word is not a typo of a valid name, and
   * would make the comparison slow.
   */
  private static final int MAX_LENGTH = 64;

  /** Maximum number of names in a message. */
  private static final int MAX_LISTED = 25;

  private Suggestion() {}

  /**
   * Returns a hint for an unknown word. The hint suggests the closest candidate, if one is similar
   * enough, and lists the allowed candidates.
   */
  public static String describeAlternatives(String word, Collection<String> candidates) {
    String listed = candidates.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
    String allowedText = "allowed: " + listed + (candidates.size() > MAX_LISTED ? ", …" : "");
    return findNearest(word, candidates)
        .map(best -> "did you mean '" + best + "'? (" + allowedText + ")")
        .orElse(allowedText);
  }

  /** Returns the error message for a name that does not select exactly one group of the spec. */
  public static String describeUnknownGroup(ClusterSpec spec, String name) {
    List<String> groups = spec.groupsOf(name).stream().map(GroupSpec::name).toList();
    return groups.size() > 1
        ? "%s is in several groups; name one of them: %s".formatted(name, String.join(", ", groups))
        : "there is no group or resource '%s': %s"
            .formatted(name, describeAlternatives(name, spec.groupAndResourceNames()));
  }

  /**
   * Returns the candidate with the smallest edit distance, if the distance is small for the word's
   * length. Otherwise returns the only candidate that contains the word as a hyphen-separated part,
   * or empty.
   */
  public static Optional<String> findNearest(String word, Collection<String> candidates) {
    if (word.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    String best = null;
    int fewestEdits = Integer.MAX_VALUE;
    for (String candidate : candidates) {
      if (candidate.length() <= MAX_LENGTH) {
        int edits = editDistance(normalizeSpelling(word), normalizeSpelling(candidate));
        if (edits < fewestEdits) {
          fewestEdits = edits;
          best = candidate;
        }
      }
    }
    int maxEdits = Math.max(1, Math.min(3, word.length() / 3));
    return fewestEdits <= maxEdits
        ? Optional.ofNullable(best)
        : findOnlyCandidateContaining(word, candidates);
  }

  /**
   * Returns the only candidate that contains the given hyphen-separated part, or empty if there are
   * none or several. For example, {@code stickiness} finds {@code resource-stickiness}.
   */
  private static Optional<String> findOnlyCandidateContaining(
      String part, Collection<String> candidates) {
    List<String> matches =
        candidates.stream().filter(c -> List.of(c.split("-", -1)).contains(part)).toList();
    return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
  }

  /**
   * Returns the word in lower case and without separators, so that {@code stopTimeout} and {@code
   * stop_timeout} both match {@code stop-timeout}.
   */
  private static String normalizeSpelling(String word) {
    return word.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
  }

  /**
   * Returns the optimal string alignment distance between two strings. Each insertion, deletion,
   * substitution or swap of adjacent characters costs 1, and no substring is edited twice.
   */
  static int editDistance(String a, String b) {
    int[][] d = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      d[i][0] = i;
    }
    for (int j = 0; j <= b.length(); j++) {
      d[0][j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      for (int j = 1; j <= b.length(); j++) {
        int substitution = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        d[i][j] = Math.min(Math.min(d[i - 1][j], d[i][j - 1]) + 1, d[i - 1][j - 1] + substitution);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          d[i][j] = Math.min(d[i][j], d[i - 2][j - 2] + 1);
        }
      }
    }
    return d[a.length()][b.length()];
  }
}
