package dev.handoff.commands.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.handoff.ui.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SamConfigTest {

  private static final String GLOBAL =
      "[default.global.parameters]\nstack_name = 'web'\nregion = 'eu-west-1'\n";

  @TempDir private Path folder = Path.of("");

  @Test
  void anotherEnvironmentIsIgnored() throws Exception {
    assertEquals(
        new SamConfig("web", "eu-west-1"),
        read("[prod.global.parameters]\nstack_name = 'prod'\nregion = 'us-east-1'\n" + GLOBAL));
  }

  @Test
  void theParametersOfDeployWinOverTheGlobalOnes() throws Exception {
    assertEquals(
        new SamConfig("own", "eu-west-1"),
        read(GLOBAL + "[default.deploy.parameters]\n\"stack_name\" = \"own\"\n"));
  }

  @Test
  void aSyntaxErrorHasItsLine() {
    assertRefused("samconfig.toml:4:", GLOBAL + "stack_name: other\n");
  }

  @Test
  void anotherProfileThanThatOfTheShellIsRefused() {
    assertRefused("with AWS_PROFILE=staging", GLOBAL + "profile = 'staging'\n");
  }

  @Test
  void theDefaultProfileIsRefusedIfTheOlderVariableSelectsAnother() throws Exception {
    Files.writeString(folder.resolve(SamConfig.FILE), GLOBAL + "profile = 'default'\n");

    assertThrows(
        InvalidInputException.class,
        () -> SamConfig.read(folder, Map.of("AWS_DEFAULT_PROFILE", "prod")));
  }

  private void assertRefused(String part, String text) {
    Exception error = assertThrows(InvalidInputException.class, () -> read(text));
    assertTrue(String.valueOf(error.getMessage()).contains(part), error::getMessage);
  }

  private SamConfig read(String text) throws Exception {
    Files.writeString(folder.resolve(SamConfig.FILE), text);
    return SamConfig.read(folder, Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"o'brien", "a\"b", "a\\tb", "'\"\\", "a\nb = 1", "%s größe"})
  void everyValueIsReadBackAsItWasWritten(String value) throws Exception {
    var config = new SamConfig(value, value);

    String text = config.toToml(Map.of("AlertEmail", value));

    assertEquals(config, read(text));
    assertEquals(
        "AlertEmail=" + value,
        new TomlMapper()
            .readTree(text)
            .at("/default/deploy/parameters/parameter_overrides/0")
            .asText());
  }

  @Test
  void deployAndDeleteUseAFolderOfTheStacksOwn() throws Exception {
    String text = new SamConfig("web", "eu-west-1").toToml(Map.of());

    assertEquals(
        "web", new TomlMapper().readTree(text).at("/default/global/parameters/s3_prefix").asText());
  }
}
