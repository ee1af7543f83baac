package dev.handoff.simulation.node;

import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.KillReport;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.OnFailAction;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Well-formed beats that another process writes with a node's credentials. */
final class FalseBeats {

  private static final List<Long> EXTREMES =
      List.of(Long.MAX_VALUE, Long.MAX_VALUE - 1, Long.MIN_VALUE, -1L, 1L << 31, 1L << 53, 5_000L);

  private FalseBeats() {}

  /** Returns a real beat with extreme numbers in some of its fields. */
  static Beat extreme(Beat real, SeededRandom random) {
    long number = random.pick(EXTREMES);
    List<GroupReport> groups =
        random.chance(0.5)
            ? real.groups()
            : real.groups().stream()
                .map(g -> new GroupReport(g.group(), number, g.progress()))
                .toList();
    List<ResourceReport> resources =
        random.chance(0.7)
            ? real.resources()
            : real.resources().stream()
                .map(r ->
                    new ResourceReport(
                        r.resource(),
                        r.state(),
                        number,
                        null,
                        null,
                        null,
                        null,
                        r.neverPassed(),
                        r.proving(),
                        r.failingFor(),
                        r.restartAt()))
                .toList();
    return real.toBuilder()
        .sequence(random.chance(0.5) ? real.sequence() : random.pick(EXTREMES))
        .uptime(random.chance(0.7) ? real.uptime() : Duration.ofSeconds(number))
        .sent(random.chance(0.7) ? real.sent() : random.pick(List.of(Instant.MIN, Instant.MAX)))
        .urgent(true)
        .leaving(false)
        .planVersion(random.chance(0.7) ? real.planVersion() : number + "-0")
        .groups(groups)
        .resources(resources)
        .build();
  }

  /**
   * Returns a beat that also reports a failure, a kill and a group's progress under a name that
   * means something else in the spec, or nothing.
   */
  static Beat withFalseName(Beat beat, ClusterSpec spec, SeededRandom random) {
    String name =
        random.pick(
            Stream.concat(
                    Stream.of("invented", beat.node()), spec.groups().stream().map(GroupSpec::name))
                .filter(each -> beat.resource(each).isEmpty() && !spec.hasResource(each))
                .toList());
    ResourceReport failure =
        new ResourceReport(
            name,
            random.pick(List.of(ResourceReport.State.values())),
            1,
            null,
            new OnFailAction(random.pick(List.of(OnFail.BLOCK, OnFail.STOP, OnFail.STANDBY)), 1),
            null,
            null,
            null,
            false,
            null,
            null);
    KillReport kill = new KillReport(name, beat.uptime(), "no reason");
    GroupReport progress = new GroupReport("invented", 1, GroupReport.Progress.ACTIVE);
    return beat.toBuilder()
        .resources(append(beat.resources(), failure))
        .groups(append(beat.groups(), progress))
        .beacon(beat.beacon().withKills(append(beat.beacon().kills(), kill)))
        .build();
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  /**
   * Returns a real beat that reports the newest beats of its peers as their last ones.
   *
   * @param state what it says of its links to them, if it has any
   */
  static Beat accusing(Beat real, List<Beat> peers, LinkReport.State state) {
    List<MissedBeat> missed =
        peers.stream()
            .map(peer ->
                new MissedBeat(peer.node(), peer.boot(), peer.sequence(), Duration.ofHours(1)))
            .toList();
    return real.toBuilder()
        .urgent(true)
        .leaving(false)
        .missed(missed)
        .link(accusing(real.link(), peers, state))
        .build();
  }

  private static @Nullable LinkReport accusing(
      @Nullable LinkReport real, List<Beat> peers, LinkReport.State state) {
    return real == null
        ? null
        : new LinkReport(
            real.endpoint(),
            peers.stream()
                .map(peer ->
                    new LinkReport.Peer(
                        peer.node(), state, new BeatId(peer.boot(), peer.sequence())))
                .toList());
  }
}
