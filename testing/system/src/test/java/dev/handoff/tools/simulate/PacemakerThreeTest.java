package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.importer.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacemakerThreeTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fencing-enabled | fencing-enabled | web on n1
          in_ccm="true" crmd="online" | in_ccm="1750000000" crmd="1750000001" | web on n1
          fencing-enabled | fencing-on | unsupported: fencing without a fence device
          </cluster_property_set> | <nvpair id="x" name="fencing-on" value="1"/></cluster_property_set> | web on n1; unknown properties, ignored: fencing-on
          </resources> | <bundle id="a"/><master id="b"><primitive id="p" class="lsb" type="p"/></master></resources> | unsupported: bundle a (containers are not managed; a service may run one); clone b
          """)
  void simulatesACibOfPacemakerThree(
      String part, String replacement, String expected, @TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cib.xml"),
            Samples.text("cases/b5-fencing-enabled.xml").replace(part, replacement));

    assertEquals(
        List.of(file + ": " + expected), new Simulate(Instant.EPOCH, false).lines(List.of(file)));
  }
}
