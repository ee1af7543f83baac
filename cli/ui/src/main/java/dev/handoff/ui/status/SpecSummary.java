package dev.handoff.ui.status;

import dev.handoff.events.rule.RuleText;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;

/** Describes parts of a spec in a few words. */
final class SpecSummary {
  private SpecSummary() {}

  static String describeServiceType(Service service) {
    return switch (service.kind()) {
      case ServiceType.Supervised supervised ->
          "process " + Secrets.mask(supervised.command().getFirst());
      case ServiceType.Systemd systemd -> "systemd " + systemd.unit();
      case ServiceType.Ocf ocf -> "ocf " + ocf.agent();
      case ServiceType.Command _ -> "command";
      case ServiceType.InterfaceAddress on -> "interface " + on.address() + "/" + on.prefix();
      case ServiceType.External _ -> "external";
    };
  }

  /** Returns a one-line description of a constraint, such as {@code front on srv-lb01: +50}. */
  static String describe(Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode c -> c.group() + " on " + c.node() + formatScoreSuffix(c.score());
      case Constraint.ByRule c ->
          c.group() + " where " + RuleText.write(c.rule()) + formatScoreSuffix(c.score());
      case Constraint.Colocation c ->
          c.group() + " with " + c.with() + formatScoreSuffix(c.score());
      case Constraint.Order c ->
          c.first() + " before " + c.then() + (c.mandatory() ? "" : " (optional)");
    };
  }

  private static String formatScoreSuffix(Score score) {
    return (score.isInfinity() || score.isMinusInfinity() ? " " : ": ") + score.describe();
  }
}
