package dev.handoff.oci.network;

import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.RouteRule.DestinationType;
import com.oracle.bmc.core.model.RouteRule.RouteType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Edits one rule of a route table and preserves the others. OCI only replaces the whole list.
 * Source: RouteRule and UpdateRouteTable,
 * docs.oracle.com/en-us/iaas/api/#/en/iaas/20160918/RouteTable/UpdateRouteTable.
 */
final class RouteRules {

  private RouteRules() {}

  /** Returns the rule for exactly this destination. Ignores rules added by OCI. */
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

  /** Returns the rules without the one for this destination. */
  static List<RouteRule> withoutDestination(List<RouteRule> rules, String destination) {
    return rules.stream()
        .filter(rule -> !matchesDestination(rule, destination))
        .map(RouteRules::withoutDeprecatedCidrBlock)
        .toList();
  }

  /**
   * Prepares a rule for an update. OCI returns both the deprecated and the new destination field,
   * but accepts only one.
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

  /** Finds a rule of an unknown type, which this version could not write back. */
  static Optional<RouteRule> findRuleOfUnknownType(List<RouteRule> rules) {
    return rules.stream()
        .filter(rule ->
            rule.getDestinationType() == DestinationType.UnknownEnumValue
                || rule.getRouteType() == RouteType.UnknownEnumValue)
        .findFirst();
  }
}
