package dev.handoff.ui.status;

import dev.handoff.events.rule.RuleText;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;

/** Describes parts of a spec in a few words. */
final class SpecSummary {
  private SpecSummary() {}

  static String kind(Service service) {
    return switch (service.kind()) {
      case Kind.Supervised supervised -> "process " + supervised.command().getFirst();
      case Kind.Systemd systemd -> "systemd " + systemd.unit();
      case Kind.Ocf ocf -> "ocf " + ocf.agent();
      case Kind.Command _ -> "command";
      case Kind.InterfaceAddress on -> "interface " + on.address() + "/" + on.prefix();
      case Kind.External _ -> "external";
    };
  }

  /** Describes a constraint. */
  static String describe(Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode c -> c.group() + " on " + c.node() + signed(c.score());
      case Constraint.ByRule c ->
          c.group() + " where " + RuleText.write(c.rule()) + signed(c.score());
      case Constraint.Colocation c -> c.group() + " with " + c.with() + signed(c.score());
      case Constraint.Order c ->
          c.first() + " before " + c.then() + (c.mandatory() ? "" : " (optional)");
    };
  }

  private static String signed(Score score) {
    return (score.isInfinity() || score.isMinusInfinity() ? " " : ": ") + score.describe();
  }
}
