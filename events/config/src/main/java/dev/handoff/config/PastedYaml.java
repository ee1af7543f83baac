package dev.handoff.config;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Reports the {@linkplain PastedCharacter pasted characters} of a YAML text, by where they stand. A
 * comment may contain anything. A command or an expected reply may need such a character, and gets
 * a warning. The text is searched as it is written, so an escape such as {@code "\\u2013"} passes.
 */
final class PastedYaml {

  /** The keys of what a check sends or expects, and of what a scenario prints or expects. */
  private static final Set<String> FREE_TEXT_KEYS =
      Set.of("body", "expect", "send", "say", "contains");

  // All three are indexed by code point, as the parser's marks are.
  private final BitSet values = new BitSet();
  private final BitSet freeText = new BitSet();
  private final BitSet comments = new BitSet();

  private PastedYaml() {}

  /**
   * Reports the first such character of each line.
   *
   * @param root the parsed text, or null if it is not YAML
   */
  static void report(String text, @Nullable Node root, Problems problems) {
    List<PastedCharacter> found = PastedCharacter.findIn(text).toList();
    if (!found.isEmpty()) {
      PastedYaml regions = new PastedYaml();
      if (root != null) {
        YamlEntry.walk(root).forEach(regions::markValue);
      }
      regions.markComments(text.codePoints().toArray());
      regions.report(text, found, problems);
    }
  }

  private void markValue(YamlEntry entry) {
    if (entry.value() instanceof ScalarNode scalar) {
      int start = scalar.getStartMark().getIndex();
      int end = scalar.getEndMark().getIndex();
      values.set(start, end);
      if (entry.isCommandWord() || FREE_TEXT_KEYS.contains(entry.key())) {
        freeText.set(start, end);
      }
    }
  }

  private void markComments(int[] text) {
    boolean inComment = false;
    for (int i = 0; i < text.length; i++) {
      boolean startsComment =
          text[i] == '#' && !values.get(i) && (i == 0 || " \t\r\n".indexOf(text[i - 1]) >= 0);
      inComment = (inComment || startsComment) && text[i] != '\n' && text[i] != '\r';
      comments.set(i, inComment);
    }
  }

  private void report(String text, List<PastedCharacter> found, Problems problems) {
    Set<Integer> refusedLines = new HashSet<>();
    Set<Integer> warnedLines = new HashSet<>();
    Place place = Place.START;
    int offset = 0;
    int index = 0;
    for (PastedCharacter character : found) {
      String skipped = text.substring(offset, character.offset());
      place = place.after(skipped);
      index += skipped.codePointCount(0, skipped.length());
      offset = character.offset();
      if (comments.get(index)) {
        continue;
      }
      if (character.isUnreadable()) {
        // One is enough: a file in another encoding, or a binary one, has them everywhere.
        problems.add(place, character.describe(), character.advise());
        problems.refusePasted(place, character);
        return;
      }
      if (!freeText.get(index) && refusedLines.add(place.line())) {
        problems.refusePasted(place, character);
      } else if (freeText.get(index) && warnedLines.add(place.line())) {
        problems.warnPasted(place, character);
      }
    }
  }
}
