package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.importer.draft.ImportResult.Imported;
import dev.handoff.testing.Golden;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Our users' systems yield the same valid spec in every format. */
final class SampleTest {

  @ParameterizedTest
  @MethodSource("dev.handoff.importer.Samples#all")
  void producesExpectedSpec(String sample) {
    String golden = Samples.text(sample.replaceFirst("/.*", "/cluster.yaml"));

    Imported imported = Samples.imported(Samples.text(sample));

    assertEquals(Samples.withoutComments(golden), Samples.withoutComments(imported.spec()));
  }

  @ParameterizedTest
  @MethodSource("dev.handoff.importer.Samples#all")
  void isValidBeforeAnythingIsFilledIn(String sample) {
    Imported imported = Samples.imported(Samples.text(sample));

    assertInstanceOf(SpecResult.Valid.class, SpecReader.read("spec", imported.spec()));
    assertEquals(List.of(), imported.problems());
  }

  @ParameterizedTest
  @MethodSource("dev.handoff.importer.Samples#systems")
  void reportsEverythingNotCopiedUnchanged(String system) throws IOException {
    Imported imported = Samples.imported(Samples.text(system + "/cib.xml"));

    Golden golden = Golden.ofProperty("handoff.golden", SampleTest.class);
    Path folder = Path.of("src/test/resources/dev/handoff/importer", system);
    golden.check(folder.resolve("cluster.yaml"), imported.spec().lines().toList());
    golden.check(folder.resolve("remarks.txt"), imported.remarks());
  }
}
