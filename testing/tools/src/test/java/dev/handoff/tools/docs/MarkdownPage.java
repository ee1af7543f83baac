package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/** A parsed Markdown file. */
record MarkdownPage(Path file, Node document) {

  private static final Parser PARSER =
      Parser.builder().includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES).build();

  static final List<MarkdownPage> ALL =
      Repository.files(".*\\.md")
          .filter(file -> !Repository.ROOT.relativize(file).toString().contains("/src/"))
          .map(MarkdownPage::read)
          .toList();

  /**
   * A link target or a piece of code.
   *
   * @param info the text after a block's opening fence; {@code sh} for an indented block
   */
  record Snippet(Path file, int line, String info, String text) {}

  static MarkdownPage read(Path file) {
    return new MarkdownPage(file, PARSER.parse(Repository.read(file)));
  }

  /** Checks snippets of all pages. Fails with the place of each problem, and the advice. */
  static void checkAll(
      Function<MarkdownPage, Stream<Snippet>> select,
      Function<Snippet, List<String>> check,
      String advice) {
    List<Snippet> snippets = ALL.stream().flatMap(select).toList();
    assertFalse(snippets.isEmpty(), "no page has anything to check");
    List<String> problems = new ArrayList<>();
    for (Snippet snippet : snippets) {
      String place = Repository.ROOT.relativize(snippet.file()) + ":" + snippet.line() + ": ";
      check.apply(snippet).forEach(problem -> problems.add(place + problem));
    }
    assertTrue(problems.isEmpty(), () -> advice + "\n" + String.join("\n", problems) + "\n");
  }

  /** Returns the targets of relative links and images, including those in HTML. */
  Stream<Snippet> links() {
    return nodes(document)
        .flatMap(node ->
            targets(node)
                .filter(target -> !target.matches("[a-z]+:.*"))
                .map(target -> snippet(node, "", target)));
  }

  /** Returns the code blocks whose info string matches a regular expression. */
  Stream<Snippet> blocks(String info) {
    return nodes(document).flatMap(this::block).filter(block -> block.info().matches(info));
  }

  Stream<Snippet> inlineCode() {
    return nodes(document)
        .filter(Code.class::isInstance)
        .map(node -> snippet(node, "", text(node)));
  }

  /** Returns the anchors that GitHub creates for this page. */
  Set<String> anchors() {
    Set<String> anchors = new LinkedHashSet<>();
    for (Node node : nodes(document).toList()) {
      attributes(node, "id").forEach(anchors::add);
      if (node instanceof Heading) {
        String slug = slug(nodes(node).map(MarkdownPage::text).collect(Collectors.joining()));
        String anchor = slug;
        for (int repeat = 1; !anchors.add(anchor); repeat++) {
          anchor = slug + "-" + repeat;
        }
      }
    }
    return anchors;
  }

  static String slug(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
  }

  private Stream<Snippet> block(Node node) {
    return switch (node) {
      case FencedCodeBlock block -> Stream.of(snippet(node, block.getInfo(), block.getLiteral()));
      case IndentedCodeBlock block -> Stream.of(snippet(node, "sh", block.getLiteral()));
      default -> Stream.empty();
    };
  }

  private Snippet snippet(Node node, String info, String text) {
    return new Snippet(file, node.getSourceSpans().getFirst().getLineIndex() + 1, info, text);
  }

  private static Stream<String> targets(Node node) {
    return switch (node) {
      case Link link -> Stream.of(link.getDestination());
      case Image image -> Stream.of(image.getDestination());
      default -> attributes(node, "href|src|srcset");
    };
  }

  private static Stream<String> attributes(Node node, String names) {
    String html =
        switch (node) {
          case HtmlBlock block -> block.getLiteral();
          case HtmlInline inline -> inline.getLiteral();
          default -> "";
        };
    return html.isEmpty()
        ? Stream.empty()
        : Pattern.compile("\\b(?:" + names + ")=\"([^\"]+)\"")
            .matcher(html)
            .results()
            .map(match -> match.group(1));
  }

  private static String text(Node node) {
    return switch (node) {
      case Text text -> text.getLiteral();
      case Code code -> code.getLiteral();
      default -> "";
    };
  }

  private static Stream<Node> nodes(Node node) {
    return Stream.concat(
        Stream.of(node),
        Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext)
            .flatMap(MarkdownPage::nodes));
  }
}
