package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.KeepalivedSamples;
import dev.handoff.testing.Slow;
import dev.handoff.ui.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code handoff import FILE | handoff lab -}. All samples: {@code -Dhandoff.all-imports=true}. */
@Slow
final class ImportInLabTest {
  static List<String> samples() throws IOException {
    return Boolean.getBoolean("handoff.all-imports")
        ? KeepalivedSamples.names()
        : List.of("haproxy-eip");
  }

  @ParameterizedTest
  @MethodSource("samples")
  void anImportedSpecFailsOverWithoutAnyEdit(String sample, @TempDir Path home) {
    InputStream former = System.in;
    System.setIn(
        new ByteArrayInputStream(
            KeepalivedSamples.imported(sample).spec().getBytes(StandardCharsets.UTF_8)));
    try {
      LabRun run = new LabRun(home, "lab", "-");

      run.assertExitCode(ExitCode.DONE);
      assertTrue(run.reported().contains("is unreachable"), run.reported());
    } finally {
      System.setIn(former);
    }
  }
}
