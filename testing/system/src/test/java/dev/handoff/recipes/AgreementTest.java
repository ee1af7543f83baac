package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.testbed.Mail;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The column "Status and mails" of the table must be able to say "disagree". */
final class AgreementTest {

  private static final JsonObject SERVED_BY_A =
      JsonParser.parseString("{\"state\": \"served\", \"node\": \"a\"}").getAsJsonObject();

  @Test
  void aStatusThatSaysServedDisagreesWithClientsThatGetNothing() {
    var hung = new Observation(Event.HANG, "a", "a", false, Duration.ofSeconds(45), List::of);

    assertEquals(1, Agreement.ofStatus(hung, SERVED_BY_A).size());
  }

  @Test
  void aStatusThatNamesTheFormerOwnerDisagrees() {
    assertEquals(1, Agreement.ofStatus(movedToB(5), SERVED_BY_A).size());
  }

  @Test
  void aMailWithTheNewOwnerAndAboutTheGapAgrees() {
    assertEquals(List.of(), Agreement.ofMails(movedToB(5, "web: moved a -> b in 4.1 s (hung)")));
  }

  @Test
  void aMoveWithoutAMailDisagrees() {
    assertEquals(List.of("no mail has come"), Agreement.ofMails(movedToB(5)));
  }

  @Test
  void aMailThatUnderstatesTheGapDisagrees() {
    assertEquals(1, Agreement.ofMails(movedToB(10, "web: moved a -> b in 1.3 s (hung)")).size());
  }

  @Test
  void aMailThatUnderstatesARestartInPlaceDisagrees() {
    var mail = new Mail("resource-recovered", "info", "web runs again after 330 ms (1 of 3)", "");
    var seen =
        new Observation(Event.HANG, "a", "a", true, Duration.ofSeconds(7), () -> List.of(mail));

    assertEquals(1, Agreement.ofMails(seen).size());
  }

  private static Observation movedToB(int gapSeconds, String... subjects) {
    List<Mail> mails =
        List.of(subjects).stream().map(s -> new Mail("owner-changed", "warning", s, "")).toList();
    return new Observation(Event.HANG, "a", "b", true, Duration.ofSeconds(gapSeconds), () -> mails);
  }
}
