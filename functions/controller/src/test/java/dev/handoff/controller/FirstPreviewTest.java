package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstPreviewTest {

  @Test
  void saysThatTheServingNodeIsAdoptedUntouched() {
    var located = List.of(new Located(Specs.EIP, new Place.AtNode("node-b"), "203.0.113.10"));

    ApplyPreview preview =
        ApplyPreview.ofNewCluster(Specs.twoNodes().spec(), located, TestCluster.NOON);

    assertEquals(
        List.of(
            "node-b has 203.0.113.10; if it serves web, it is adopted untouched; if several nodes run its programs, it waits until you agree to stop all copies but one"),
        preview.effects());
  }
}
