package dev.handoff.tools.docs;

import dev.handoff.testing.Golden;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The reference pages match the schemas. {@code -Dhandoff.golden=write} regenerates them. */
final class ReferencePagesTest {

  @ParameterizedTest
  @EnumSource
  void pageMatchesItsSchema(FileFormat format) throws IOException {
    String folder = format == FileFormat.SCENARIO ? "internals/" : "docs/reference/";
    Path page =
        Repository.ROOT.resolve(folder + format.name().toLowerCase(Locale.ROOT) + "-yaml.md");
    String marker =
        "<!-- ReferencePagesTest generates the rest of this page. Edit the schema instead. -->";
    List<String> lines =
        new ArrayList<>(
            Repository.read(page).lines().takeWhile(line -> !line.equals(marker)).toList());
    lines.add(marker);
    lines.addAll(SchemaReference.render(format.schema()));

    Golden.ofProperty("handoff.golden", ReferencePagesTest.class).check(page, lines);
  }
}
