package dev.handoff.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.events.spec.ClusterSpec;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * An ordinary respelling of a valid file gives the same spec, or a message that names the change.
 * Each seed picks one of the valid samples, and a place in it.
 */
class RespellingTest {

  private static final int SEEDS = 200;
  private static final List<Path> SAMPLES = SpecFiles.in("good");

  /** A file after one change, and what a message must name, or null if none may appear. */
  private static final class Respelled {
    final byte[] bytes;
    final @Nullable String cause;

    Respelled(byte[] bytes, @Nullable String cause) {
      this.bytes = bytes;
      this.cause = cause;
    }

    static Respelled same(String text) {
      return new Respelled(text.getBytes(UTF_8), null);
    }
  }

  enum Change {
    WINDOWS_LINE_ENDS,
    BYTE_ORDER_MARK,
    TRAILING_SPACES,
    DOCUMENT_MARKERS,
    ANY_CHARACTER_IN_A_COMMENT,
    COMMENT_IN_ANOTHER_ENCODING,
    QUOTES_AROUND_A_VALUE,
    CURLY_QUOTES_AROUND_A_VALUE,
    NO_BREAK_SPACE,
    NO_BREAK_INDENTATION,
    INVISIBLE_CHARACTER,
    DASH_FOR_A_HYPHEN,
    LETTER_IN_LATIN_1
  }

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @EnumSource
  void givesTheSameSpecOrNamesTheChange(Change change) throws IOException {
    List<String> failures = new ArrayList<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed * 7919L + change.name().hashCode());
      Path sample = pick(SAMPLES, random);
      String label = "seed %d, %s: ".formatted(seed, sample.getFileName());
      findFault(sample, respell(change, SpecFiles.text(sample), random))
          .ifPresent(fault -> failures.add(label + fault));
    }
    assertEquals("", String.join("\n", failures));
  }

  private Optional<String> findFault(Path sample, Respelled file) throws IOException {
    ClusterSpec original = assertInstanceOf(SpecResult.Valid.class, SpecReader.read(sample)).spec();
    SpecResult result = SpecReader.read(Files.write(folder.resolve("cluster.yaml"), file.bytes));
    if (result instanceof SpecResult.Valid valid
        && valid.spec().equals(original)
        && valid.refusals().isEmpty()) {
      return Optional.empty();
    }
    String messages =
        switch (result) {
          case SpecResult.Valid valid -> valid.refusals() + " " + valid.warnings();
          case SpecResult.Invalid invalid -> invalid.toString();
        };
    return file.cause != null && messages.replace("warning: ", "").contains(file.cause)
        ? Optional.empty()
        : Optional.of("expected " + file.cause + ", but got " + messages);
  }

  private static Respelled respell(Change change, String text, Random random) {
    return switch (change) {
      case WINDOWS_LINE_ENDS -> Respelled.same(text.replace("\n", "\r\n"));
      case BYTE_ORDER_MARK ->
          new Respelled(
              ("\uFEFF" + text).getBytes(pick(List.of(UTF_8, UTF_16LE, UTF_16BE), random)), null);
      case TRAILING_SPACES -> Respelled.same(text.replaceAll("(?m)([:}\\]])$", "$1  "));
      case DOCUMENT_MARKERS -> Respelled.same("---\n" + text + "...\n");
      case ANY_CHARACTER_IN_A_COMMENT -> Respelled.same(addComment(text, anyText(random), random));
      case COMMENT_IN_ANOTHER_ENCODING -> {
        String charset = pick(List.of("windows-1252", "Shift_JIS", "ISO-2022-JP", "GBK"), random);
        String comment = new String("Büro – 表示能力“".getBytes(Charset.forName(charset)), ISO_8859_1);
        yield new Respelled(addComment(asBytes(text), comment, random).getBytes(ISO_8859_1), null);
      }
      case QUOTES_AROUND_A_VALUE -> quoteValue(text, "'", "'", "the quotes", random);
      case CURLY_QUOTES_AROUND_A_VALUE -> quoteValue(text, "“", "”", "U+201C", random);
      case NO_BREAK_SPACE -> replaceOne(text, " ", "\u00a0", random);
      case NO_BREAK_INDENTATION -> replaceOne(text, "(?m)^ +", "\u00a0\u00a0", random);
      case INVISIBLE_CHARACTER ->
          replaceOne(
              text, "(?<=\\w)\\b", pick(List.of("\u200b", "\u00ad", "\ufeff"), random), random);
      case DASH_FOR_A_HYPHEN -> replaceOne(text, "-", pick(List.of("–", "−", "‑"), random), random);
      case LETTER_IN_LATIN_1 -> {
        String bytes = asBytes(text);
        MatchResult at = pick(Pattern.compile("e").matcher(bytes).results().toList(), random);
        yield new Respelled(replace(bytes, at, "é").getBytes(ISO_8859_1), "not UTF-8");
      }
    };
  }

  /** Replaces one match, and expects a message with the new character and its place. */
  private static Respelled replaceOne(String text, String regex, String pasted, Random random) {
    List<MatchResult> matches = Pattern.compile(regex).matcher(text).results().toList();
    if (matches.isEmpty()) {
      return Respelled.same(text);
    }
    MatchResult at = pick(matches, random);
    String before = text.substring(0, at.start());
    String place =
        ":%d:%d: "
            .formatted(before.split("\n", -1).length, before.length() - before.lastIndexOf('\n'));
    String named = "U+%04X".formatted((int) pasted.charAt(0));
    return new Respelled(replace(text, at, pasted).getBytes(UTF_8), place + named);
  }

  private static Respelled quoteValue(
      String text, String open, String close, String cause, Random random) {
    List<ScalarNode> plain =
        YamlEntry.walk(new Yaml().compose(new StringReader(text)))
            .map(YamlEntry::value)
            .filter(ScalarNode.class::isInstance)
            .map(ScalarNode.class::cast)
            .filter(scalar -> scalar.isPlain() && !Scalars.isNull(scalar))
            .filter(scalar -> scalar.getAnchor() == null && !scalar.getValue().contains("'"))
            .toList();
    ScalarNode value = pick(plain, random);
    String quoted =
        text.substring(0, value.getStartMark().getIndex())
            + (open + value.getValue() + close)
            + text.substring(value.getEndMark().getIndex());
    return new Respelled(quoted.getBytes(UTF_8), cause);
  }

  /** Adds a comment before a line of the top level, where it cannot become part of a value. */
  private static String addComment(String text, String comment, Random random) {
    MatchResult at = pick(Pattern.compile("(?m)^(?=\\S)").matcher(text).results().toList(), random);
    return replace(text, at, "# " + comment + "\n");
  }

  /** Returns characters of any kind but line breaks, most of them from the blocks with controls. */
  private static String anyText(Random random) {
    return random
        .ints(40, 0, 0x100)
        .map(low -> low + pick(List.of(0, 0, 0x2000, 0x3000, 0xFF00, 0x1F600), random))
        .filter(c -> c != '\n' && c != '\r')
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  /** Returns the text's UTF-8 as one character for each byte. */
  private static String asBytes(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  private static String replace(String text, MatchResult at, String replacement) {
    return text.substring(0, at.start()) + replacement + text.substring(at.end());
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
