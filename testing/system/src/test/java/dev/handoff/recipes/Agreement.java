package dev.handoff.recipes;

import com.google.gson.JsonObject;
import dev.handoff.testbed.Mail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares what Handoff reports after an event with what the clients got. */
final class Agreement {

  /**
   * By how much a mail may understate the clients' gap. Handoff sees a fault only when a check or a
   * heartbeat fails, and it does not see the packets that lag behind the cloud's answer.
   */
  private static final Duration UNSEEN = Duration.ofSeconds(3);

  private static final Pattern MOVED = Pattern.compile("moved \\S+ -> (\\S+)");
  private static final Pattern OUTAGE =
      Pattern.compile(" (?:in|after) ([0-9.]+) (m?s)\\b| at once");

  private Agreement() {}

  /** Checks the field {@code groups[].service} of the status. */
  static List<String> ofStatus(Observation seen, JsonObject service) {
    String state = service.get("state").getAsString();
    // Without EC2, status cannot know where the address is, and rightly says so.
    if (seen.event() == Event.MOVE_WHILE_EC2_IS_DOWN && state.equals("unknown")) {
      return List.of();
    }
    boolean saysServed = state.equals("served");
    boolean agrees =
        seen.isServed()
            ? saysServed && service.get("node").getAsString().equals(seen.after())
            : !saysServed;
    String got = seen.isServed() ? "answers from " + seen.after() : "no answer";
    return agrees ? List.of() : List.of("status says " + service + ", and clients get " + got);
  }

  static List<String> ofMails(Observation seen) {
    List<Mail> mails = seen.mails().get();
    List<String> found = new ArrayList<>();
    if (mails.isEmpty() && (seen.hasMoved() || seen.gap().isPositive())) {
      found.add("no mail has come");
    }
    boolean reportsTheMove = false;
    for (Mail mail : mails) {
      Matcher moved = MOVED.matcher(mail.subject());
      reportsTheMove |= moved.find() && moved.group(1).equals(seen.after());
      Matcher outage = OUTAGE.matcher(mail.subject());
      if (outage.find() && stated(outage).plus(UNSEEN).compareTo(seen.gap()) < 0) {
        found.add("a mail understates the gap: " + mail.subject());
      }
      if (mail.severity().equals("critical") && seen.isServed()) {
        found.add("clients are served, and a mail is critical: " + mail.subject());
      }
    }
    if (!mails.isEmpty() && reportsTheMove != seen.hasMoved()) {
      List<String> subjects = mails.stream().map(Mail::subject).toList();
      found.add(
          "packets went to %s and go to %s, and the mails say %s"
              .formatted(seen.before(), seen.after(), subjects));
    }
    return found;
  }

  private static Duration stated(Matcher outage) {
    if (outage.group(1) == null) {
      return Duration.ZERO;
    }
    double number = Double.parseDouble(outage.group(1));
    return Duration.ofMillis(Math.round(outage.group(2).equals("s") ? number * 1000 : number));
  }
}
