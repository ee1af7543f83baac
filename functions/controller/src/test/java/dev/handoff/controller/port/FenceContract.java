package dev.handoff.controller.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.events.spec.NodeSpec;
import org.junit.jupiter.api.Test;

/** What every fence must do. */
public abstract class FenceContract {

  /** More calls than any implementation under test needs to power a machine off. */
  private static final int ENOUGH = 20;

  /** The fence under test. */
  protected abstract Fence fence();

  /** A machine that runs. */
  protected abstract NodeSpec running();

  /** A machine that the cloud does not know. */
  protected abstract NodeSpec unknown();

  /** Whether the cloud says that the machine runs. */
  protected abstract boolean runs(NodeSpec node);

  @Test
  void repeatedCallsPowerTheMachineOff() {
    NodeSpec node = running();
    assertTrue(runs(node));

    assertEquals(new Fenced.Off(), untilDecided(node));
    assertFalse(runs(node));
  }

  @Test
  void aMachineThatIsOffStaysOff() {
    NodeSpec node = running();
    untilDecided(node);

    assertEquals(new Fenced.Off(), fence().powerOff(node, () -> true));
    assertFalse(runs(node));
  }

  @Test
  void unknownMachineIsRefused() {
    assertInstanceOf(Fenced.Refused.class, fence().powerOff(unknown(), () -> true));
  }

  private Fenced untilDecided(NodeSpec node) {
    Fenced last = fence().powerOff(node, () -> true);
    for (int i = 0; i < ENOUGH && last instanceof Fenced.NotYet; i++) {
      last = fence().powerOff(node, () -> true);
    }
    return last;
  }

  @Test
  void aCallThatIsNoLongerWantedLeavesTheMachineOn() {
    NodeSpec node = running();

    assertInstanceOf(Fenced.NotYet.class, fence().powerOff(node, () -> false));
    assertTrue(runs(node));
  }
}
