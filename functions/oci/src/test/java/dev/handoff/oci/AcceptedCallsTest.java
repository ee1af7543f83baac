package dev.handoff.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AcceptedCallsTest {

  @Test
  void theConfigurationNamesWhatIsAccepted() {
    assertEquals(
        AcceptedCalls.EVENTS, AcceptedCalls.fromEnvironment(Map.of("HANDOFF_ACCEPTS", "events")));
    assertEquals(
        AcceptedCalls.COMMANDS,
        AcceptedCalls.fromEnvironment(Map.of("HANDOFF_ACCEPTS", "commands")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "all", "EVENTS"})
  void aFunctionWithoutAProperValueDoesNotStart(String value) {
    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class,
            () -> AcceptedCalls.fromEnvironment(Map.of("HANDOFF_ACCEPTS", value)));

    assertTrue(String.valueOf(refused.getMessage()).contains("events, commands"));
  }
}
