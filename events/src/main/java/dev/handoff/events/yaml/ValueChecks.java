package dev.handoff.events.yaml;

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

  void form(String what, String text, Forms form) {
    if (!form.matches(text)) {
      wrong(what + " cannot be " + Problems.quoted(text), form.allowed());
    }
  }

  void optional(String what, @Nullable String text, Forms form) {
    if (text != null) {
      form(what, text, form);
    }
  }

  void ipv4(String what, String text) {
    if (!Networks.IPV4.matcher(text).matches()) {
      wrong(what + " cannot be " + Problems.quoted(text), "an IPv4 address");
    }
  }

  void within(String what, Duration duration, Duration min, Duration max) {
    if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      wrong(
          what + " cannot be " + duration,
          "from " + Durations.format(min) + " to " + Durations.format(max));
    }
  }

  void notEmpty(String what, List<?> list) {
    if (list.isEmpty()) {
      wrong(what + " must not be empty", "at least one");
    }
  }

  void unique(String kind, List<String> names) {
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      if (!seen.add(name)) {
        wrong(kind + " " + Problems.quoted(name) + " is declared twice", "names must be unique");
      }
    }
  }

  void wrong(String what, String allowed) {
    problems.add(Place.START, what, allowed);
  }

  void port(String what, int port) {
    if (port < 1 || port > Networks.MAX_PORT) {
      wrong(what + " has port " + port, "from 1 to " + Networks.MAX_PORT);
    }
  }
}
