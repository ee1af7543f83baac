package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Compares the placement of random clusters with Pacemaker's. To run more: {@code
 * -Dhandoff.differential=FIRST:COUNT}.
 */
@Requires(Tool.CRM_SIMULATE)
class DifferentialTest {

  /** Pacemaker's answers to some colocations differ from version to version; see decisions. */
  @Test
  void placesRandomClustersAsPacemakerDoes() throws IOException {
    CrmSimulate.checkVersion();
    String[] range = System.getProperty("handoff.differential", "0:150").split(":", 2);

    List<Differential.Difference> differences =
        Differential.between(Long.parseLong(range[0]), Long.parseLong(range[1]));

    assertEquals(List.of(), differences, "seeds whose clusters are placed differently");
  }
}
