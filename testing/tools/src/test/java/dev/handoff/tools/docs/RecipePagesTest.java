package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A recipe is a folder of {@code infra/examples} with a {@code setup.sh}, and a page of that name.
 */
final class RecipePagesTest {

  private static final Path EXAMPLES = Repository.ROOT.resolve("infra/examples");

  static Stream<String> recipes() {
    return Repository.files("setup.sh")
        .filter(file -> file.startsWith(EXAMPLES))
        .map(file -> Objects.requireNonNull(file.getParent()).getFileName().toString());
  }

  @ParameterizedTest
  @MethodSource("recipes")
  void thePageIncludesEveryFileOfTheFolder(String recipe) throws IOException {
    List<String> page =
        Files.readAllLines(Repository.ROOT.resolve("docs/recipes/" + recipe + ".md"));

    try (Stream<Path> files = Files.list(EXAMPLES.resolve(recipe))) {
      assertEquals(
          List.of(),
          files
              .map(file ->
                  "[`%2$s`](../../infra/examples/%1$s/%2$s)".formatted(recipe, file.getFileName()))
              .filter(line -> !page.contains(line))
              .toList());
    }
  }

  @ParameterizedTest
  @MethodSource("recipes")
  void theSpecIsValid(String recipe) {
    String text = Repository.read(EXAMPLES.resolve(recipe).resolve("cluster.yaml"));

    assertInstanceOf(SpecResult.Valid.class, SpecReader.read("cluster.yaml", text));
  }
}
