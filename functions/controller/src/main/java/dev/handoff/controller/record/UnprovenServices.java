package dev.handoff.controller.record;

import dev.handoff.events.Unproven;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The services whose new definitions have not worked on any node yet. The plans list these unproven
 * definitions, and the nodes do not count their failures, so that a definition that has never
 * worked cannot take down a working group.
 *
 * @param open the unproven definitions, with at most one entry for each service
 * @param passed the digests of proven definitions that a spec has dropped, newest first. If a later
 *     spec adds such a definition again, as a rename does, it is already proven
 * @param replacing the groups in which a two-step spec change replaces a service, while the second
 *     step is pending
 */
public record UnprovenServices(List<Entry> open, List<String> passed, List<String> replacing) {
  public static final UnprovenServices NONE = new UnprovenServices(List.of(), List.of(), List.of());

  public UnprovenServices {
    open = List.copyOf(open);
    passed = List.copyOf(passed);
    replacing = List.copyOf(replacing);
  }

  public UnprovenServices withOpen(List<Entry> entries) {
    return new UnprovenServices(entries, passed, replacing);
  }

  public UnprovenServices withReplacing(List<String> groups) {
    return new UnprovenServices(open, passed, groups);
  }

  /**
   * The unproven definitions of one service.
   *
   * @param since when the spec that introduced the definitions was applied
   * @param by who applied that spec, or null if unknown
   * @param ranNowhere whether the service's group has never run, so that there is no working group
   *     to protect
   */
  public record Entry(Unproven what, Instant since, @Nullable String by, boolean ranNowhere) {}

  /**
   * Returns the unproven definitions of a service, or empty if all of its definitions have worked
   * on some node.
   */
  public Optional<Entry> findEntry(String service) {
    return open.stream().filter(entry -> entry.what().service().equals(service)).findFirst();
  }

  /** Returns whether a service was added to its group, and has not run on any node since. */
  public boolean isAdded(String service) {
    return findEntry(service).filter(entry -> entry.what().added()).isPresent();
  }

  /** Returns whether a service has a monitor that has not passed on any node yet. */
  public boolean hasUnprovenMonitor(String service) {
    return findEntry(service).filter(entry -> !entry.what().monitors().isEmpty()).isPresent();
  }

  /** Returns whether a service is unproven and belongs to a group that has never run. */
  public boolean ranNowhere(String service) {
    return findEntry(service).filter(Entry::ranNowhere).isPresent();
  }

  /** Returns the unproven definitions, in the form in which the nodes' plans list them. */
  public List<Unproven> definitions() {
    return open.stream().map(Entry::what).toList();
  }
}
