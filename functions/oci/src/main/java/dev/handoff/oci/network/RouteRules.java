package dev.handoff.oci.network;

import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.RouteRule.DestinationType;
import com.oracle.bmc.core.model.RouteRule.RouteType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Edits one rule of a route table and preserves the other rules, because OCI can only replace a
 * table's whole list of rules. Source: RouteRule and UpdateRouteTable,
 * docs.oracle.com/en-us/iaas/api/#/en/iaas/20160918/RouteTable/UpdateRouteTable.
 */
final class RouteRules {

  private RouteRules() {}

  /**
   * Returns the rule for exactly this destination, or empty if there is none. Ignores the local
   * rules that OCI adds, and rules for Oracle services.
   */
  static Optional<RouteRule> findRule(List<RouteRule> rules, String destination) {
    return rules.stream().filter(rule -> matchesDestination(rule, destination)).findFirst();
  }

  private static boolean matchesDestination(RouteRule rule, String destination) {
    String ruleDestination =
        rule.getDestination() == null ? rule.getCidrBlock() : rule.getDestination();
    return destination.equalsIgnoreCase(ruleDestination)
        && rule.getDestinationType() != DestinationType.ServiceCidrBlock
        && rule.getRouteType() != RouteType.Local;
  }

  /** Returns the rules with the destination pointing to the target. Adds a rule if needed. */
  static List<RouteRule> withTarget(List<RouteRule> rules, String destination, String target) {
    List<RouteRule> edited = new ArrayList<>();
    boolean found = false;
    for (RouteRule rule : rules) {
      boolean matches = !found && matchesDestination(rule, destination);
      found |= matches;
      RouteRule kept = withoutDeprecatedCidrBlock(rule);
      edited.add(matches ? kept.toBuilder().networkEntityId(target).build() : kept);
    }
    if (!found) {
      edited.add(
          RouteRule.builder()
              .destination(destination)
              .destinationType(DestinationType.CidrBlock)
              .networkEntityId(target)
              .build());
    }
    return edited;
  }

  /** Returns a copy of the rules that omits the rule for this destination. */
  static List<RouteRule> withoutDestination(List<RouteRule> rules, String destination) {
    return rules.stream()
        .filter(rule -> !matchesDestination(rule, destination))
        .map(RouteRules::withoutDeprecatedCidrBlock)
        .toList();
  }

  /**
   * Returns the rule without its deprecated {@code cidrBlock} field if it also has a {@code
   * destination}. OCI returns both fields, but accepts only one of them in an update.
   */
  private static RouteRule withoutDeprecatedCidrBlock(RouteRule rule) {
    if (rule.getCidrBlock() == null || rule.getDestination() == null) {
      return rule;
    }
    RouteRule.Builder kept = RouteRule.builder().destination(rule.getDestination());
    if (rule.getDestinationType() != null) {
      kept.destinationType(rule.getDestinationType());
    }
    if (rule.getDescription() != null) {
      kept.description(rule.getDescription());
    }
    if (rule.getRouteType() != null) {
      kept.routeType(rule.getRouteType());
    }
    return kept.networkEntityId(rule.getNetworkEntityId()).build();
  }

  /**
   * Returns the first rule whose type this SDK version does not know, if any. Such a rule could not
   * be written back unchanged.
   */
  static Optional<RouteRule> findRuleOfUnknownType(List<RouteRule> rules) {
    return rules.stream()
        .filter(rule ->
            rule.getDestinationType() == DestinationType.UnknownEnumValue
                || rule.getRouteType() == RouteType.UnknownEnumValue)
        .findFirst();
  }
}
