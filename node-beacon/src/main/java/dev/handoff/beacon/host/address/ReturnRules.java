package dev.handoff.beacon.host.address;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Works out the routing rules of floating addresses: <em>each is routed like the own address of its
 * interface</em>. A second interface has a rule such as {@code from OWN lookup 101}. Without the
 * same rule, replies from the floating address leave by the first interface, and the cloud drops
 * them.
 */
final class ReturnRules {
  private static final Pattern SINGLE_SOURCE_RULE =
      Pattern.compile("(\\d+):\\s+from ([\\p{XDigit}.:]+) (.+?)(?: proto (\\S+))?\\s*");

  private ReturnRules() {}

  private record Rule(String priority, String from, String rest, boolean isOurs) {
    boolean isFrom(InetAddress address) {
      return Nic.isSameAddress(from, address);
    }

    String toIpArguments() {
      return "priority %s from %s %s protocol %s"
          .formatted(priority, from, rest, AddressRouting.PROTOCOL);
    }
  }

  /**
   * Returns the arguments of {@code ip} that put the rules right, one line for each call.
   *
   * @param listing the output of {@code ip rule show} for one family
   * @param ownAddressesByFloatingIp the own addresses of its interface, by floating address
   * @param isLocal whether this machine has an address; rules for others are left over
   */
  static List<String> computeRuleChanges(
      String listing,
      Map<InetAddress, List<InetAddress>> ownAddressesByFloatingIp,
      Predicate<InetAddress> isLocal) {
    List<Rule> present =
        listing
            .lines()
            .map(SINGLE_SOURCE_RULE::matcher)
            .filter(Matcher::matches)
            .map(ReturnRules::parseRule)
            .toList();
    List<Rule> foreign = present.stream().filter(rule -> !rule.isOurs()).toList();
    List<String> changes = new ArrayList<>();
    List<Rule> obsolete = new ArrayList<>(present.stream().filter(Rule::isOurs).toList());
    ownAddressesByFloatingIp.forEach((floating, own) -> {
      List<String> coveredRules = new ArrayList<>();
      foreign.stream()
          .filter(rule -> rule.isFrom(floating))
          .map(Rule::rest)
          .forEach(coveredRules::add);
      for (Rule template : foreign) {
        if (own.stream().anyMatch(template::isFrom) && !coveredRules.contains(template.rest())) {
          coveredRules.add(template.rest());
          if (!obsolete.removeIf(
              rule -> rule.isFrom(floating) && rule.rest().equals(template.rest()))) {
            changes.add(
                "rule add "
                    + new Rule(
                            template.priority(), floating.getHostAddress(), template.rest(), true)
                        .toIpArguments());
          }
        }
      }
    });
    for (Rule rule : obsolete) {
      InetAddress from = InetAddress.ofLiteral(rule.from());
      // Any other rule with our mark belongs to the beacon of a second cluster.
      if (ownAddressesByFloatingIp.containsKey(from) || !isLocal.test(from)) {
        changes.add("rule del " + rule.toIpArguments());
      }
    }
    return changes;
  }

  private static Rule parseRule(Matcher line) {
    return new Rule(
        line.group(1),
        line.group(2),
        line.group(3).replace(" [detached]", ""),
        Integer.toString(AddressRouting.PROTOCOL).equals(line.group(4)));
  }
}
