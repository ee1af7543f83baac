package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.importer.draft.ImportResult.Imported;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import never gives one program to two services, because such a spec is refused. */
final class RepeatedProgramTest {
  private static Imported twice(String agent) {
    return Samples.imported(
        "node a\nnode b\nprimitive one " + agent + "\nprimitive two " + agent + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"systemd:nginx", "lsb:nginx"})
  void aSecondResourceOfOneProgramIsLeftOut(String agent) {
    Imported imported = twice(agent);

    assertEquals(1, Samples.spec(imported).groups().size());
    Samples.assertSpecContains(imported, "one has the same program");
  }

  @Test
  void twoInstancesOfAnAgentAreKeptApart() {
    Samples.assertSpecContains(twice("ocf:heartbeat:Dummy"), "parameters: handoff_instance: two");
  }

  @Test
  void aUnitThatTwoInstancesStartStaysInTheFirstGroup() {
    String instance =
        """
        vrrp_instance v%1$d {
          virtual_router_id %1$d
          virtual_ipaddress { 10.0.0.%1$d }
          notify_master "/bin/systemctl start nginx"
          notify_backup "/bin/systemctl stop nginx"
        }
        """;

    Imported imported = Samples.imported(instance.formatted(5) + instance.formatted(6));

    Samples.assertSpecContains(imported, "the unit nginx: v5 has the same program");
  }
}
