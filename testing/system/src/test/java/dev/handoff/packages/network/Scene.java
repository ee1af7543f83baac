package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.packages.network.Clients.Answer;
import dev.handoff.packages.network.Sampler.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Records the actions and observations of one test case. */
final class Scene {

  private static final double MILLI = 1e6;

  private final Stage stage;
  private final String title;
  private final Node holder;
  private final Node other;
  private final long began = System.nanoTime();
  private final long firstEntry;
  private final long epoch;
  private final List<String> actions = new ArrayList<>();

  Scene(Stage stage, String title, Node holder, Node other) {
    this.stage = stage;
    this.title = title;
    this.holder = holder;
    this.other = other;
    firstEntry = stage.control().record().alerting().nextEntry();
    epoch = stage.control().assignment().epoch();
  }

  /** The node that served when the case began. */
  Node holder() {
    return holder;
  }

  Node other() {
    return other;
  }

  /** Records the next action. */
  void recordAction(String description) {
    actions.add("%6.0f ms  ".formatted((System.nanoTime() - began) / MILLI) + description);
  }

  long failures() {
    return events().stream().filter(ClusterEvent.ResourceFailed.class::isInstance).count();
  }

  List<ClusterEvent> events() {
    return stage.control().journalFrom(firstEntry).stream().map(JournalEntry::details).toList();
  }

  boolean hasMoved() {
    return stage.control().servesOn(other.name());
  }

  /** Returns the nodes that answered clients, in order, without consecutive duplicates. */
  List<String> answered() {
    List<String> nodes = new ArrayList<>();
    for (Answer answer : stage.clients().since(began)) {
      if (nodes.isEmpty() || !nodes.getLast().equals(answer.node())) {
        nodes.add(answer.node());
      }
    }
    return nodes;
  }

  /** Asserts that the group and the address never moved. */
  void assertNotMoved() {
    report();
    assertEquals(List.of(stage.bit(holder)), path(), this::seen);
    assertEquals(epoch, stage.control().assignment().epoch(), this::seen);
    assertTrue(
        events().stream().noneMatch(ClusterEvent.HandoverBegun.class::isInstance), this::seen);
    assertEquals(List.of(holder.name()), answered(), this::seen);
  }

  /**
   * Asserts that the address stayed with its node, and that no failure was counted. The address can
   * return between two samples, so they need not show a gap.
   */
  void assertRestored() {
    report();
    assertTrue(List.of(stage.bit(holder), Sampler.NONE).containsAll(path()), this::seen);
    assertEquals(epoch, stage.control().assignment().epoch(), this::seen);
    assertEquals(0, failures(), this::seen);
  }

  /** Asserts that the address moved once, without overlap, and that clients followed. */
  void assertMoved() {
    report();
    int from = stage.bit(holder);
    int to = stage.bit(other);
    assertEquals(List.of(from, Sampler.NONE, to), path(), this::seen);
    assertEquals(epoch + 1, stage.control().assignment().epoch(), this::seen);
    assertEquals(List.of(holder.name(), other.name()), answered(), this::seen);
    assertEquals(other.name(), stage.control().addressAt(), this::seen);
  }

  /** Returns the samples without consecutive duplicates. */
  private List<Integer> path() {
    List<Integer> path = new ArrayList<>();
    for (Sample sample : samples()) {
      if (path.isEmpty() || path.getLast() != sample.on()) {
        path.add(sample.on());
      }
    }
    return path;
  }

  private List<Sample> samples() {
    return stage.sampler().since(began);
  }

  private void report() {
    System.out.println(seen());
    stage.note(row());
  }

  /** Returns the longest gap between successful responses. */
  private double clientGap() {
    long longest = 0;
    long before = began;
    for (long answered :
        stage.clients().since(began).stream().mapToLong(Answer::answered).sorted().toArray()) {
      longest = Math.max(longest, answered - before);
      before = answered;
    }
    return longest / MILLI;
  }

  private double spent(int on) {
    double total = 0;
    List<Sample> samples = samples();
    for (int i = 1; i < samples.size(); i++) {
      if (samples.get(i - 1).on() == on) {
        total += samples.get(i).at() - samples.get(i - 1).at();
      }
    }
    return total / MILLI;
  }

  private double coarsest() {
    long longest = 0;
    List<Sample> samples = samples();
    for (int i = 1; i < samples.size(); i++) {
      longest = Math.max(longest, samples.get(i).at() - samples.get(i - 1).at());
    }
    return longest / MILLI;
  }

  private String row() {
    return String.format(
        Locale.ROOT,
        "| %s | %s | %.0f ms | %.0f ms | %.0f ms | %d, %.0f ms |",
        title,
        stage.names(path()),
        clientGap(),
        spent(Sampler.NONE),
        spent(Sampler.BOTH),
        samples().size(),
        coarsest());
  }

  /** Formats all observations. */
  String seen() {
    List<String> lines = new ArrayList<>();
    lines.add("== " + title + ", served by " + holder.name());
    actions.forEach(recordAction -> lines.add("   done " + recordAction));
    events().forEach(event -> lines.add("   told " + event));
    lines.add("   seen the address on " + stage.names(path()));
    lines.add("   seen answers of " + String.join(", then ", answered()));
    lines.add("   " + row());
    return String.join("\n", lines);
  }
}
