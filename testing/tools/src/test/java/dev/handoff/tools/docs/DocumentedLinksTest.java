package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that the documentation refers to exists. */
final class DocumentedLinksTest {

  private static final Path DOCS = Repository.ROOT.resolve("docs");

  @Test
  void relativeLinksAndAnchorsResolve() {
    MarkdownPage.checkAll(
        MarkdownPage::links,
        link -> problems(link.file(), link.text()),
        "Fix these links. A path is relative to its page.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing.md", "#missing", "../README.md#missing"})
  void brokenLinkIsReported(String link) {
    assertEquals(1, problems(DOCS.resolve("README.md"), link).size());
  }

  @Test
  void everyPageIsInAnIndex() {
    Set<Path> listed =
        Stream.of("README.md", "../internals/README.md", "../internals/decisions/README.md")
            .flatMap(index -> MarkdownPage.read(DOCS.resolve(index).normalize()).links())
            .map(link -> target(link.file(), link.text()))
            .collect(Collectors.toSet());

    assertEquals(
        List.of(),
        MarkdownPage.ALL.stream()
            .map(MarkdownPage::file)
            .filter(file ->
                (file.startsWith(DOCS) || file.startsWith(DOCS.resolveSibling("internals")))
                    && !file.endsWith("README.md")
                    && !listed.contains(file))
            .toList(),
        "Link these pages in the README.md of docs, of internals or of its decisions.");
  }

  @Test
  void namedTestsAndPathsExist() {
    MarkdownPage.checkAll(
        MarkdownPage::inlineCode,
        code -> isMissing(code.text()) ? List.of(code.text()) : List.of(),
        "These tests or paths do not exist. Use their current names.");
  }

  @Test
  void pagesNamedInSourcesExist() {
    Pattern page = Pattern.compile("(?<![\\w/])(docs|internals)/[a-z0-9/-]+\\.md");

    assertEquals(
        List.of(),
        Repository.files(".*\\.(java|tf|service)|pom.xml|template.yaml|Dockerfile")
            .flatMap(file ->
                page.matcher(Repository.read(file))
                    .results()
                    .filter(match -> Repository.isMissingPath(match.group()))
                    .map(match -> file + ": " + match.group()))
            .toList(),
        "These sources name a page that does not exist. See docs/README.md for the current paths.");
  }

  private static boolean isMissing(String code) {
    return code.matches("[A-Z]\\w*[a-z](Test|IT)")
        ? Repository.files(code + "\\.java").findAny().isEmpty()
        : Repository.isMissingPath(code);
  }

  private static Path target(Path page, String link) {
    return link.startsWith("#")
        ? page
        : page.resolveSibling(link.replaceFirst("#.*", "")).normalize();
  }

  private static List<String> problems(Path page, String link) {
    Path target = target(page, link);
    if (!Files.exists(target)) {
      return List.of(link + ": no such file");
    }
    if (!link.contains("#") || !target.toString().endsWith(".md")) {
      return List.of();
    }
    Set<String> anchors = MarkdownPage.read(target).anchors();
    return anchors.contains(link.substring(link.indexOf('#') + 1))
        ? List.of()
        : List.of(link + ": no such anchor; the page has " + anchors);
  }
}
