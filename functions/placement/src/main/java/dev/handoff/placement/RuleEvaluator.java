package dev.handoff.placement;

import dev.handoff.events.spec.Rule;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates a location rule for one node, as Pacemaker's rule engine does. */
final class RuleEvaluator {

  private static final Pattern NUMBER =
      Pattern.compile("\\s*([+-]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d+)?).*", Pattern.DOTALL);
  private static final Pattern DOT = Pattern.compile("\\.");

  private RuleEvaluator() {}

  static boolean matches(Rule rule, Candidate node, Instant now) {
    return switch (rule) {
      case Rule.Defined r -> attributeValue(node, r.attribute()) != null;
      case Rule.NotDefined r -> attributeValue(node, r.attribute()) == null;
      case Rule.Compare r -> matchesComparison(r, attributeValue(node, r.attribute()));
      case Rule.Between r -> !now.isBefore(r.from()) && now.isBefore(r.to());
      case Rule.All r -> {
        boolean all = true;
        for (Rule part : r.rules()) {
          all = all && matches(part, node, now);
        }
        yield all;
      }
      case Rule.Any r -> {
        boolean any = false;
        for (Rule part : r.rules()) {
          any = any || matches(part, node, now);
        }
        yield any;
      }
    };
  }

  static @Nullable String attributeValue(Candidate node, String attribute) {
    return attribute.equals("#uname") ? node.name() : node.attributes().get(attribute);
  }

  private static boolean matchesComparison(Rule.Compare rule, @Nullable String value) {
    if (value == null) {
      // Only "not equal" matches an undefined attribute, because the attribute differs from every
      // value but is neither less nor greater.
      return rule.operator() == Rule.Operator.NE;
    }
    int order =
        switch (rule.valueType()) {
          case STRING -> value.compareToIgnoreCase(rule.value());
          case NUMBER -> compareNumbers(value, rule.value());
          case VERSION -> compareVersions(value, rule.value());
        };
    return switch (rule.operator()) {
      case LT -> order < 0;
      case LTE -> order <= 0;
      case EQ -> order == 0;
      case NE -> order != 0;
      case GTE -> order >= 0;
      case GT -> order > 0;
    };
  }

  private static int compareNumbers(String a, String b) {
    if (isShortDigitString(a) && isShortDigitString(b)) {
      return Long.compare(Long.parseLong(a), Long.parseLong(b));
    }
    Matcher first = NUMBER.matcher(a);
    Matcher second = NUMBER.matcher(b);
    return first.matches() && second.matches()
        ? Double.compare(Double.parseDouble(first.group(1)), Double.parseDouble(second.group(1)))
        : a.compareToIgnoreCase(b);
  }

  /**
   * Returns whether the text is a short string of digits, which needs no regular expression to
   * parse.
   */
  private static boolean isShortDigitString(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return !text.isEmpty() && text.length() <= 18;
  }

  /** Compares two dotted version numbers part by part. A missing part counts as 0. */
  private static int compareVersions(String a, String b) {
    String[] first = DOT.split(a, -1);
    String[] second = DOT.split(b, -1);
    for (int i = 0; i < Math.max(first.length, second.length); i++) {
      int order = Long.compare(parseVersionPart(first, i), parseVersionPart(second, i));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private static long parseVersionPart(String[] parts, int index) {
    if (index >= parts.length) {
      return 0;
    }
    Matcher number = NUMBER.matcher(parts[index]);
    return number.matches() ? (long) Double.parseDouble(number.group(1)) : 0;
  }
}
