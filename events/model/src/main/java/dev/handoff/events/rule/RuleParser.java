package dev.handoff.events.rule;

import dev.handoff.events.rule.RuleLexer.Kind;
import dev.handoff.events.rule.RuleLexer.Token;
import dev.handoff.events.spec.Rule;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** A recursive-descent parser for the grammar in {@link RuleText}. */
final class RuleParser {

  static final Pattern ATTRIBUTE = Pattern.compile("[A-Za-z_#][A-Za-z0-9_.#-]*");
  static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]+(\\.[0-9]+)?");
  static final Pattern VERSION = Pattern.compile("[0-9]+(\\.[0-9]+)*");

  /** Matches a version with at least two dots, which cannot be mistaken for a number. */
  static final Pattern UNAMBIGUOUS_VERSION = Pattern.compile("[0-9]+(\\.[0-9]+){2,}");

  private static final int MAX_DEPTH = 16;
  private static final Map<String, Rule.Operator> OPERATORS =
      Map.ofEntries(
          Map.entry("<", Rule.Operator.LT),
          Map.entry("lt", Rule.Operator.LT),
          Map.entry("<=", Rule.Operator.LTE),
          Map.entry("lte", Rule.Operator.LTE),
          Map.entry("=", Rule.Operator.EQ),
          Map.entry("==", Rule.Operator.EQ),
          Map.entry("eq", Rule.Operator.EQ),
          Map.entry("!=", Rule.Operator.NE),
          Map.entry("ne", Rule.Operator.NE),
          Map.entry(">=", Rule.Operator.GTE),
          Map.entry("gte", Rule.Operator.GTE),
          Map.entry(">", Rule.Operator.GT),
          Map.entry("gt", Rule.Operator.GT));
  private static final Map<String, Rule.Type> TYPES =
      Map.of(
          "number", Rule.Type.NUMBER,
          "integer", Rule.Type.NUMBER,
          "version", Rule.Type.VERSION,
          "string", Rule.Type.STRING);

  private static final Set<String> RESERVED =
      Set.of("and", "or", "not", "defined", "not_defined", "date", "in_range", "to");

  private final List<Token> tokens;
  private int nextIndex;
  private int depth;

  RuleParser(List<Token> tokens) {
    this.tokens = tokens;
  }

  Rule parseRule() throws RuleSyntaxException {
    Rule rule = parseOrExpression();
    Token rest = peekToken();
    if (rest.kind() == Kind.CLOSE) {
      throw new RuleSyntaxException(
          rest.index(), "a ')' without its '('", "balance the parentheses");
    }
    if (rest.kind() != Kind.END) {
      throw unexpectedTokenError("'and', 'or' or the end of the rule", rest);
    }
    return rule;
  }

  private Rule parseOrExpression() throws RuleSyntaxException {
    List<Rule> rules = new ArrayList<>(List.of(parseAndExpression()));
    while (peekToken().isWord("or")) {
      nextIndex++;
      rules.add(parseAndExpression());
    }
    return rules.size() == 1 ? rules.getFirst() : new Rule.Any(rules);
  }

  private Rule parseAndExpression() throws RuleSyntaxException {
    List<Rule> rules = new ArrayList<>(List.of(parseCondition()));
    while (peekToken().isWord("and")) {
      nextIndex++;
      rules.add(parseCondition());
    }
    return rules.size() == 1 ? rules.getFirst() : new Rule.All(rules);
  }

  private Rule parseCondition() throws RuleSyntaxException {
    Token token = tokens.get(nextIndex++);
    if (token.kind() == Kind.OPEN) {
      return parseParenthesized(token);
    }
    if (token.isWord("defined")) {
      return new Rule.Defined(parseAttributeName(tokens.get(nextIndex++)));
    }
    if (token.isWord("not_defined")) {
      return new Rule.NotDefined(parseAttributeName(tokens.get(nextIndex++)));
    }
    if (token.isWord("not")) {
      Token defined = tokens.get(nextIndex++);
      if (!defined.isWord("defined")) {
        throw unexpectedTokenError("'defined' after 'not'", defined);
      }
      return new Rule.NotDefined(parseAttributeName(tokens.get(nextIndex++)));
    }
    return token.isWord("date") ? parseDateCondition() : parseComparison(parseAttributeName(token));
  }

  private Rule parseParenthesized(Token openParenthesis) throws RuleSyntaxException {
    if (++depth > MAX_DEPTH) {
      throw new RuleSyntaxException(
          openParenthesis.index(), "parentheses too deep", "at most " + MAX_DEPTH);
    }
    Rule rule = parseOrExpression();
    Token close = tokens.get(nextIndex++);
    if (close.kind() != Kind.CLOSE) {
      throw unexpectedTokenError("'and', 'or' or ')'", close);
    }
    depth--;
    return rule;
  }

  private Rule parseComparison(String attribute) throws RuleSyntaxException {
    Rule.Operator operator = parseOperator();
    Token token = tokens.get(nextIndex++);
    Rule.Type type = token.kind() == Kind.WORD ? TYPES.get(token.text()) : null;
    if (type == null || !isValueToken(peekToken())) {
      String value = parseValue(token);
      return new Rule.Compare(attribute, operator, value, inferValueType(token));
    }
    Token typed = tokens.get(nextIndex++);
    String value = parseValue(typed);
    boolean matchesType =
        switch (type) {
          case STRING -> true;
          case NUMBER -> NUMBER.matcher(value).matches();
          case VERSION -> VERSION.matcher(value).matches();
        };
    if (!matchesType) {
      throw unexpectedTokenError(
          type == Rule.Type.NUMBER ? "a number" : "a version such as 10.2", typed);
    }
    return new Rule.Compare(attribute, operator, value, type);
  }

  private static Rule.Type inferValueType(Token value) {
    if (value.kind() == Kind.WORD && NUMBER.matcher(value.text()).matches()) {
      return Rule.Type.NUMBER;
    }
    boolean version =
        value.kind() == Kind.WORD && UNAMBIGUOUS_VERSION.matcher(value.text()).matches();
    return version ? Rule.Type.VERSION : Rule.Type.STRING;
  }

  private Rule.Operator parseOperator() throws RuleSyntaxException {
    Token token = tokens.get(nextIndex++);
    boolean bare = token.kind() == Kind.OPERATOR || token.kind() == Kind.WORD;
    Rule.Operator operator = bare ? OPERATORS.get(token.text()) : null;
    if (operator == null) {
      throw unexpectedTokenError("an operator: < <= = != >= > (or lt lte eq ne gte gt)", token);
    }
    return operator;
  }

  private Rule parseDateCondition() throws RuleSyntaxException {
    if (peekToken().isWord("in_range")) {
      nextIndex++;
      Token begin = tokens.get(nextIndex++);
      Instant from = parseInstant(begin);
      if (!tokens.get(nextIndex++).isWord("to")) {
        throw unexpectedTokenError("'to' between two instants", tokens.get(nextIndex - 1));
      }
      Instant to = parseInstant(tokens.get(nextIndex++));
      if (!from.isBefore(to)) {
        throw new RuleSyntaxException(
            begin.index(), "a range that is empty", "the earlier instant first");
      }
      return new Rule.Between(from, to);
    }
    Token token = peekToken();
    return switch (parseOperator()) {
      case LT -> new Rule.Between(Instant.MIN, parseInstant(tokens.get(nextIndex++)));
      case LTE -> new Rule.Between(Instant.MIN, parseInstantPlusOneNano(tokens.get(nextIndex++)));
      case GTE -> new Rule.Between(parseInstant(tokens.get(nextIndex++)), Instant.MAX);
      case GT -> new Rule.Between(parseInstantPlusOneNano(tokens.get(nextIndex++)), Instant.MAX);
      case EQ, NE -> throw unexpectedTokenError("< <= > >= or in_range, as for any date", token);
    };
  }

  /**
   * Returns the instant one nanosecond after the token's timestamp, capped at {@link Instant#MAX}.
   */
  private static Instant parseInstantPlusOneNano(Token token) throws RuleSyntaxException {
    Instant instant = parseInstant(token);
    return instant.equals(Instant.MAX) ? instant : instant.plusNanos(1);
  }

  private static Instant parseInstant(Token token) throws RuleSyntaxException {
    try {
      return Instant.parse(token.text());
    } catch (DateTimeParseException e) {
      throw unexpectedTokenError(
          "a date with time and zone, for example 2026-12-01T00:00:00Z", token);
    }
  }

  private static String parseAttributeName(Token token) throws RuleSyntaxException {
    boolean bare = token.kind() == Kind.WORD && !isKeyword(token.text());
    boolean quoted = token.kind() == Kind.QUOTED;
    if (!(bare || quoted) || !ATTRIBUTE.matcher(token.text()).matches()) {
      throw unexpectedTokenError("a node attribute", token);
    }
    return token.text();
  }

  private static String parseValue(Token token) throws RuleSyntaxException {
    if (!isValueToken(token)) {
      throw unexpectedTokenError("a value", token);
    }
    return token.text();
  }

  private static boolean isValueToken(Token token) {
    return token.kind() == Kind.QUOTED
        || (token.kind() == Kind.WORD && !token.isWord("and") && !token.isWord("or"));
  }

  /**
   * Returns whether the word is a keyword, which needs quotes to be used as an attribute name or a
   * string.
   */
  static boolean isKeyword(String word) {
    return RESERVED.contains(word) || OPERATORS.containsKey(word) || TYPES.containsKey(word);
  }

  private Token peekToken() {
    return tokens.get(nextIndex);
  }

  private static RuleSyntaxException unexpectedTokenError(String expected, Token found) {
    return new RuleSyntaxException(
        found.index(), found.describeUnexpected(), "expected " + expected);
  }
}
