package dev.handoff.commands.enroll;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.ConfigReader;
import dev.handoff.beacon.config.ConfigResult;
import dev.handoff.ui.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BeaconSettingsTest {

  private static final String OWN =
      """
      cluster: "web"
      node: "no"
      state-directory: /var/lib/handoff
      transport: {type: dynamodb, table: handoff-nodes, region: eu-west-1}
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "---\nallow:\n  commands:\n    - [/bin/sleep, 010]\n...\n",
        "{allow: {commands: [[/bin/sleep, 010]]}}",
        "  # indented\n  allow: {commands: [[/bin/sleep, '010']]}"
      })
  void anyMappingIsMerged(String text) throws Exception {
    assertEquals(Set.of(List.of("/bin/sleep", "010")), merged(text).allowed().commandLines());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "# allow: any\n\n", "---\n# nothing\n"})
  void aFileWithoutKeysAddsNothing(String text) throws Exception {
    assertEquals("no", merged(text).node());
  }

  @Test
  void theStateDirectoryMayBeReplaced() throws Exception {
    assertEquals(Path.of("/srv/handoff"), merged("state-directory: /srv/handoff").stateDirectory());
  }

  @ParameterizedTest
  @CsvSource({
    "alow: {}, 2:1",
    "node: other, 2:1",
    "- allow, 2:1",
    "allow: {commands: [[nginx]]}, 2:20"
  })
  void aProblemHasItsPlaceInTheUsersFile(String line, String place) {
    Exception error = assertThrows(InvalidInputException.class, () -> merged("# mine\n" + line));

    assertTrue(
        String.valueOf(error.getMessage()).startsWith("settings.yaml:" + place), error::getMessage);
  }

  private static BeaconConfig merged(String text) throws InvalidInputException {
    String written = new BeaconSettings("settings.yaml", text).mergedInto(OWN);
    return ((ConfigResult.Valid) ConfigReader.read("beacon.yaml", written)).config();
  }
}
