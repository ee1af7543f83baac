package dev.handoff.tools.chaos.switchover;

import dev.handoff.events.text.Kebab;
import dev.handoff.simulation.chaos.Played;
import dev.handoff.simulation.chaos.TableRow;
import dev.handoff.simulation.fault.Provider;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/**
 * A row of the table: the owner fails its outside check, and the paged operator moves the group.
 */
public record SickOwner(RecipeSpec spec, Trigger trigger, LatentFault fault, Firewall firewall)
    implements TableRow {

  /** Why the owner fails the check. */
  enum Firewall {
    /** It drops clients. Its own checks of the other nodes pass. */
    INBOUND,
    /** It drops clients, and no check between the nodes passes. */
    BOTH_WAYS,
    /** No check between the nodes passes, but the owner serves its clients. */
    BETWEEN_NODES
  }

  /** Returns all rows, in the same order each time. */
  public static List<SickOwner> all() {
    List<SickOwner> rows = new ArrayList<>();
    for (RecipeSpec spec : RecipeSpec.values()) {
      for (Trigger trigger : List.of(Trigger.MOVE, Trigger.MOVE_AWAY)) {
        for (LatentFault fault : EnumSet.complementOf(EnumSet.of(LatentFault.PORT_CLOSES))) {
          for (Firewall firewall : Firewall.values()) {
            rows.add(new SickOwner(spec, trigger, fault, firewall));
          }
        }
      }
    }
    return rows;
  }

  /** Returns its name, for example {@code switchover/sick-owner/nginx/move/none/both-ways}. */
  @Override
  public String name() {
    return String.join(
        "/", section(), Kebab.of(spec), Kebab.of(trigger), Kebab.of(fault), Kebab.of(firewall));
  }

  @Override
  public String section() {
    return "switchover/sick-owner";
  }

  @Override
  public Played play(Provider provider, boolean recording) {
    return new SickOwnerRun(this, provider, recording).play();
  }
}
