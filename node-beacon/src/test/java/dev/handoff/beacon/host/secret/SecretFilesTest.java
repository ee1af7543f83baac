package dev.handoff.beacon.host.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.text.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SecretFilesTest {

  private static final String REFERENCE = Secrets.FOLDER + "db";
  private static final Map<String, String> SETTINGS = Map.of("passwd", REFERENCE);

  @TempDir private Path root = Path.of("");

  private Path file = Path.of("");
  private SecretFiles files = SecretFiles.SYSTEM;

  @BeforeEach
  void createsTheFolder() throws IOException {
    Path folder = Files.createDirectory(root.resolve("secrets"));
    file = folder.resolve("db");
    files = new SecretFiles(folder);
  }

  @ParameterizedTest
  @CsvSource({
    "'a b','a b'",
    "'größe\n',größe",
    "'a\r\n',a",
    "'a\n\n','a\n'",
    "' a\nb \n',' a\nb '"
  })
  void dropsOneFinalLineBreakAndNothingElse(String content, String value) throws IOException {
    Files.writeString(file, content);

    assertEquals(Map.of("passwd", value), files.resolve(SETTINGS));
  }

  @Test
  void readsAFileThatAWindowsEditorHasSaved() throws IOException {
    Files.writeString(file, "\uFEFFgröße\r\n", StandardCharsets.UTF_16LE);

    assertEquals(Map.of("passwd", "größe"), files.resolve(SETTINGS));
  }

  @Test
  void leavesOtherSettingsAlone() throws IOException {
    Map<String, String> settings =
        Map.of("PGPASSFILE", REFERENCE, "passwd", "/etc/app/db", "DIRECTORY", Secrets.FOLDER);

    assertEquals(settings, files.resolve(settings));
  }

  @ParameterizedTest
  @CsvSource({
    "'', is empty: write the value of passwd to it",
    "0d0a, is empty: write the value of passwd to it",
    "610062, has a NUL or an undecodable byte: save it as UTF-8 text",
    "6772f6, has a NUL or an undecodable byte: save it as UTF-8 text",
  })
  void refusesContentThatCannotBeTheSecret(String hex, String problem) throws IOException {
    Files.write(file, HexFormat.of().parseHex(hex));

    assertEquals(Optional.of(REFERENCE + " " + problem), files.findProblem(SETTINGS));
  }

  @Test
  void refusesAFileAboveTheLimit() throws IOException {
    Files.writeString(file, "x".repeat(64 * 1024 + 1));

    assertEquals(
        Optional.of(REFERENCE + ": the file is larger than 64 KB"), files.findProblem(SETTINGS));
  }

  @ParameterizedTest
  @CsvSource({
    "db, 'is missing: create it, with the value of passwd'",
    "., is not a regular file: replace it with one",
    "../outside, is not a plain path: remove '..' and '//' in the spec",
    "OUTSIDE, is not a plain path: remove '..' and '//' in the spec",
    "a\0b, is not a valid path: correct it in the spec",
  })
  void refusesAPathThatNamesNoFileInTheFolder(String name, String problem) throws IOException {
    Path outside = Files.writeString(root.resolve("outside"), "content");
    String reference = Secrets.FOLDER + name.replace("OUTSIDE", outside.toString());

    assertEquals(
        Optional.of(reference + " " + problem), files.findProblem(Map.of("passwd", reference)));
  }
}
