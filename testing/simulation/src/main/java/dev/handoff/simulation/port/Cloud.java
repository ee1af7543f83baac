package dev.handoff.simulation.port;

import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.world.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The state behind all ports, and the active faults. */
public final class Cloud {

  /** The start time of every simulation. */
  public static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

  private static final Comparator<JournalEntry> ORDER =
      Comparator.comparingLong(JournalEntry::number)
          .thenComparingLong(entry -> entry.at().toEpochMilli());

  /** Functions take turns in so many processes, each of which learns by itself of a slow cloud. */
  private static final int PROCESSES = 3;

  private final Provider provider;
  private final EventQueue queue;
  private final ActiveFaults faults;
  private final History history;
  private final RecordStore records;
  private final AddressBook addresses;
  private final Power power;
  private boolean lags = true;
  private final Map<Long, AttemptTimeout> timeouts = new HashMap<>();
  private final InstanceBook instances = new InstanceBook();
  private final Map<String, Mailbox> mailboxes = new HashMap<>();
  private final Map<String, NavigableSet<JournalEntry>> journal = new HashMap<>();

  /** Switches machines. */
  public interface Power {

    /** Asks for a machine to be switched off; it is some time later. */
    void off(String cluster, String node);

    boolean isOff(String cluster, String node);
  }

  /**
   * Creates an empty cloud.
   *
   * @param provider the provider to simulate
   * @param swapsBlindly a planted bug: the store does not compare versions
   */
  public Cloud(
      Provider provider,
      EventQueue queue,
      ActiveFaults faults,
      History history,
      Power power,
      boolean swapsBlindly) {
    this.provider = provider;
    this.queue = queue;
    this.faults = faults;
    this.history = history;
    this.power = power;
    this.records = new RecordStore(history, swapsBlindly);
    this.addresses = new AddressBook(history, queue);
  }

  /** Returns the simulated provider. */
  public Provider provider() {
    return provider;
  }

  /**
   * Lets each accepted move take effect with its answer, for a measurement. Otherwise half of them
   * do so up to 5 s later.
   */
  public void moveWithoutLag() {
    lags = false;
  }

  boolean lags() {
    return lags;
  }

  public EventQueue queue() {
    return queue;
  }

  public ActiveFaults faults() {
    return faults;
  }

  public History history() {
    return history;
  }

  public RecordStore records() {
    return records;
  }

  public AddressBook addresses() {
    return addresses;
  }

  public InstanceBook instances() {
    return instances;
  }

  /** Returns the timeout of the process that runs a function. */
  AttemptTimeout timeoutOf(long function) {
    Duration usual = Duration.ofSeconds(provider == Provider.AWS ? 3 : 2);
    return timeouts.computeIfAbsent(function % PROCESSES, _ -> new AttemptTimeout(usual));
  }

  Power power() {
    return power;
  }

  /** The key of a node's items. */
  public static String key(ClusterSpec spec, NodeSpec node) {
    return spec.cluster() + "/" + node.name();
  }

  public Mailbox mailbox(String key) {
    return mailboxes.computeIfAbsent(key, k -> new Mailbox());
  }

  public NavigableSet<JournalEntry> journal(String cluster) {
    return journal.computeIfAbsent(cluster, c -> new TreeSet<>(ORDER));
  }

  Instant wallClock() {
    return BEGINNING.plusNanos(queue.nowNanos());
  }
}
