package dev.handoff.controller.record;

import dev.handoff.events.Unproven;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The services whose definitions have not passed on any node yet. All others of the spec have.
 * <em>What has never worked takes nothing away.</em> The plans name the unproven definitions, and
 * the nodes do not count their failures.
 *
 * @param open at most one for each service
 * @param passed the digests of definitions that had passed when a spec dropped them, the newest
 *     first. If a spec brings one back, as a rename does, it is proven already
 * @param replacing between the two steps of a spec: the groups in which it replaces a service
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
   * The new definitions of one service.
   *
   * @param since when the spec was applied that brought them
   * @param by who applied it, if known
   * @param ranNowhere whether its group has yet to run, so that there is nothing to protect
   */
  public record Entry(Unproven what, Instant since, @Nullable String by, boolean ranNowhere) {}

  /** Returns the entry of a service; empty: all of its definition has passed. */
  public Optional<Entry> findEntry(String service) {
    return open.stream().filter(entry -> entry.what().service().equals(service)).findFirst();
  }

  /** Returns whether a service was added to its group, and has not run on any node since. */
  public boolean isAdded(String service) {
    return findEntry(service).filter(entry -> entry.what().added()).isPresent();
  }

  /** Returns whether a service is unproven in the first start of its group. */
  public boolean ranNowhere(String service) {
    return findEntry(service).filter(Entry::ranNowhere).isPresent();
  }

  /** Returns what the plans say. */
  public List<Unproven> definitions() {
    return open.stream().map(Entry::what).toList();
  }
}
