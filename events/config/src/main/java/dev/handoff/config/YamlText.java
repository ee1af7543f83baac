package dev.handoff.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Loads a file with a single YAML document, and parses it into a syntax tree. It limits the size,
 * nesting depth and aliases to guard against malicious input.
 */
public final class YamlText {

  /** The size limit of a file. A spec of a hundred nodes has about 20 KB. */
  public static final int MAX_BYTES = 256 * 1024;

  private static final int MAX_DEPTH = 20;

  /** The size limit of a document in which each alias is replaced by the value of its anchor. */
  private static final int MAX_EXPANDED_SIZE = 1 << 20;

  /** Matches what the parser would reject even in a comment, or take for the end of one. */
  private static final Pattern UNPARSABLE =
      Pattern.compile("[\\u0085\\u2028\\u2029" + PastedCharacter.UNREADABLE + "]");

  private final String documentKind;
  private final Problems problems;

  /**
   * Creates a parser for one file.
   *
   * @param documentKind the kind of file, as error messages name it, for example {@code cluster
   *     spec}
   */
  public YamlText(String documentKind, Problems problems) {
    this.documentKind = documentKind;
    this.problems = problems;
  }

  /**
   * Returns the text of a file. Reports a problem and returns null if the file is unreadable, or
   * exceeds {@link #MAX_BYTES}.
   */
  public @Nullable String readFile(Path path) {
    try {
      return TextFiles.read(path, MAX_BYTES);
    } catch (IOException e) {
      reportUnreadable(e);
      return null;
    }
  }

  /** Returns the text of a stream, in the way of {@link #readFile}. */
  public @Nullable String readStream(InputStream in) {
    try {
      return TextFiles.read(in, MAX_BYTES);
    } catch (IOException e) {
      reportUnreadable(e);
      return null;
    }
  }

  private void reportUnreadable(IOException failure) {
    problems.add(Place.START, TextFiles.describeFailure(failure), "");
  }

  /**
   * Parses the text and returns its root node. Reports a problem and returns null unless the text
   * is exactly one valid YAML document within the limits.
   */
  public @Nullable Node parseTree(String text) {
    problems.setSource(text);
    if (text.length() > MAX_BYTES) {
      reportUnreadable(new TextFiles.TooLargeException(MAX_BYTES));
      return null;
    }
    String replacement = Character.toString(PastedCharacter.UNDECODABLE);
    Node root = parseOrReport(UNPARSABLE.matcher(text).replaceAll(replacement));
    PastedYaml.report(text, root, problems);
    return root;
  }

  private @Nullable Node parseOrReport(String text) {
    try {
      return parseSingleDocument(text);
    } catch (MarkedYAMLException e) {
      Place place = e.getProblemMark() == null ? Place.START : Place.of(e.getProblemMark());
      String problem = e.getProblem() == null ? "it cannot be parsed" : e.getProblem();
      problems.add(place, "this is not YAML: " + problem, "check indentation, colons, quotes");
    } catch (YAMLException e) {
      problems.add(Place.START, "refused: " + e.getMessage(), "at most " + MAX_DEPTH + " levels");
    }
    return null;
  }

  private @Nullable Node parseSingleDocument(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(MAX_BYTES);
    options.setNestingDepthLimit(MAX_DEPTH);
    options.setMaxAliasesForCollections(Integer.MAX_VALUE); // Their expansion has the limit.
    options.setAllowRecursiveKeys(false);
    // Use SnakeYAML's parser directly, because its Yaml class would also load the code that
    // constructs Java objects, which increases the beacon's memory use.
    Parser parser = new ParserImpl(new StreamReader(text), options);
    Composer documents = new Composer(parser, new Resolver(), options);
    Node root = documents.checkNode() ? documents.getNode() : null;
    if (root == null || Scalars.isNull(root)) {
      problems.add(Place.START, "the file is empty", "a " + documentKind);
      return null;
    }
    if (documents.checkNode()) {
      Place second = Place.of(documents.getNode());
      problems.add(second, "a second document begins here", "one " + documentKind + " in a file");
      return null;
    }
    if (expandsBeyondLimit(root)) {
      problems.add(
          Place.START,
          "the aliases expand the file to more than " + TextFiles.formatSize(MAX_EXPANDED_SIZE),
          "fewer aliases, and none within its own anchor");
      return null;
    }
    return root;
  }

  private static boolean expandsBeyondLimit(Node root) {
    long size = 0;
    Iterator<YamlEntry> entries = YamlEntry.walk(root).iterator();
    while (size <= MAX_EXPANDED_SIZE && entries.hasNext()) {
      // Count the children at once, because the walk has to keep them until it gets to them.
      size +=
          switch (entries.next().value()) {
            case ScalarNode scalar -> scalar.getValue().length();
            case SequenceNode list -> list.getValue().size();
            case MappingNode mapping ->
                mapping.getValue().stream().mapToLong(YamlText::lengthOfKey).sum();
            default -> 0;
          };
    }
    return size > MAX_EXPANDED_SIZE;
  }

  private static int lengthOfKey(NodeTuple entry) {
    return 1 + (entry.getKeyNode() instanceof ScalarNode key ? key.getValue().length() : 0);
  }
}
