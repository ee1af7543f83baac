package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.importer.draft.ImportResult.Imported;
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
  void reportsEverythingNotCopiedUnchanged(String system) {
    Imported imported = Samples.imported(Samples.text(system + "/cib.xml"));

    assertEquals(Samples.text(system + "/cluster.yaml"), imported.spec());
    assertEquals(
        Samples.text(system + "/remarks.txt"), String.join("\n", imported.remarks()) + "\n");
  }
}
