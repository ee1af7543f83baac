package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.Importer;
import dev.handoff.importer.KeepalivedSamples;
import dev.handoff.importer.draft.ImportResult;
import dev.handoff.testing.Slow;
import dev.handoff.ui.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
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
    LabRun run = runInLab(KeepalivedSamples.imported(sample).spec(), home);

    run.assertExitCode(ExitCode.DONE);
    assertTrue(run.reported().contains("is unreachable"), run.reported());
  }

  @Test
  void theSampleOfTheManualFailsOverWithoutAWarning(@TempDir Path home) throws IOException {
    Path sample = Path.of("../../docs/samples/crm.txt");
    ImportResult result = new Importer(sample.toString(), "spec", null).read(sample);

    LabRun run = runInLab(assertInstanceOf(ImportResult.Imported.class, result).spec(), home);

    run.assertExitCode(ExitCode.DONE);
    assertFalse(run.reported().contains("warning:"), run.reported());
  }

  private static LabRun runInLab(String spec, Path home) {
    InputStream former = System.in;
    System.setIn(new ByteArrayInputStream(spec.getBytes(StandardCharsets.UTF_8)));
    try {
      return new LabRun(home, "lab", "-");
    } finally {
      System.setIn(former);
    }
  }
}
