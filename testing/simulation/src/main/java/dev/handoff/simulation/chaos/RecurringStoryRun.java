package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.simulation.client.Client;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.OpenAlerts;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Simulates and judges one {@link RecurringStory}. internals/faults.md describes the checks. Not
 * reusable.
 */
final class RecurringStoryRun {

  private static final Duration SETTLING = Duration.ofMinutes(3);
  private static final Duration STORY_LENGTH = Duration.ofHours(1);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  /** The average time from the power-on of a simulated machine until it can start a service. */
  private static final Duration BOOT_TIME = Duration.ofMillis(2500);

  private static final double SHARE_OF_FAILING_STORE_CALLS = 0.02;

  private final RecurringStory story;
  private final StoryCluster cluster;
  private final EventQueue queue;
  private final Machine firstOwner;
  private final OpenAlerts openPages = new OpenAlerts(OpenAlerts::isCritical);

  /**
   * The seed of the next series of faults. It is the same in every story and on both clouds, so
   * rows with the same faults can be compared.
   */
  private long nextSeed = 1000;

  /** Until when clients would get no answer if their addresses had stayed on the first owner. */
  private long downWithoutHandoffUntilNanos;

  private String holder;
  private Duration lost = Duration.ZERO;
  private Duration lostWithoutHandoff = Duration.ZERO;
  private Duration lostWithoutPage = Duration.ZERO;
  private int moves;
  private int pages;

  RecurringStoryRun(RecurringStory story, Provider provider, boolean recording) {
    this.story = story;
    ClusterSpec spec = story.spec().read(provider);
    cluster = new StoryCluster(story.name(), spec, provider, recording, List.of());
    queue = cluster.cloud().queue();
    holder = story.spec().firstOwner();
    firstOwner = cluster.machine(holder);
    cluster.watch(this::trackPages);
  }

  Played play() {
    cluster.play(() -> {
      setStartTimes();
      List<Client> clients = cluster.install(firstOwner.name());
      cluster.pass(SETTLING);
      if (findUnserved(clients).isEmpty() && pages == 0 && findHolder().equals(holder)) {
        playFaults(clients);
      } else {
        cluster.broken("begins-healthy", "the first owner does not serve, or a page was sent");
      }
    });
    return Played.of(story, lost, cluster.cloud().history()).withTotals(totals());
  }

  private void setStartTimes() {
    for (GroupSpec group : cluster.spec().groups()) {
      Duration time = story.spec().startTime(group.name());
      for (Service service : group.services()) {
        if (!(service.kind() instanceof ServiceType.InterfaceAddress)) {
          cluster.machines().forEach(machine -> machine.setStartTime(service, time));
        }
      }
    }
  }

  private void playFaults(List<Client> clients) {
    story.faults().forEach(this::schedule);
    for (long i = 0; i < STORY_LENGTH.dividedBy(SAMPLE_INTERVAL); i++) {
      cluster.pass(SAMPLE_INTERVAL);
      sample(clients);
    }
    if (!totals().isHarmlessOrPaged()) {
      cluster.broken(
          "harmless-or-paged",
          "clients have lost %d s while no page was open, and would have lost %d s without Handoff"
              .formatted(lostWithoutPage.toSeconds(), lostWithoutHandoff.toSeconds()));
    }
  }

  private void schedule(RecurringFault fault) {
    FaultKind kind = fault.kind();
    switch (fault.target()) {
      case NODE_A -> repeat(fault, length -> strikeNode(kind, cluster.machine("node-a"), length));
      case NODE_B -> repeat(fault, length -> strikeNode(kind, cluster.machine("node-b"), length));
      case EACH_NODE ->
          cluster
              .machines()
              .forEach(node -> repeat(fault, length -> strikeNode(kind, node, length)));
      case BOTH_AT_ONCE ->
          repeat(
              fault, length -> cluster.machines().forEach(node -> strikeNode(kind, node, length)));
      case OWNER -> repeat(fault, length -> strikeOwner(kind, length));
      case SOME_STORE_CALLS -> repeat(fault, length -> strikeStore(kind, length));
    }
  }

  /**
   * Begins a series of faults. Their times do not depend on what Handoff does.
   *
   * @param strike begins one fault of the given length
   */
  private void repeat(RecurringFault fault, Consumer<Duration> strike) {
    SeededRandom random = new SeededRandom(nextSeed++);
    Duration delay = random.between(Duration.ZERO, fault.gap().draw(random));
    queue.after(delay, () -> strikeAndRepeat(fault, strike, random));
  }

  private void strikeAndRepeat(
      RecurringFault fault, Consumer<Duration> strike, SeededRandom random) {
    Duration length = fault.length().draw(random);
    strike.accept(length);
    queue.after(
        length.plus(fault.gap().draw(random)), () -> strikeAndRepeat(fault, strike, random));
  }

  private void strikeNode(FaultKind kind, Machine node, Duration length) {
    if (node.equals(firstOwner)) {
      recordOutageWithoutHandoff(kind, length);
    }
    queue.after(length, cluster.inject(cluster.fault(kind, length), node));
  }

  /** Without Handoff the first owner would keep the load, so each of these faults would hit it. */
  private void strikeOwner(FaultKind kind, Duration length) {
    recordOutageWithoutHandoff(kind, length);
    queue.after(length, cluster.inject(cluster.fault(kind, length), cluster.machine(holder)));
  }

  private void strikeStore(FaultKind kind, Duration length) {
    cluster.disturbCloud(
        new Fault(kind, queue.nowNanos(), length.toNanos(), 0, 0, SHARE_OF_FAILING_STORE_CALLS, 0));
  }

  private void recordOutageWithoutHandoff(FaultKind kind, Duration length) {
    Duration startTime = story.spec().startTime("web");
    Duration outage =
        switch (kind) {
          case NODE_CRASH -> length.plus(BOOT_TIME).plus(startTime);
          case SERVICE_CRASH -> startTime;
          case NODE_FREEZE, PARTITION, DROPS_CLIENTS, GATEWAY_LOST -> length;
          // These faults strike only Handoff's own parts, so clients would not notice them.
          case BEACON_CRASH, CUT, FAILING_MONITORS -> Duration.ZERO;
          default -> throw new IllegalArgumentException("the cost of " + kind + " is unknown");
        };
    downWithoutHandoffUntilNanos =
        Math.max(downWithoutHandoffUntilNanos, queue.nowNanos() + outage.toNanos());
  }

  private void sample(List<Client> clients) {
    List<Client> unserved = findUnserved(clients);
    if (!unserved.isEmpty()) {
      lost = lost.plus(SAMPLE_INTERVAL);
    }
    if (unserved.stream().anyMatch(client -> !openPages.hasAnyAbout(client.group()))) {
      lostWithoutPage = lostWithoutPage.plus(SAMPLE_INTERVAL);
    }
    if (wouldBeDownWithoutHandoff()) {
      lostWithoutHandoff = lostWithoutHandoff.plus(SAMPLE_INTERVAL);
    }
    String newHolder = findHolder();
    if (!newHolder.equals(holder)) {
      holder = newHolder;
      moves++;
    }
  }

  /** The database elects its primary without Handoff too, and a replica cannot serve clients. */
  private boolean wouldBeDownWithoutHandoff() {
    return queue.nowNanos() < downWithoutHandoffUntilNanos
        || (story.spec() == RecurringSpec.FOLLOWS && !firstOwner.health().takesWrites());
  }

  private List<Client> findUnserved(List<Client> clients) {
    return clients.stream().filter(client -> !client.isServedSince(queue.nowNanos())).toList();
  }

  /** Returns the node that has the first address, or that had it last if no node has it now. */
  private String findHolder() {
    return cluster.holder().orElse(holder);
  }

  private void trackPages(Fact fact) {
    if (fact instanceof Fact.Received received) {
      openPages.receive(received.alert());
      if (OpenAlerts.isCritical(received.alert())) {
        pages++;
      }
    }
  }

  private HourlyTotals totals() {
    return new HourlyTotals(lost, lostWithoutHandoff, lostWithoutPage, moves, pages);
  }
}
