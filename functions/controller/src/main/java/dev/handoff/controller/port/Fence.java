package dev.handoff.controller.port;

import dev.handoff.events.spec.NodeSpec;
import java.util.function.BooleanSupplier;

/** Powers machines off. */
public interface Fence {

  /**
   * Asks the cloud to power a node off at once, without a clean shutdown. Idempotent.
   *
   * @param isStillNeeded checked just before each power-off call, including retries. If it returns
   *     false, the power-off may no longer be needed, so no call is made and the result is {@link
   *     Fenced.NotYet}
   */
  Fenced powerOff(NodeSpec node, BooleanSupplier isStillNeeded);

  /** The result of a power-off call. */
  sealed interface Fenced {

    /** The cloud reports that the machine is off. */
    record Off() implements Fenced {}

    /**
     * The power-off is not confirmed yet, for example because it is in progress or the cloud did
     * not answer. The caller must try again.
     */
    record NotYet(String detail) implements Fenced {}

    /** The cloud refused permanently. */
    record Refused(String detail) implements Fenced {}
  }
}
