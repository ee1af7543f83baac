package dev.handoff.importer.draft;

import dev.handoff.config.PastedCharacter;
import dev.handoff.config.Place;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reports the {@linkplain PastedCharacter pasted characters} of each format that is imported.
 * Between words, such a character changes how a line is split, so the file is refused. Within
 * quotes it may be meant, and is marked for review.
 */
public enum PastedText {
  /** Only the values of settings matter in a CIB. Its other texts are for people. */
  CIB(
      "(?<quoted>\\svalue=(?:\"[^\"]*+\"|'[^']*+'))"
          + "|(?s:<!--.*?(?:-->|\\z))|\"[^\"]*+\"|'[^']*+'|>[^<]*+"),
  CRM("(?m)^[ \\t]*+#.*|\\bdescription=(?:\"[^\"]*+\"|\\S++)|" + PastedText.QUOTED),
  KEEPALIVED("[#!].*|" + PastedText.QUOTED);

  private static final String QUOTED = "(?<quoted>\"[^\"\\n]*+\"|'[^'\\n]*+')";
  private static final int MAX_REMARKS = 100;

  /** The source of a pattern that matches a comment, or a value in quotes as group "quoted". */
  private final String regions;

  PastedText(String regions) {
    this.regions = regions;
  }

  /**
   * Checks the text of one file, and adds a remark for each line with such a character in quotes.
   *
   * @throws MalformedConfigurationException if there is one outside of quotes and comments, or if a
   *     value cannot be decoded
   */
  public void check(String file, String text, Remarks remarks)
      throws MalformedConfigurationException {
    BitSet ignored = new BitSet();
    BitSet quoted = new BitSet();
    Matcher region = Pattern.compile(regions, Pattern.UNIX_LINES).matcher(text);
    while (region.find()) {
      (region.start("quoted") < 0 ? ignored : quoted).set(region.start(), region.end());
    }
    List<PastedCharacter> found =
        PastedCharacter.findIn(text)
            .filter(character -> !ignored.get(character.offset()))
            .limit(MAX_REMARKS)
            .toList();
    int markedLine = 0;
    for (PastedCharacter character : found) {
      Place place = Place.START.after(text.substring(0, character.offset()));
      if (character.isUnreadable() || !quoted.get(character.offset())) {
        throw new MalformedConfigurationException(
            file, place.line(), place.column(), character.describe() + "; " + character.advise());
      }
      if (place.line() > markedLine) {
        markedLine = place.line();
        remarks
            .setFile(file)
            .reportForReview(
                place.line(),
                character.describe(),
                "unless you mean it, %s in column %d, and import again"
                    .formatted(character.advise(), place.column()));
      }
    }
  }
}
