package dev.handoff.controller;

import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Visits every state of a small cluster that a bounded number of events can reach, breadth first,
 * with the production code in every step. A state is reached by replaying its events. It is
 * identified by all that later steps depend on: the record, the orders, the nodes and the cloud.
 * Times are compared by age, up to {@link #FORGOTTEN}, and epochs relative to the group's.
 */
final class Explorer {

  /** Longer than every timeout of the explored specs but the window of moves. */
  private static final Duration FORGOTTEN = Duration.ofSeconds(20);

  private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
  private static final Pattern EPOCH = Pattern.compile("epoch=(\\d+)");
  private static final Pattern COUNTERS = Pattern.compile("(sequence|revision|number)=\\d+");

  private final ClusterSpec spec;
  private final List<Trouble> problems;
  private final Set<String> seen = new HashSet<>();
  private long steps;

  Explorer(ClusterSpec spec, List<Trouble> problems) {
    this.spec = spec;
    this.problems = problems;
  }

  /** How many different states were visited. */
  int states() {
    return seen.size();
  }

  /** How many steps were taken, including those to known states. */
  long steps() {
    return steps;
  }

  /**
   * Visits all states within so many events.
   *
   * @throws AssertionError if a state violates an invariant; it lists the events
   */
  void explore(int depth) {
    List<List<Trouble>> frontier = List.of(List.of());
    for (int level = 0; level < depth; level++) {
      List<List<Trouble>> next = new ArrayList<>();
      for (List<Trouble> path : frontier) {
        for (Trouble problem : problems) {
          List<Trouble> longer = new ArrayList<>(path);
          longer.add(problem);
          if (isNew(longer)) {
            next.add(longer);
          }
        }
      }
      frontier = next;
    }
  }

  private boolean isNew(List<Trouble> path) {
    steps++;
    TestCluster cluster = TestCluster.serving(spec);
    Promises promises = new Promises(cluster);
    try {
      for (Trouble problem : path) {
        problem.happen(cluster);
        promises.checkSafety();
      }
      if (!seen.add(fingerprint(cluster))) {
        return false;
      }
      promises.heal();
      promises.checkServed();
      return true;
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("after " + path + ": " + e.getMessage(), e);
    }
  }

  private static String fingerprint(TestCluster cluster) {
    var record = cluster.record();
    StringBuilder state = new StringBuilder();
    state.append(record.groups()).append(record.nodes()).append(record.constraints());
    state.append(record.maintenance()).append(record.hold()).append(record.graceSince());
    cluster.spec.nodes().forEach(node -> state.append(cluster.channel.orders(cluster.spec, node)));
    state.append(cluster.actors).append(cluster.addresses).append(cluster.store);
    String aged =
        INSTANT.matcher(state).replaceAll(found -> age(found.group(), cluster.clock.now()));
    long epoch = cluster.group().epoch();
    String relative =
        EPOCH
            .matcher(aged)
            .replaceAll(found -> "epoch=" + (Long.parseLong(found.group(1)) - epoch));
    return COUNTERS.matcher(relative).replaceAll(found -> Matcher.quoteReplacement(found.group(1)));
  }

  private static String age(String instant, Instant now) {
    Duration age = Duration.between(Instant.parse(instant), now);
    return age.compareTo(FORGOTTEN) > 0 ? "long ago" : age.toString();
  }
}
