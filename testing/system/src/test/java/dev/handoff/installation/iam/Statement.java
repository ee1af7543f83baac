package dev.handoff.installation.iam;

import static java.util.regex.Matcher.quoteReplacement;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A statement of a policy.
 *
 * @param conditions by operator, then by key
 * @see <a
 *     href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements.html">the
 *     elements of policies</a>
 */
public record Statement(
    String sid,
    boolean allows,
    List<String> actions,
    List<String> resources,
    Map<String, Map<String, List<String>>> conditions) {

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]+)}");

  /** Returns a copy without one action or resource. */
  public Statement without(String part) {
    return new Statement(
        sid,
        allows,
        actions.stream().filter(action -> !action.equals(part)).toList(),
        resources.stream().filter(resource -> !resource.equals(part)).toList(),
        conditions);
  }

  /** Whether the statement applies to this request. */
  boolean matches(String action, String arn, Map<String, List<String>> context) {
    return actions.stream().anyMatch(pattern -> like(pattern, action, true))
        && resources.stream().anyMatch(pattern -> like(pattern, arn, false))
        && conditions.entrySet().stream()
            .allMatch(operator ->
                operator.getValue().entrySet().stream()
                    .allMatch(
                        key -> holds(operator.getKey(), key.getKey(), key.getValue(), context)));
  }

  /** The keys of a condition must all hold, and one of the values is enough. */
  private static boolean holds(
      String operator, String key, List<String> wanted, Map<String, List<String>> context) {
    List<String> found = context.getOrDefault(key, List.of());
    return switch (operator) {
      case "StringEquals" -> found.stream().anyMatch(value -> isOneOf(wanted, value, context));
      case "StringEqualsIfExists" ->
          found.isEmpty() || found.stream().anyMatch(value -> isOneOf(wanted, value, context));
      case "ForAllValues:StringEquals" ->
          found.stream().allMatch(value -> isOneOf(wanted, value, context));
      case "ForAllValues:StringLike" ->
          found.stream().allMatch(value -> isLikeOneOf(wanted, value, context));
      case "Null" -> wanted.equals(List.of(String.valueOf(found.isEmpty())));
      case "Bool" -> found.equals(wanted);
      case "ArnLike" ->
          found.stream().anyMatch(value -> wanted.stream().anyMatch(w -> like(w, value, false)));
      case "ArnNotEquals" ->
          found.stream().noneMatch(value -> wanted.stream().anyMatch(w -> like(w, value, false)));
      default -> throw new IllegalArgumentException("the evaluator does not know " + operator);
    };
  }

  /** A value with an unset variable matches nothing. */
  private static boolean isOneOf(
      List<String> wanted, String value, Map<String, List<String>> context) {
    return known(wanted, context)
        .map(each -> VARIABLE.matcher(each).replaceAll(v -> quoteReplacement(value(v, context))))
        .anyMatch(value::equals);
  }

  /** A wildcard in a variable's value is literal. */
  private static boolean isLikeOneOf(
      List<String> wanted, String value, Map<String, List<String>> context) {
    return known(wanted, context)
        .anyMatch(each -> {
          StringBuilder regex = new StringBuilder();
          int end = 0;
          for (MatchResult variable : VARIABLE.matcher(each).results().toList()) {
            regex.append(regex(each.substring(end, variable.start())));
            regex.append(Pattern.quote(value(variable, context)));
            end = variable.end();
          }
          return value.matches(regex + regex(each.substring(end)));
        });
  }

  /** Returns the values whose variables are all set. */
  private static Stream<String> known(List<String> wanted, Map<String, List<String>> context) {
    return wanted.stream()
        .filter(each ->
            VARIABLE.matcher(each).results().allMatch(v -> context.containsKey(v.group(1))));
  }

  private static String value(MatchResult variable, Map<String, List<String>> context) {
    return context.getOrDefault(variable.group(1), List.of("")).getFirst();
  }

  private static boolean like(String pattern, String text, boolean anyCase) {
    return Pattern.compile(regex(pattern), anyCase ? Pattern.CASE_INSENSITIVE : 0)
        .matcher(text)
        .matches();
  }

  private static String regex(String pattern) {
    return pattern
        .chars()
        .mapToObj(c ->
            switch (c) {
              case '*' -> ".*";
              case '?' -> ".";
              default -> Pattern.quote(Character.toString(c));
            })
        .collect(Collectors.joining());
  }
}
