package dev.handoff.simulation.replay;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The controller's reactions: the journal entries that are outcomes, each with the external event
 * that caused it.
 *
 * @param answers outcomes by the event that caused them
 * @param unasked outcomes without an external cause, such as those of an expiry, in time order
 */
record Outcomes(Map<Occurrence, List<JournalEntry>> answers, List<JournalEntry> unasked) {

  /** An outcome that names no cause is attributed to an event within this time before it. */
  private static final Duration PROMPT = Duration.ofMinutes(2);

  /** Attributes each outcome of a journal. */
  static Outcomes of(List<JournalEntry> entries, List<Occurrence> occurrences) {
    Map<Occurrence, List<JournalEntry>> answers = new HashMap<>();
    List<JournalEntry> unasked = new ArrayList<>();
    for (JournalEntry entry : outcomes(entries)) {
      Occurrence occurrence = findCause(entry, occurrences);
      if (occurrence == null) {
        unasked.add(entry);
      } else {
        answers.computeIfAbsent(occurrence, o -> new ArrayList<>()).add(entry);
      }
    }
    return new Outcomes(answers, unasked);
  }

  List<JournalEntry> of(Occurrence occurrence) {
    return answers.getOrDefault(occurrence, List.of());
  }

  private static List<JournalEntry> outcomes(List<JournalEntry> entries) {
    Set<Long> unfinished =
        HandoverFinder.of(entries).stream()
            .filter(handover -> handover.to() != null && !handover.reachedItsNode())
            .map(Handover::entry)
            .collect(Collectors.toSet());
    List<JournalEntry> outcomes = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      JournalEntry entry = entries.get(i);
      boolean isOutcome =
          switch (entry.details()) {
            case ClusterEvent.OwnerChanged _,
                ClusterEvent.GroupStopped _,
                ClusterEvent.GroupPartiallyActive _,
                ClusterEvent.Held _,
                ClusterEvent.HoldEnded _,
                ClusterEvent.ResourceRecovered _,
                ClusterEvent.StartFailed _ ->
                true;
            case ClusterEvent.HandoverBegun _ -> unfinished.contains(entry.number());
            case ClusterEvent.ResourceFailed h ->
                !isAnswered(h, entries.subList(i + 1, entries.size()));
            case ClusterEvent.SpecApplied _,
                ClusterEvent.OperatorActed _,
                ClusterEvent.ClusterDestroyed _,
                ClusterEvent.NodeReturned _,
                ClusterEvent.NodeSilent _,
                ClusterEvent.ProbeChanged _,
                ClusterEvent.NodeLeft _,
                ClusterEvent.WarningRaised _,
                ClusterEvent.WarningCleared _,
                ClusterEvent.FallbackBegun _,
                ClusterEvent.FallbackEnded _,
                ClusterEvent.MemberChanged _,
                ClusterEvent.ConstraintExpiring _,
                ClusterEvent.AddressMoveRefused _,
                ClusterEvent.DriftFound _ ->
                false;
          };
      if (isOutcome) {
        outcomes.add(entry);
      }
    }
    return outcomes;
  }

  /** Whether the result of a failure has its own entry. */
  private static boolean isAnswered(ClusterEvent.ResourceFailed failed, List<JournalEntry> after) {
    for (JournalEntry entry : after) {
      switch (entry.details()) {
        case ClusterEvent.ResourceFailed h when isOf(failed, h.resource(), h.node()) -> {
          return false;
        }
        case ClusterEvent.ResourceRecovered h when isOf(failed, h.resource(), h.node()) -> {
          return true;
        }
        case ClusterEvent.HandoverBegun h when isBecauseOf(h.cause(), failed) -> {
          return true;
        }
        case ClusterEvent.GroupStopped h when isBecauseOf(h.cause(), failed) -> {
          return true;
        }
        default -> {}
      }
    }
    return false;
  }

  private static boolean isOf(ClusterEvent.ResourceFailed failed, String resource, String node) {
    return failed.resource().equals(resource) && failed.node().equals(node);
  }

  private static boolean isBecauseOf(Cause cause, ClusterEvent.ResourceFailed failed) {
    return switch (cause) {
      case Cause.ServiceFailed c -> isOf(failed, c.resource(), c.node());
      case Cause.FailureDemands c -> isOf(failed, c.resource(), c.node());
      default -> false;
    };
  }

  /** The newest occurrence that the entry names as its cause, or else that it came right after. */
  private static @Nullable Occurrence findCause(JournalEntry entry, List<Occurrence> occurrences) {
    Cause cause = cause(entry.details());
    Occurrence newest = null;
    for (Occurrence occurrence : occurrences.reversed()) {
      if (occurrence.at().isAfter(entry.at())) {
        continue;
      }
      if (newest == null) {
        newest = occurrence;
      }
      if (cause == null ? isAbout(entry.details(), occurrence) : isNamed(cause, occurrence)) {
        return occurrence;
      }
    }
    boolean prompt =
        newest != null && Duration.between(newest.at(), entry.at()).compareTo(PROMPT) < 0;
    return prompt ? newest : null;
  }

  private static @Nullable Cause cause(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.OwnerChanged h -> h.cause();
      case ClusterEvent.HandoverBegun h -> h.cause();
      case ClusterEvent.GroupStopped h -> h.cause();
      case ClusterEvent.GroupPartiallyActive h -> h.cause();
      default -> null;
    };
  }

  private static boolean isAbout(ClusterEvent event, Occurrence occurrence) {
    return switch (event) {
      case ClusterEvent.ResourceFailed h -> isFailure(occurrence, h.resource(), h.node());
      case ClusterEvent.ResourceRecovered h -> isFailure(occurrence, h.resource(), h.node());
      case ClusterEvent.StartFailed h ->
          occurrence instanceof Occurrence.StartFails o && o.node().equals(h.node());
      default -> false;
    };
  }

  private static boolean isFailure(Occurrence occurrence, String resource, String node) {
    return switch (occurrence) {
      case Occurrence.ServiceFails o -> o.resource().equals(resource) && o.node().equals(node);
      case Occurrence.StartFails o -> o.target().equals(resource) && o.node().equals(node);
      default -> false;
    };
  }

  private static boolean isNamed(Cause cause, Occurrence occurrence) {
    return switch (cause) {
      case Cause.ServiceFailed c -> isFailure(occurrence, c.resource(), c.node());
      case Cause.FailureDemands c -> isFailure(occurrence, c.resource(), c.node());
      case Cause.StartFailed c ->
          occurrence instanceof Occurrence.StartFails o && o.node().equals(c.node());
      case Cause.NodeSilent c -> goes(occurrence, c.node());
      case Cause.NodeIsolated c -> goes(occurrence, c.node());
      case Cause.NodeLeft c -> goes(occurrence, c.node());
      case Cause.NodeRebooted c ->
          switch (occurrence) {
            case Occurrence.NodeComes o -> o.node().equals(c.node());
            case Occurrence.NodeReboots o -> o.node().equals(c.node());
            default -> false;
          };
      case Cause.NodeStandby c -> isCommand(occurrence, new OperatorCommand.Standby(c.node()));
      case Cause.Operator c ->
          occurrence instanceof Occurrence.Commanded o && c.isResultOf(o.command());
      case Cause.Drift _ -> occurrence instanceof Occurrence.AddressStrays;
      case Cause.FirstStart _,
          Cause.AddressRefused _,
          Cause.NewAddress _,
          Cause.NodeDraining _,
          Cause.NodeTerminated _,
          Cause.FallbackEnded _,
          Cause.CalledOff _,
          Cause.Follows _,
          Cause.BetterNode _,
          Cause.NodeEligible _,
          Cause.NoEligibleNode _,
          Cause.TargetRoleStopped _,
          Cause.StopAll _ ->
          false;
    };
  }

  private static boolean goes(Occurrence occurrence, String node) {
    return occurrence instanceof Occurrence.NodeGoes o && o.node().equals(node);
  }

  private static boolean isCommand(Occurrence occurrence, OperatorCommand command) {
    return occurrence instanceof Occurrence.Commanded o && o.command().equals(command);
  }
}
