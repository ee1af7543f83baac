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

/** The line that an evaluation leaves in the log. */
final class EvaluationLine {

  /** Maximum number of stack frames in a line. */
  private static final int MAX_FRAMES = 12;

  private EvaluationLine() {}

  /** Logs the result of an evaluation, unless it was scheduled and found nothing to do. */
  static void write(EventLog log, String cluster, Trigger trigger, Outcome outcome) {
    Map<String, Object> members = members(cluster, trigger);
    switch (outcome) {
      case Outcome.Evaluated evaluated -> {
        if (trigger != Trigger.SCHEDULE || shouldLog(evaluated)) {
          members.put("groups", groups(evaluated));
          members.put("errors", evaluated.errors());
          log.info("evaluated", members);
        }
      }
      case Outcome.Destroyed destroyed -> {
        members.put("disposal", destroyed.deletionPolicy().describe());
        log.info("destroyed", members);
      }
      case Outcome.NoCluster _ -> log.info("no-such-cluster", members);
      case Outcome.RecordMissing missing -> {
        members.put("errors", List.of(missing.describe()));
        log.error("evaluated", members);
      }
      case Outcome.Overtaken _ -> log.info("overtaken", members);
      case Outcome.TooLarge(String detail) -> {
        members.put("detail", detail);
        log.error("record-too-large", members);
      }
      case Outcome.Unavailable(String detail) -> {
        members.put("detail", detail);
        log.error("unavailable", members);
      }
    }
  }

  /** Logs that an evaluation ended with an unexpected exception. */
  static void crashed(EventLog log, String cluster, Trigger trigger, ExecutionException e) {
    Map<String, Object> members = members(cluster, trigger);
    Throwable cause = e.getCause() == null ? e : e.getCause();
    members.put("detail", cause.toString());
    members.put(
        "stack",
        Arrays.stream(cause.getStackTrace()).limit(MAX_FRAMES).map(Object::toString).toList());
    log.error("evaluation-failed", members);
  }

  private static Map<String, Object> members(String cluster, Trigger trigger) {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("cluster", cluster);
    members.put("trigger", Kebab.of(trigger));
    return members;
  }

  private static boolean shouldLog(Outcome.Evaluated evaluated) {
    Decision decision = evaluated.decision();
    return !evaluated.errors().isEmpty()
        || (decision != null
            && decision.steps().values().stream().anyMatch(s -> !(s instanceof Step.NoChange)));
  }

  /** Returns the groups with a step or a hold. All others are unchanged. */
  private static Map<String, Object> groups(Outcome.Evaluated evaluated) {
    Map<String, Object> groups = new TreeMap<>();
    evaluated
        .record()
        .groups()
        .forEach((name, group) -> {
          Step step = step(evaluated, name);
          if (step != null || group.hold() != null || group.phase().handoverUnderWay() != null) {
            groups.put(name, group(group, step));
          }
        });
    return groups;
  }

  /** Returns the group's step; null: it is unchanged. */
  private static @Nullable Step step(Outcome.Evaluated evaluated, String group) {
    Decision decision = evaluated.decision();
    Step step = decision == null ? null : decision.steps().get(group);
    return step instanceof Step.NoChange ? null : step;
  }

  private static Map<String, Object> group(Assignment group, @Nullable Step step) {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("owner", group.owner());
    members.put("epoch", group.epoch());
    members.put("phase", Kebab.of(group.phase().getClass()));
    Phase.Handover handover = group.phase().handoverUnderWay();
    if (handover != null) {
      members.put("cause", handover.cause().describe());
    }
    if (group.hold() != null) {
      members.put("hold", group.hold().describe());
    }
    if (step != null) {
      members.put("step", Kebab.of(step.getClass()));
    }
    return members;
  }
}
