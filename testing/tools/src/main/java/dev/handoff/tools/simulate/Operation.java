package dev.handoff.tools.simulate;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.UnsupportedFeatureException;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One entry of a resource's history on a node ({@code lrm_rsc_op}). */
record Operation(
    Element entry,
    String task,
    String key,
    boolean lastFailure,
    long interval,
    int rc,
    int targetRc,
    Status status,
    long callId,
    @Nullable Instant lastChange) {

  private static final Pattern TRANSITION_KEY = Pattern.compile("-?\\d+:-?\\d+:(-?\\d+):.*");

  /** The execution status. */
  enum Status {
    PENDING,
    DONE,
    ERROR,
    ERROR_HARD,
    ERROR_FATAL,
    NOT_INSTALLED,
    OTHER_ERROR
  }

  static Operation read(Element element)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    String id = element.requireAttribute("id");

    return new Operation(
        element,
        element.requireAttribute("operation"),
        element.get("operation_key", id),
        id.endsWith("_last_failure_0"),
        Numbers.read(element.settings(), "interval", 0),
        rc(element),
        targetRc(element),
        status(element),
        Numbers.read(element.settings(), "call-id", -1),
        Numbers.readTime(element, "last-rc-change"));
  }

  static int rc(Element element) throws MalformedConfigurationException {
    return (int) Numbers.read(element.settings(), "rc-code", 0);
  }

  /** Returns the expected return code, or -1 if unknown. */
  static int targetRc(Element element) {
    String key = element.get("transition-key");
    if (key == null) {
      return -1;
    }
    Matcher matcher = TRANSITION_KEY.matcher(key);
    return matcher.matches() ? Score.of(Long.parseLong(matcher.group(1))).value() : -1;
  }

  private static Status status(Element element)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    long status = Numbers.read(element.settings(), "op-status", -2);
    return switch ((int) status) {
      case -1 -> Status.PENDING;
      case 0 -> Status.DONE;
      case 4 -> Status.ERROR;
      case 5, 10, 11 -> Status.ERROR_HARD;
      case 6 -> Status.ERROR_FATAL;
      case 7 -> Status.NOT_INSTALLED;
      case 2, 3, 8, 9 -> Status.OTHER_ERROR;
      default ->
          throw new UnsupportedFeatureException(
              "op-status %s".formatted(element.get("op-status", "missing")));
    };
  }

  boolean isProbe() {
    return interval == 0 && task.equals("monitor");
  }

  /** Returns whether a probe found that the resource cannot run there. */
  boolean isMaskable() {
    return isProbe() && (rc == 5 || rc == 2 || status == Status.NOT_INSTALLED);
  }
}
