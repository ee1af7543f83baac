package dev.handoff.events.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CompleteRecordsTest {

  private record Note(String text, @Nullable String author) {}

  private record Flags(boolean usual, @OmittedIfFalse boolean rare) {}

  @Test
  void readsARecordThatIsPrivateToItsClass() throws MalformedMessageException {
    Note note = new Note("hello", null);

    assertEquals(note, Json.read(Json.write(note), Note.class));
  }

  @Test
  void aRareFlagIsWrittenOnlyIfItIsTrue() {
    assertEquals("{\"usual\":false}", Json.write(new Flags(false, false)));
    assertEquals("{\"usual\":false,\"rare\":true}", Json.write(new Flags(false, true)));
  }

  @Test
  void aMissingRareFlagIsFalse() throws MalformedMessageException {
    assertEquals(new Flags(true, false), Json.read("{\"usual\":true}", Flags.class));
  }

  @Test
  void refusesARecordWithoutARequiredMember() {
    MalformedMessageException refused =
        assertThrows(
            MalformedMessageException.class, () -> Json.read("{\"author\":\"me\"}", Note.class));

    assertEquals("not a Note: missing required value at $.text", refused.getMessage());
  }
}
