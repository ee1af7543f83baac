package dev.handoff.tools.acceptance.terraform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateCopyTest {

  private static final String WHOLE = "{\"version\": 4, \"resources\": []}";

  @TempDir private Path folder = Path.of("");

  @Test
  void restoresTruncatedFile() throws IOException {
    Path state = Files.writeString(folder.resolve("terraform.tfstate"), WHOLE);
    StateCopy copy = new StateCopy(folder);
    copy.take();
    Files.writeString(state, "{\"version\": 4, \"reso");
    copy.take();

    assertTrue(copy.restore());

    assertEquals(WHOLE, Files.readString(state));
  }

  @Test
  void keepsCompleteFile() throws IOException {
    Path state = Files.writeString(folder.resolve("terraform.tfstate"), WHOLE);
    new StateCopy(folder).take();
    String newer = Files.readString(Files.writeString(state, "{\"version\": 4}"));

    assertFalse(new StateCopy(folder).restore());

    assertEquals(newer, Files.readString(state));
  }

  @Test
  void withoutACopyTerraformBeginsWithoutAState() throws IOException {
    Path state = Files.writeString(folder.resolve("terraform.tfstate"), "");

    assertTrue(new StateCopy(folder).restore());

    assertFalse(Files.exists(state));
  }
}
