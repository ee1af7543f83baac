package dev.handoff.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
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
  private static final int MAX_ALIASES = 20;
  private static final String LIMITS_HINT =
      "at most " + MAX_DEPTH + " levels, and " + MAX_ALIASES + " aliases of lists or mappings";
  private static final String BYTE_ORDER_MARK = "\uFEFF";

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
   * Returns the text of a file. Reports a problem and returns null if the file is unreadable, is
   * not UTF-8, or exceeds {@link #MAX_BYTES}. An oversized file is not read to its end.
   */
  public @Nullable String readFile(Path path) {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(path)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (NoSuchFileException e) {
      problems.add(Place.START, "there is no such file", "the path of a YAML file");
      return null;
    } catch (AccessDeniedException e) {
      problems.add(Place.START, "permission to read it is denied", "a file that can be read");
      return null;
    } catch (IOException e) {
      problems.add(Place.START, "cannot be read: " + e.getMessage(), "a file that can be read");
      return null;
    }
    if (bytes.length > MAX_BYTES) {
      reportFileTooLarge();
      return null;
    }
    return decodeUtf8(bytes);
  }

  private @Nullable String decodeUtf8(byte[] bytes) {
    CharsetDecoder decoder =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
    CharBuffer text = CharBuffer.allocate(bytes.length + 1);
    CoderResult result = decoder.decode(ByteBuffer.wrap(bytes), text, true);
    String decodedText = text.flip().toString();
    if (result.isError()) {
      problems.add(
          lineAndColumnAtEnd(decodedText), "this is not UTF-8 text", "a YAML file in UTF-8");
      return null;
    }
    return decodedText;
  }

  private void reportFileTooLarge() {
    problems.add(
        Place.START,
        "the file is larger than " + MAX_BYTES / 1024 + " KB",
        "one " + documentKind + " of at most " + MAX_BYTES + " bytes");
  }

  /**
   * Parses the text and returns its root node. Reports a problem and returns null unless the text
   * is exactly one valid YAML document within the limits.
   */
  public @Nullable Node parseTree(String yaml) {
    String text = yaml.startsWith(BYTE_ORDER_MARK) ? yaml.substring(1) : yaml;
    problems.setSource(text);
    if (text.length() > MAX_BYTES) {
      reportFileTooLarge();
      return null;
    }
    if (reportIfBinary(text)) {
      return null;
    }
    try {
      return parseSingleDocument(text);
    } catch (MarkedYAMLException e) {
      Place place = e.getProblemMark() == null ? Place.START : Place.of(e.getProblemMark());
      String problem = e.getProblem() == null ? "it cannot be parsed" : e.getProblem();
      problems.add(place, "this is not YAML: " + problem, "check indentation, colons, quotes");
    } catch (YAMLException e) {
      problems.add(Place.START, "refused: " + e.getMessage(), LIMITS_HINT);
    }
    return null;
  }

  private @Nullable Node parseSingleDocument(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(MAX_BYTES);
    options.setNestingDepthLimit(MAX_DEPTH);
    options.setMaxAliasesForCollections(MAX_ALIASES);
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
    return root;
  }

  /** Reports the first character that YAML does not allow, and returns whether there is one. */
  private boolean reportIfBinary(String text) {
    OptionalInt unprintable =
        text.codePoints().filter(c -> !StreamReader.isPrintable(c)).findFirst();
    if (unprintable.isPresent()) {
      problems.add(
          lineAndColumnAtEnd(
              text.substring(0, text.indexOf(Character.toString(unprintable.getAsInt())))),
          String.format("character \\u%04x: this looks like a binary file", unprintable.getAsInt()),
          "a YAML file in UTF-8");
    }
    return unprintable.isPresent();
  }

  private static Place lineAndColumnAtEnd(String text) {
    int line = (int) text.chars().filter(c -> c == '\n').count() + 1;
    String lastLine = text.substring(text.lastIndexOf('\n') + 1);
    return new Place(line, lastLine.codePointCount(0, lastLine.length()) + 1);
  }
}
