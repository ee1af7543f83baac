package dev.handoff.controller.serving;

import dev.handoff.events.spec.SortedCopy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whether a group can fail over. Status, the dashboard, doctor, mails and the schedule all report
 * this verdict.
 *
 * @param candidates the other nodes that can take the whole group now
 * @param lastResort for each candidate that only the last resort would choose, a sentence that says
 *     so
 * @param barred the other nodes that cannot
 * @param obstacle why the group cannot fail over although it should; null: it can, or the spec does
 *     not ask for it, because it has one node, stops a resource or does not manage the group
 */
public record Takeover(
    List<String> candidates,
    Map<String, String> lastResort,
    List<Barred> barred,
    @Nullable String obstacle) {

  /** The obstacle of a group without a candidate. */
  public static final String NO_CANDIDATE = "no other node can take over";

  public Takeover {
    candidates = List.copyOf(candidates);
    lastResort = SortedCopy.of(lastResort);
    barred = List.copyOf(barred);
  }

  /**
   * A node that cannot take the group.
   *
   * @param remedies the commands that fix it, if any
   */
  public record Barred(String node, String why, List<String> remedies) {

    public Barred {
      remedies = List.copyOf(remedies);
    }
  }
}
