package dev.handoff.controller.port;

import dev.handoff.events.spec.NodeSpec;
import java.util.function.BooleanSupplier;

/** Powers machines off. */
public interface Fence {

  /**
   * Asks the cloud to power a node off at once, without a clean shutdown. Idempotent.
   *
   * @param isStillNeeded asked just before each call that would do so, retries included: false
   *     means that the reason may be gone, and the result is {@link Fenced.NotYet}
   */
  Fenced powerOff(NodeSpec node, BooleanSupplier isStillNeeded);

  /** The result of a power-off call. */
  sealed interface Fenced {

    /** The cloud says that the machine is off. */
    record Off() implements Fenced {}

    /** The cloud accepted the call, or did not answer. The caller must ask again. */
    record NotYet(String detail) implements Fenced {}

    /** The cloud refused permanently. */
    record Refused(String detail) implements Fenced {}
  }
}
