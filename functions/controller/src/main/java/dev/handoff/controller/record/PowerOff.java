package dev.handoff.controller.record;

import dev.handoff.events.ClusterEvent.NodePoweredOff;
import dev.handoff.events.json.OmittedIfFalse;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The controller's call to power a node off. It is kept so that retries add no entry to the
 * journal, and so that the status can say why the node is off. No decision reads it.
 *
 * @param event what the journal says, or will say, about the call
 * @param at when the controller decided on the call or, once it is journaled, stopped repeating it
 * @param boot the node's boot that the call is meant to end, or null if it is not known
 */
public record PowerOff(
    NodePoweredOff event, Instant at, @Nullable String boot, @OmittedIfFalse boolean journaled) {

  /** Returns whether the node has sent no heartbeat from a later boot. */
  public boolean isAboutLastBootOf(NodeRecord node) {
    LastBeat last = node.lastBeat();
    return last == null || last.isMalformed() || last.boot().equals(boot);
  }

  /** Returns whether the call has its entry, and the node has booted again since. */
  public boolean isDoneWith(NodeRecord node) {
    return journaled && !isAboutLastBootOf(node);
  }

  public PowerOff withConfirmation() {
    var confirmed =
        new NodePoweredOff(
            event.node(),
            event.instance(),
            event.group(),
            event.reason(),
            event.terminated(),
            false);
    return new PowerOff(confirmed, at, boot, journaled);
  }

  /**
   * Returns the call as journaled. An unconfirmed call may yet end the boot that the node is in
   * now, for example if the node was rebooting when it seemed unreachable.
   */
  public PowerOff withEntry(NodeRecord node, Instant now) {
    LastBeat last = node.lastBeat();
    return new PowerOff(event, now, event.unconfirmed() && last != null ? last.boot() : boot, true);
  }
}
