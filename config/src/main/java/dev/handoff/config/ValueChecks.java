package dev.handoff.config;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks of single values that did not come through the reader, and so have no lines. */
record ValueChecks(Problems problems) {

  static final Duration YEAR = Duration.ofDays(365);

  /** Returns all errors, one per line. */
  List<String> found() {
    return problems.sorted().stream()
        .map(problem ->
            problem.allowed().isEmpty()
                ? problem.wrong()
                : problem.wrong() + " (" + problem.allowed() + ")")
        .toList();
  }

  /** How often nodes send heartbeats, and what their absence means. */
  void timing(BeatSpec beat, Isolation isolation) {
    within("beat interval", beat.interval(), ClusterReader.MIN_DURATION, Duration.ofMinutes(1));
    within("beat timeout", beat.timeout(), ClusterReader.MIN_DURATION, ClusterReader.HOUR);
    LinkSpec link = beat.link();
    if (link != null) {
      port("link port", link.port());
      within("link interval", link.interval(), ClusterReader.MIN_LINK_INTERVAL, ClusterReader.HOUR);
      within("link timeout", link.timeout(), ClusterReader.MIN_DURATION, ClusterReader.HOUR);
    }
    if (isolation.action() != Isolation.Action.IGNORE) {
      within("isolation after", isolation.after(), ClusterReader.MIN_DURATION, YEAR);
    }
  }

  void checkFormat(String what, String text, Formats checkFormat) {
    if (!checkFormat.matches(text)) {
      report(what + " cannot be " + Problems.quoted(text), checkFormat.allowed());
    }
  }

  void optional(String what, @Nullable String text, Formats checkFormat) {
    if (text != null) {
      checkFormat(what, text, checkFormat);
    }
  }

  void ipv4(String what, String text) {
    if (!Networks.IPV4.matcher(text).matches()) {
      report(what + " cannot be " + Problems.quoted(text), "an IPv4 address");
    }
  }

  void within(String what, Duration duration, Duration min, Duration max) {
    if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      report(
          what + " cannot be " + duration,
          "from " + Durations.format(min) + " to " + Durations.format(max));
    }
  }

  void notEmpty(String what, List<?> list) {
    if (list.isEmpty()) {
      report(what + " must not be empty", "at least one");
    }
  }

  void unique(String kind, List<String> names) {
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      if (!seen.add(name)) {
        report(kind + " " + Problems.quoted(name) + " is declared twice", "names must be unique");
      }
    }
  }

  void report(String what, String allowed) {
    problems.add(Place.START, what, allowed);
  }

  void port(String what, int port) {
    if (port < 1 || port > Networks.MAX_PORT) {
      report(what + " has port " + port, "from 1 to " + Networks.MAX_PORT);
    }
  }
}
