package dev.handoff.controller.record;

import dev.handoff.events.Unproven;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which definitions have passed on any node: all that the spec has, except those on
 * trial. <em>What has never worked takes nothing away.</em> The plans name the definitions on
 * trial, and the nodes do not count their failures.
 *
 * @param open at most one for each service
 * @param passed the digests of definitions that had passed when a spec dropped them, the newest
 *     first. A spec that brings one back, as a rename does, begins no trial
 * @param replacing between the two steps of a spec: the groups in which it replaces a service
 */
public record Trials(List<Trial> open, List<String> passed, List<String> replacing) {
  public static final Trials NONE = new Trials(List.of(), List.of(), List.of());

  public Trials {
    open = List.copyOf(open);
    passed = List.copyOf(passed);
    replacing = List.copyOf(replacing);
  }

  public Trials withOpen(List<Trial> trials) {
    return new Trials(trials, passed, replacing);
  }

  public Trials withReplacing(List<String> groups) {
    return new Trials(open, passed, groups);
  }

  /**
   * The trial of one service's new definitions.
   *
   * @param since when the spec was applied that brought them
   * @param by who applied it, if known
   * @param ranNowhere whether its group has yet to run, so that there is nothing to protect
   */
  public record Trial(Unproven what, Instant since, @Nullable String by, boolean ranNowhere) {}

  /** Returns the trial of a service; empty: all of its definition has passed. */
  public Optional<Trial> of(String service) {
    return open.stream().filter(trial -> trial.what().service().equals(service)).findFirst();
  }

  /** Returns whether a service was added to its group, and has not run on any node since. */
  public boolean isAdded(String service) {
    return of(service).filter(trial -> trial.what().added()).isPresent();
  }

  /** Returns whether a service is on trial in the first start of its group. */
  public boolean ranNowhere(String service) {
    return of(service).filter(Trial::ranNowhere).isPresent();
  }

  /** Returns what the plans say. */
  public List<Unproven> unproven() {
    return open.stream().map(Trial::what).toList();
  }
}
