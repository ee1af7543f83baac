package dev.handoff.controller.memory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Fleet;
import dev.handoff.controller.port.Fleet.Losses;
import dev.handoff.controller.port.FleetContract;
import org.junit.jupiter.api.Test;

class MemoryFleetTest extends FleetContract {

  @Override
  protected Fleet threeClusters() {
    return new MemoryFleet(() -> 3);
  }

  @Test
  void fewLossesDoNotTriggerSelfPreservation() {
    assertFalse(new Losses(3, 3).exceedSelfPreservation());
    assertFalse(new Losses(100, 300).exceedSelfPreservation());
  }

  @Test
  void lossesInOverAThirdOfAllClustersTriggerSelfPreservation() {
    assertTrue(new Losses(4, 11).exceedSelfPreservation());
    assertTrue(new Losses(101, 300).exceedSelfPreservation());
  }
}
