package dev.handoff.recipes;

import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testbed.Mail;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one event.
 *
 * @param isServed false if the clients still got no answers when the trial gave up
 * @param gap the longest time in which no short request was answered; zero if none failed
 * @param failed the number of short requests without an answer, of ten a second for each address
 * @param download null if there was none
 * @param idle the fate of an idle connection; null if there was none
 * @param told how long after the packets had moved the last of those clients learned that its
 *     connection has ended; zero if that was earlier; null if one has not
 * @param called from the event until the call that moved the address; null if it has stayed
 * @param disagreements where status or the mails differed from what the clients got
 */
record Outcome(
    boolean isServed,
    Duration gap,
    int failed,
    @Nullable Fate download,
    @Nullable Fate idle,
    @Nullable Duration told,
    @Nullable Duration called,
    List<Mail> mails,
    List<String> disagreements) {}
