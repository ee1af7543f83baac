package dev.handoff.controller.alert;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.text.Kebab;
import java.util.List;

/** Names the entry of the page "I was paged" that explains an alert. */
public final class PagedEntry {

  /** The page, as a path in the repository and in the manual. */
  public static final String PAGE = "docs/guides/paged.md";

  private PagedEntry() {}

  /**
   * Returns the entry's anchor: the kind of the warning, of the hold, or else of the event. The end
   * of a problem has the entry of its beginning.
   */
  public static String of(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.WarningRaised raised -> Kebab.of(raised.warning().kind());
      case ClusterEvent.WarningCleared cleared -> Kebab.of(cleared.warning().kind());
      case ClusterEvent.Held held -> Kebab.of(held.hold().getClass());
      case ClusterEvent.HoldEnded ended -> Kebab.of(ended.hold().getClass());
      case ClusterEvent.NodeReturned _ -> Kebab.of(ClusterEvent.NodeUnreachable.class);
      case ClusterEvent.FallbackEnded _ -> Kebab.of(ClusterEvent.FallbackBegun.class);
      case ClusterEvent.OwnerChanged changed when changed.cause() instanceof Cause.Drift ->
          Kebab.of(ClusterEvent.DriftFound.class);
      default -> Kebab.of(event.getClass());
    };
  }

  /** Returns the command that prints the entry. */
  static String command(ClusterEvent event) {
    return "handoff manual " + of(event);
  }

  /** Returns what to do about an event, as its entry says it. */
  static List<String> steps(ClusterEvent event) {
    String heading = "# " + of(event);
    return Runbook.STEPS
        .lines()
        .dropWhile(line -> !line.equals(heading))
        .skip(1)
        .takeWhile(line -> !line.startsWith("# "))
        .toList();
  }
}
