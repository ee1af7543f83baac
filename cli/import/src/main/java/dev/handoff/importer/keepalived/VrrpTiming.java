package dev.handoff.importer.keepalived;

import dev.handoff.events.text.Durations;
import dev.handoff.importer.draft.LinkDraft;
import dev.handoff.importer.draft.Remark.Kind;
import dev.handoff.importer.draft.Remarks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads how long a VRRP backup waits for the master's advertisements before it takes over. */
final class VrrpTiming {
  private static final int DEFAULT_MISSED_ADVERTS = 3;

  private VrrpTiming() {}

  /**
   * Returns how long the owner of an instance may send no heartbeats before a failover. If the user
   * has raised {@code advert_int} or {@code down_timer_adverts}, that is their product, as in
   * keepalived. Otherwise it is Handoff's default, and it is never less than that.
   */
  static Duration readToleratedPause(Directive nodeConfig, Directive instance, Remarks remarks) {
    double advertSeconds = readAdvertSeconds(instance, remarks);
    int missedAdverts = readMissedAdverts(nodeConfig, instance, remarks);
    Duration pause =
        Duration.ofMillis(10 * Math.round(advertSeconds * 100)).multipliedBy(missedAdverts);
    if (pause.compareTo(LinkDraft.DEFAULT_PAUSE) < 0) {
      remarks.add(
          Kind.CHANGED,
          instance,
          instance.word(1) + ": a failover after " + Durations.format(pause),
          "the import writes no time below %s, because a busy node would lose its groups: see 'link.timeout'"
              .formatted(Durations.format(LinkDraft.DEFAULT_PAUSE)));
      return LinkDraft.DEFAULT_PAUSE;
    }
    boolean raised = advertSeconds > 1 || missedAdverts > DEFAULT_MISSED_ADVERTS;
    return raised ? pause : LinkDraft.DEFAULT_PAUSE;
  }

  private static double readAdvertSeconds(Directive instance, Remarks remarks) {
    double seconds = 1;
    for (Directive line : instance.takeChildren("advert_int")) {
      if (line.word(1).matches("[0-9]{0,3}\\.[0-9]+|[0-9]{1,3}")) {
        seconds = Double.parseDouble(line.word(1));
      } else {
        remarks.add(
            Kind.CHANGED,
            line,
            "advert_int",
            "it is not a number of seconds, so the default applies");
      }
    }
    return seconds;
  }

  /** Returns the instance's {@code down_timer_adverts}, for which the global value is a default. */
  private static int readMissedAdverts(Directive nodeConfig, Directive instance, Remarks remarks) {
    List<Directive> lines = new ArrayList<>();
    nodeConfig
        .takeChildren("global_defs")
        .forEach(block -> lines.addAll(block.takeChildren("vrrp_down_timer_adverts")));
    lines.addAll(instance.takeChildren("down_timer_adverts"));
    int count = DEFAULT_MISSED_ADVERTS;
    for (Directive line : lines) {
      if (VrrpRole.isStrict(nodeConfig, instance)) {
        remarks.add(
            Kind.NOT_NEEDED,
            line,
            line.word(0),
            "keepalived ignores it for " + instance.word(1) + ", which is in strict mode");
      } else if (line.word(1).matches("0*([1-9][0-9]?|100)")) {
        count = Integer.parseInt(line.word(1));
      } else {
        remarks.add(
            Kind.CHANGED,
            line,
            line.word(0),
            "it is not a number from 1 to 100, so it is ignored, as by keepalived");
      }
    }
    return count;
  }
}
