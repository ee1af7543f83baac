package dev.handoff.simulation.chaos;

import static dev.handoff.simulation.chaos.RecurringFault.Seconds.between;
import static dev.handoff.simulation.chaos.RecurringFault.Seconds.exactly;
import static dev.handoff.simulation.chaos.RecurringFault.Target.BOTH_AT_ONCE;
import static dev.handoff.simulation.chaos.RecurringFault.Target.EACH_NODE;
import static dev.handoff.simulation.chaos.RecurringFault.Target.NODE_A;
import static dev.handoff.simulation.chaos.RecurringFault.Target.NODE_B;
import static dev.handoff.simulation.chaos.RecurringFault.Target.OWNER;
import static dev.handoff.simulation.chaos.RecurringFault.Target.SOME_STORE_CALLS;
import static dev.handoff.simulation.chaos.RecurringSpec.COLOCATED;
import static dev.handoff.simulation.chaos.RecurringSpec.FENCED;
import static dev.handoff.simulation.chaos.RecurringSpec.FOLLOWS;
import static dev.handoff.simulation.chaos.RecurringSpec.NO_LINK;
import static dev.handoff.simulation.chaos.RecurringSpec.ORDERED;
import static dev.handoff.simulation.chaos.RecurringSpec.POOL;
import static dev.handoff.simulation.chaos.RecurringSpec.PREFERS_A;
import static dev.handoff.simulation.chaos.RecurringSpec.PROBE_BAN;
import static dev.handoff.simulation.chaos.RecurringSpec.PROXY;
import static dev.handoff.simulation.chaos.RecurringSpec.QUICK_SERVER;
import static dev.handoff.simulation.chaos.RecurringSpec.SELF_FENCING;
import static dev.handoff.simulation.chaos.RecurringSpec.SELF_FENCING_NO_LINK;
import static dev.handoff.simulation.chaos.RecurringSpec.SERVER;
import static dev.handoff.simulation.fault.FaultKind.BEACON_CRASH;
import static dev.handoff.simulation.fault.FaultKind.CUT;
import static dev.handoff.simulation.fault.FaultKind.DROPS_CLIENTS;
import static dev.handoff.simulation.fault.FaultKind.FAILING_MONITORS;
import static dev.handoff.simulation.fault.FaultKind.GATEWAY_LOST;
import static dev.handoff.simulation.fault.FaultKind.NODE_CRASH;
import static dev.handoff.simulation.fault.FaultKind.NODE_FREEZE;
import static dev.handoff.simulation.fault.FaultKind.PARTITION;
import static dev.handoff.simulation.fault.FaultKind.SERVICE_CRASH;
import static dev.handoff.simulation.fault.FaultKind.STORE_THROTTLES;

import dev.handoff.simulation.chaos.RecurringFault.Seconds;
import dev.handoff.simulation.chaos.RecurringFault.Target;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import java.util.List;

/**
 * A row of the table of recurring faults. Short faults keep returning for an hour, and no operator
 * acts. Each single move then has a real cause, so the table judges what clients lose in total.
 *
 * @param title the kind of story and its own name, such as {@code churn/server-both-pause}
 */
public record RecurringStory(String title, RecurringSpec spec, List<RecurringFault> faults)
    implements TableRow {

  /** The first range of a row is the length of its fault, and the second is the gap after it. */
  private static final List<RecurringStory> ALL =
      List.of(
          story(
              "churn/server-both-pause",
              SERVER,
              NODE_FREEZE,
              exactly(3),
              between(40, 80),
              EACH_NODE),
          story(
              "churn/server-both-pause-rarely",
              SERVER,
              NODE_FREEZE,
              exactly(3),
              between(300, 900),
              EACH_NODE),
          story(
              "churn/server-pauses-under-load",
              SERVER,
              NODE_FREEZE,
              exactly(3),
              between(40, 80),
              OWNER),
          story(
              "churn/server-both-drop-out",
              SERVER,
              PARTITION,
              exactly(10),
              between(40, 60),
              EACH_NODE),
          story(
              "churn/server-both-beacons-crash",
              SERVER,
              BEACON_CRASH,
              exactly(10),
              between(40, 120),
              EACH_NODE),
          story(
              "churn/server-both-probes-flap",
              PROBE_BAN,
              GATEWAY_LOST,
              between(10, 30),
              between(40, 120),
              EACH_NODE),
          story(
              "churn/no-link-both-lose-the-store",
              NO_LINK,
              CUT,
              exactly(10),
              between(40, 60),
              EACH_NODE),
          story(
              "churn/self-fencing-owner-loses-the-store",
              SELF_FENCING_NO_LINK,
              CUT,
              between(5, 8),
              between(40, 80),
              NODE_A),
          story(
              "churn/self-fencing-owner-loses-its-beacon",
              SELF_FENCING,
              BEACON_CRASH,
              exactly(10),
              between(40, 120),
              NODE_A),
          story(
              "silent/proxy-both-drop-out",
              PROXY,
              PARTITION,
              exactly(10),
              between(40, 60),
              EACH_NODE),
          story(
              "silent/proxy-both-reboot",
              PROXY,
              NODE_CRASH,
              exactly(40),
              between(60, 120),
              EACH_NODE),
          story(
              "silent/proxy-owner-drops-clients",
              PROXY,
              DROPS_CLIENTS,
              between(10, 40),
              between(40, 120),
              NODE_A),
          story(
              "silent/last-node-fences-itself",
              FENCED,
              PARTITION,
              exactly(10),
              between(40, 60),
              EACH_NODE),
          story(
              "silent/all-fence-themselves",
              SELF_FENCING_NO_LINK,
              CUT,
              exactly(10),
              between(40, 60),
              BOTH_AT_ONCE),
          story(
              "pages/proxy-crashes-on-both",
              PROXY,
              SERVICE_CRASH,
              exactly(0),
              between(30, 200),
              EACH_NODE),
          story(
              "pages/proxy-monitor-fails-under-load",
              PROXY,
              FAILING_MONITORS,
              between(10, 40),
              between(100, 300),
              OWNER),
          story(
              "pages/server-crashes-under-load",
              SERVER,
              SERVICE_CRASH,
              exactly(0),
              between(30, 200),
              OWNER),
          new RecurringStory(
              "pages/backup-is-off-and-reads-fail",
              PROXY,
              List.of(
                  RecurringFault.lasting(NODE_CRASH, NODE_B),
                  RecurringFault.lasting(STORE_THROTTLES, SOME_STORE_CALLS))),
          story(
              "guard/server-dies-every-12-minutes",
              SERVER,
              NODE_CRASH,
              exactly(120),
              between(600, 700),
              OWNER),
          story(
              "guard/proxy-dies-every-12-minutes",
              PROXY,
              NODE_CRASH,
              exactly(120),
              between(600, 700),
              OWNER),
          story(
              "guard/server-one-node-reboots",
              PREFERS_A,
              NODE_CRASH,
              exactly(40),
              between(60, 120),
              NODE_A),
          story(
              "guard/server-one-node-crashes",
              SERVER,
              SERVICE_CRASH,
              exactly(0),
              between(30, 200),
              NODE_A),
          story(
              "guard/server-both-reboot",
              SERVER,
              NODE_CRASH,
              exactly(40),
              between(60, 120),
              EACH_NODE),
          story(
              "guard/server-both-pause-long",
              SERVER,
              NODE_FREEZE,
              exactly(25),
              between(200, 400),
              EACH_NODE),
          story(
              "quick-start/both-pause",
              QUICK_SERVER,
              NODE_FREEZE,
              exactly(3),
              between(40, 80),
              EACH_NODE),
          story(
              "quick-start/both-drop-out",
              QUICK_SERVER,
              PARTITION,
              exactly(10),
              between(40, 60),
              EACH_NODE),
          story(
              "colocation/both-pause",
              COLOCATED,
              NODE_FREEZE,
              exactly(3),
              between(40, 80),
              EACH_NODE),
          story(
              "colocation/both-drop-out",
              COLOCATED,
              PARTITION,
              exactly(10),
              between(40, 60),
              EACH_NODE),
          story("order/both-pause", ORDERED, NODE_FREEZE, exactly(3), between(40, 80), EACH_NODE),
          story("order/both-drop-out", ORDERED, PARTITION, exactly(10), between(40, 60), EACH_NODE),
          story("pool/both-pause", POOL, NODE_FREEZE, exactly(3), between(40, 80), EACH_NODE),
          story("pool/both-drop-out", POOL, PARTITION, exactly(10), between(40, 60), EACH_NODE),
          story("follows/both-pause", FOLLOWS, NODE_FREEZE, exactly(3), between(40, 80), EACH_NODE),
          story(
              "follows/both-drop-out",
              FOLLOWS,
              PARTITION,
              exactly(10),
              between(40, 60),
              EACH_NODE));

  private static RecurringStory story(
      String title,
      RecurringSpec spec,
      FaultKind kind,
      Seconds length,
      Seconds gap,
      Target target) {
    return new RecurringStory(title, spec, List.of(new RecurringFault(kind, length, gap, target)));
  }

  /** Returns the rows that can happen on a cloud, in the same order each time. */
  public static List<RecurringStory> all(Provider provider) {
    return ALL.stream().filter(story -> provider == Provider.AWS || story.spec != POOL).toList();
  }

  /** Returns its name, for example {@code recurring/churn/server-both-pause}. */
  @Override
  public String name() {
    return "recurring/" + title;
  }

  @Override
  public String section() {
    return name().substring(0, name().lastIndexOf('/'));
  }

  @Override
  public Played play(Provider provider, boolean recording) {
    return new RecurringStoryRun(this, provider, recording).play();
  }
}
