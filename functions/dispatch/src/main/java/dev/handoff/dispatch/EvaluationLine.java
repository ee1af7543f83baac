package dev.handoff.dispatch;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.text.Kebab;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Writes the log line that summarizes an evaluation. */
final class EvaluationLine {

  /** Maximum number of stack frames in a line. */
  private static final int MAX_FRAMES = 12;

  private EvaluationLine() {}

  /** Logs the result of an evaluation, unless it was scheduled and found nothing to do. */
  static void logOutcome(EventLog log, String cluster, Trigger trigger, Outcome outcome) {
    Map<String, Object> fields = commonLogFields(cluster, trigger);
    switch (outcome) {
      case Outcome.Evaluated evaluated -> {
        if (trigger != Trigger.SCHEDULE || hasErrorsOrChanges(evaluated)) {
          fields.put("groups", logFieldsByGroup(evaluated));
          fields.put("errors", evaluated.errors());
          log.info("evaluated", fields);
        }
      }
      case Outcome.Destroyed destroyed -> {
        fields.put("disposal", destroyed.deletionPolicy().describe());
        log.info("destroyed", fields);
      }
      case Outcome.NoCluster _ -> log.info("no-such-cluster", fields);
      case Outcome.RecordMissing missing -> {
        fields.put("errors", List.of(missing.describe()));
        log.error("evaluated", fields);
      }
      case Outcome.Overtaken _ -> log.info("overtaken", fields);
      case Outcome.TooLarge(String detail) -> {
        fields.put("detail", detail);
        log.error("record-too-large", fields);
      }
      case Outcome.Unavailable(String detail) -> {
        fields.put("detail", detail);
        log.error("unavailable", fields);
      }
    }
  }

  /** Logs that an evaluation ended with an unexpected exception. */
  static void logCrash(EventLog log, String cluster, Trigger trigger, ExecutionException e) {
    Map<String, Object> fields = commonLogFields(cluster, trigger);
    Throwable cause = e.getCause() == null ? e : e.getCause();
    fields.put("detail", cause.toString());
    fields.put(
        "stack",
        Arrays.stream(cause.getStackTrace()).limit(MAX_FRAMES).map(Object::toString).toList());
    log.error("evaluation-failed", fields);
  }

  private static Map<String, Object> commonLogFields(String cluster, Trigger trigger) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("cluster", cluster);
    fields.put("trigger", Kebab.of(trigger));
    return fields;
  }

  private static boolean hasErrorsOrChanges(Outcome.Evaluated evaluated) {
    Decision decision = evaluated.decision();
    return !evaluated.errors().isEmpty()
        || (decision != null
            && decision.steps().values().stream().anyMatch(s -> !(s instanceof Step.NoChange)));
  }

  /**
   * Returns the log fields of each group that this evaluation changes, that is on hold, or that is
   * being handed over. Other groups are omitted.
   */
  private static Map<String, Object> logFieldsByGroup(Outcome.Evaluated evaluated) {
    Map<String, Object> groups = new TreeMap<>();
    evaluated
        .record()
        .groups()
        .forEach((name, group) -> {
          Step step = findStepForGroup(evaluated, name);
          if (step != null || group.hold() != null || group.phase().handoverUnderWay() != null) {
            groups.put(name, groupLogFields(group, step));
          }
        });
    return groups;
  }

  /**
   * Returns the step that the evaluation decided for a group, or null if the group is unchanged.
   */
  private static @Nullable Step findStepForGroup(Outcome.Evaluated evaluated, String group) {
    Decision decision = evaluated.decision();
    Step step = decision == null ? null : decision.steps().get(group);
    return step instanceof Step.NoChange ? null : step;
  }

  private static Map<String, Object> groupLogFields(Assignment group, @Nullable Step step) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("owner", group.owner());
    fields.put("epoch", group.epoch());
    fields.put("phase", Kebab.of(group.phase().getClass()));
    Phase.Handover handover = group.phase().handoverUnderWay();
    if (handover != null) {
      fields.put("cause", handover.cause().describe());
    }
    if (group.hold() != null) {
      fields.put("hold", group.hold().describe());
    }
    if (step != null) {
      fields.put("step", Kebab.of(step.getClass()));
    }
    return fields;
  }
}
