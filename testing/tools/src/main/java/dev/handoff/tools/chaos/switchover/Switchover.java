package dev.handoff.tools.chaos.switchover;

import dev.handoff.events.text.Kebab;
import dev.handoff.simulation.chaos.Played;
import dev.handoff.simulation.chaos.TableRow;
import dev.handoff.simulation.fault.Provider;
import java.util.ArrayList;
import java.util.List;

/** A row of the table: a healthy node is to give its group to a node with a latent fault. */
public record Switchover(RecipeSpec spec, Trigger trigger, LatentFault fault, Past past)
    implements TableRow {

  /** The node that serves before the switchover. */
  static final String FORMER = "node-a";

  /** The node with the fault. */
  static final String TARGET = "node-b";

  /** What the target was before it got its fault. */
  enum Past {
    /** It was the first owner if the group returns to it. Otherwise it has always had the fault. */
    NEVER_BACKUP,
    /** It was a healthy backup. */
    WAS_BACKUP
  }

  /** Returns the rows that can happen on a cloud, in the same order each time. */
  public static List<Switchover> all(Provider provider) {
    List<Switchover> rows = new ArrayList<>();
    for (RecipeSpec spec : RecipeSpec.values()) {
      for (Trigger trigger : Trigger.values()) {
        for (LatentFault fault : LatentFault.values()) {
          for (Past past : Past.values()) {
            rows.add(new Switchover(spec, trigger, fault, past));
          }
        }
      }
    }
    return rows.stream()
        .filter(row -> provider == Provider.AWS || !row.trigger.isDrain())
        .filter(Switchover::differsFromOthers)
        .toList();
  }

  /**
   * When a port closes matters only if backups are checked. A target whose fault waits for the
   * switchover is a healthy backup until then, whatever its past.
   */
  private boolean differsFromOthers() {
    return (fault != LatentFault.PORT_CLOSES || spec.checksBackups())
        && (past == Past.WAS_BACKUP || trigger.isReturn() || !fault.waitsForTheSwitchover());
  }

  /** Returns whether a healthy node may have the group if the target fails. */
  boolean leavesAHealthyNode() {
    return trigger.allowsTheFormerOwner()
        || spec == RecipeSpec.THREE_NODES
        || fault == LatentFault.NONE;
  }

  /** Returns its name, for example {@code switchover/nginx/move/closed-port/was-backup}. */
  @Override
  public String name() {
    return String.join("/", section(), Kebab.of(trigger), Kebab.of(fault), Kebab.of(past));
  }

  @Override
  public String section() {
    return "switchover/" + Kebab.of(spec);
  }

  @Override
  public Played play(Provider provider, boolean recording) {
    return new SwitchoverRun(this, provider, recording).play();
  }
}
