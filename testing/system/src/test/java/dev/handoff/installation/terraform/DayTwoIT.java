package dev.handoff.installation.terraform;

import dev.handoff.testing.OnDemand;

/** Also enrolls by Systems Manager, and types the guides that add an address and replace a node. */
@OnDemand
class DayTwoIT extends FirstUseIT {

  @Override
  void beforeTheRemoval() throws Exception {
    enrollAgain();
    addAnAddress();
    replaceANode();
  }
}
