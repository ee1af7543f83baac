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
  private static final Pattern FROM_ONE_ADDRESS =
      Pattern.compile("(\\d+):\\s+from ([\\p{XDigit}.:]+) (.+?)(?: proto (\\S+))?\\s*");

  private ReturnRules() {}

  private record Rule(String priority, String from, String rest, boolean isOurs) {
    boolean isFrom(InetAddress address) {
      return Nic.is(from, address);
    }

    String words() {
      return "priority %s from %s %s protocol %s"
          .formatted(priority, from, rest, AddressRouting.PROTOCOL);
    }
  }

  /**
   * Returns the arguments of {@code ip} that put the rules right, one line for each call.
   *
   * @param listing the output of {@code ip rule show} for one family
   * @param owns the own addresses of its interface, by floating address
   * @param isLocal whether this machine has an address; rules for others are left over
   */
  static List<String> changes(
      String listing, Map<InetAddress, List<InetAddress>> owns, Predicate<InetAddress> isLocal) {
    List<Rule> present =
        listing
            .lines()
            .map(FROM_ONE_ADDRESS::matcher)
            .filter(Matcher::matches)
            .map(ReturnRules::rule)
            .toList();
    List<Rule> foreign = present.stream().filter(rule -> !rule.isOurs()).toList();
    List<String> changes = new ArrayList<>();
    List<Rule> obsolete = new ArrayList<>(present.stream().filter(Rule::isOurs).toList());
    owns.forEach((floating, own) -> {
      List<String> done = new ArrayList<>();
      foreign.stream().filter(rule -> rule.isFrom(floating)).map(Rule::rest).forEach(done::add);
      for (Rule model : foreign) {
        if (own.stream().anyMatch(model::isFrom) && !done.contains(model.rest())) {
          done.add(model.rest());
          if (!obsolete.removeIf(
              rule -> rule.isFrom(floating) && rule.rest().equals(model.rest()))) {
            changes.add(
                "rule add "
                    + new Rule(model.priority(), floating.getHostAddress(), model.rest(), true)
                        .words());
          }
        }
      }
    });
    for (Rule rule : obsolete) {
      InetAddress from = InetAddress.ofLiteral(rule.from());
      // Any other rule with our mark belongs to the beacon of a second cluster.
      if (owns.containsKey(from) || !isLocal.test(from)) {
        changes.add("rule del " + rule.words());
      }
    }
    return changes;
  }

  private static Rule rule(Matcher line) {
    return new Rule(
        line.group(1),
        line.group(2),
        line.group(3).replace(" [detached]", ""),
        Integer.toString(AddressRouting.PROTOCOL).equals(line.group(4)));
  }
}
