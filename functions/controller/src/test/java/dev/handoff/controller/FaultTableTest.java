package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The page of faults matches what the production code does for each fault in each phase. {@code
 * -Dhandoff.golden=write} regenerates it.
 */
class FaultTableTest {

  private static final Path PAGE = Path.of("../../internals/faults.md");

  private static final String HEAD =
      """
      # What happens when something fails

      The tables show each fault in each phase of a handover: the alerts, and the state four minutes later if no operator acts.
      The cluster has two nodes and a group `web` with an Elastic IP and a service. It has 1 s heartbeats, a 4 s timeout, a threshold of 2,
      no self-fencing and no peer link. The link has [a table of its own](../docs/explanation/peer-link.md#what-happens-when).

      Interrupted work is resumed by the nodes' [reminders](handover.md#interrupted-work). Only an address that another tool moves waits for the schedule.

      `FaultTableTest` generates this page from the production code in virtual time. See also the [guarantees](../docs/handbook/guarantees.md).

      ## Two events

      A second table plays every ordered pair of everyday events in the [simulation](invariants.md), with the real beacon's loop. Its 4,396 stories are judged instead of printed, and take about nine CPU minutes.

      ```sh
      ./handoff chaos table                           # all stories and switchovers; add --cloud oci for Oracle Cloud
      ./handoff chaos table 'follows/*/at-once'       # some of them
      ./handoff chaos table haproxy/owner-loses-power/then/owner-reboots   # one, with its timeline
      ```

      A story is named `SPEC/EVENT/GAP/EVENT`. Its groups begin on node-b and prefer node-a, so that a dead backup has a chance to be chosen. In the end the second event is repaired, while the first one stays.

      | part | values |
      | --- | --- |
      | spec | `haproxy` as `init` writes it; `fenced`, an exclusive service with self-fencing and a fence; `fence-fails`, the same with a fence that never works; `follows`; `six-groups` that share a proxy; `three-nodes` |
      | event of a node | `owner-` or `other-`, and then `loses-power`, `reboots`, `resets` (it loses power for 20 s), `crashes`, `hangs`, `restarts-beacon` or `loses-store`. With `follows`, the database crashes or hangs |
      | event of an operator | `standby`, `online`, `move`, `cleanup`, `rename` or `replacement` |
      | gap | `then`: the cluster settles, and the first event is left as it is. `repaired`: it is also repaired or undone, if it leaves anything behind. `at-once`: half a second, if one of the events cuts the power |

      `fence-fails` plays only the pairs in which a node loses its power or the store. The checkers of the invariants watch each story, and so do these three:

      | check | what it demands |
      | --- | --- |
      | `served-if-possible` | No client waits for longer than 45 s, or 90 s after a hang, while a node is well and the [documented limits](../docs/handbook/guarantees.md#limits) let it serve. The time begins again with each event. |
      | `nothing-for-the-dead` | No group is given to a machine that has been off for longer than `heartbeat.timeout`. |
      | `status-agrees` | Whenever the cluster has settled, `status` says what the clients get. It may say "unknown" only about a node that cannot report. |

      `EventTableTest` plays one story in 41 on each cloud at the full level, and the nightly workflow plays all. Each story has one fixed seed, and its cloud and store work, so races are left to the [random runs](long-run.md).

      ## Switchovers

      A third table asks a healthy node-a to give its group to a node-b with a latent fault, which nobody repairs. It then watches the clients for an hour.
      It uses the command's own waits and `status`, so it is in `testing/tools`. It takes up to eight CPU minutes for each cloud.

      ```sh
      ./handoff chaos table switchover                  # all rows; add --cloud oci for Oracle Cloud
      ./handoff chaos table 'switchover/*/standby'      # some of them
      ./handoff chaos table switchover/nginx/move/closed-port/was-backup   # one, with its timeline
      ```

      A row is named `switchover/SPEC/TRIGGER/FAULT/PAST`.

      | part | values |
      | --- | --- |
      | spec | `haproxy` and `nginx`, as in their recipes; `fenced`, nginx with self-fencing and a fence that works; `three-nodes`, nginx with a healthy third node |
      | trigger that allows a rollback | `move`, `move-away`, `drill` (only its move), `standby`, `failback` after a reboot, `expired-move`, a changed `score`, and a `rebalance` recommendation |
      | trigger that forbids it | `ban`, a spec in which node-a is `forbidden`, and a `spot-notice`. For the two notices node-a is in a pool, so they are played only on AWS |
      | fault from the beginning | `closed-port`, `start-fails`, or a move that is `refused` by the cloud |
      | fault that waits for the group | `port-closes` when the address moves (only `haproxy`); the server `exits` whenever it has had clients for a second; the node `loses-power` after three seconds. `none` is the control |
      | past | `was-backup`: node-b was a healthy backup before the fault. `never-backup`: it was the first owner (`failback` and `expired-move`), or has had the fault since the installation |

      The checkers of the invariants watch each row, and so do these. They see only what a client or an operator sees.

      | check | what it demands |
      | --- | --- |
      | `rolled-back` | Clients lose at most 45 s in the hour, if node-a or a third node may have the group. The summary shows the largest loss. |
      | `arrives` | A healthy node-b gets the group. |
      | `closed-backup-avoided` | If the check of a backup can see the closed port, and node-a may keep the group, nothing moves and no request is lost. |
      | `finding-stays` | Unless node-b serves in the end, `status` is not OK then. |
      | `exit-agrees` | A command without `--yes` exits with 0 if, and only if, clients are then served for a minute where it asked. |
      | `status-agrees` | Whenever nothing has changed for clients for a minute, `status` says what they get, and does not call an outage MOVING. |
      | `mails-agree` | A move or an outage is mailed, and a failed switchover warns. A loss of three minutes pages. One of up to 45 s does not, unless the cloud refuses, or no healthy node may have the group. The last mail does not contradict what clients get. |

      The controls, and the rows in which no healthy node may have the group, end after twelve minutes. Each row has one fixed seed and one group. A simulated start takes up to a third of its `start-timeout`.
      `SwitchoverTableTest` plays two rows at the default level, and one in 43 on each cloud at the full level. The nightly workflow plays all.

      ### Away from a sick owner

      In the rows `switchover/sick-owner/SPEC/TRIGGER/FAULT/FIREWALL`, node-a fails an outside check that has `on-fail: alert`, and has paged. The trigger is `move` or `move-away`, and node-b has one of the faults above. The move expires after five minutes, and the row ends after fifteen.

      A firewall that is `inbound` drops the clients of node-a. One that is `between-nodes` drops only the checks of all nodes, so node-a merely seems sick. `both-ways` does both.

      | check | what it demands |
      | --- | --- |
      | `leaves` | If at most the outside check speaks against node-b, the group leaves node-a and does not return. |
      | `served` | Clients lose at most 45 s after the command if node-b is healthy, or if node-b cannot run the group and node-a only seems sick. |
      | `exit-agrees` | Exit code 0 means that clients are served where the command asked. A good move must exit with 0 if a check can confirm it. |
      | `status-agrees` | `status` does not say "served" once clients have had no answer for a minute. |
      | `page-agrees` | A page is open during such an outage. Its all-clear follows 50 s of answers, and does come after a confirmed move. |

      ## Pasts and faults

      A fourth table shows that a past failure keeps no healthy node idle while clients are down. In each of its 90 cells, an earlier event has been over for two minutes, node-a serves, and node-b is healthy.
      Then node-a gets a fault that nobody repairs. The command prints the seconds that clients lose in each cell, and their sum. It takes about two CPU minutes for each cloud.

      ```sh
      ./handoff chaos table past                        # all cells; add --cloud oci for Oracle Cloud
      ./handoff chaos table past/proxy/refusal/service  # one, with its timeline
      ```

      A cell is named `past/SPEC/PAST/FAULT`.

      | part | values |
      | --- | --- |
      | spec | `proxy`, which runs on all nodes, or an `exclusive` service. Both have an outside check with `on-fail: move` |
      | past of node-b | a `fail-count` at its threshold, a `failed-probation`, a `refusal` by the cloud, or an `outside-finding` that took the group away. `none` is the control |
      | past of the group | a `pin` after a switchover that the cloud did not answer, a `move-limit` that is used up, a `maintenance-move` by hand, or a `manual-move` to node-a that nobody has cleared |
      | fault | node-a loses `power`, its `service` keeps failing, or its firewall drops clients (`outside`). Or it loses its gateway, for which a rule has the score `-INFINITY` (`probe-ban`) or -5000 (`probe-weight`) |

      The checkers of the invariants watch each cell, and so do these:

      | check | what it demands |
      | --- | --- |
      | `past-is-set-up` | Before the fault, node-a serves, and the record shows the past. Otherwise the cell would prove nothing. |
      | `backup-takes-over` | node-b serves in the end, and clients lose less than three minutes. A cell ends after 20 minutes at the latest. |
      | `move-is-kept` | In `manual-move/probe-weight`, the group stays instead, because the operator has asked for node-a. The sum leaves out these two cells. |

      `PastTableTest` plays three cells at the default level, and one in seven on each cloud at the full level. The nightly workflow plays all.

      ## Recurring faults

      A fifth table judges the total cost of short faults that keep returning. Each move then has a real cause, so the checkers of the invariants accept it, even if the moves together cost more than the faults.
      In each of its 34 rows, a fault recurs at random times for an hour, and no operator acts. The table takes about one CPU minute for each cloud.

      ```sh
      ./handoff chaos table recurring                           # all rows; add --cloud oci for Oracle Cloud
      ./handoff chaos table recurring/churn/server-both-pause   # one, with its timeline
      ```

      A row is named `recurring/KIND/STORY`. `RecurringStory` lists the spec, the fault and the times of each. A *server* is an exclusive service that needs 15 s to start, and a *proxy* runs on all nodes.

      | kind | what its rows show |
      | --- | --- |
      | `churn` | Short faults must not make Handoff move or restart a server again and again. |
      | `silent` | Short outages that add up must page. |
      | `pages` | Faults that cost clients little should cause few pages. The table prints their number, but does not judge it. |
      | `guard` | Real deaths, reboots and long pauses, in which waiting for the owner has a price. |
      | `quick-start` | Both nodes keep pausing for 3 s, or keep losing their network for 10 s. The server starts in one second. |
      | `colocation`, `order` | The same faults, with a quick server that is tied to a slow server in a second group. |
      | `pool` | The same faults, with a server on two members of a pool. These rows are played only on AWS. |
      | `follows` | The same faults, with an address that follows the primary of a database. |

      For each row, the command prints the seconds that clients lost, the seconds that they would have lost without Handoff, the seconds lost while no page was open, the moves of the first address, and the pages. A page is a critical alert, and it is open until its all-clear arrives.

      The loss without Handoff is calculated from the same faults. It assumes that the addresses stay on the first owner, and that systemd restarts a service that has died. A fault that strikes only the beacon, a monitor or the store then costs nothing. With `follows`, clients are also down while the first owner is not the primary.

      The checkers of the invariants watch each row, and so do these:

      | check | what it demands |
      | --- | --- |
      | `begins-healthy` | Before the first fault, the first owner serves, and nobody has been paged. |
      | `harmless-or-paged` | While no page is open, clients lose at most five minutes more than they would lose in all without Handoff. |

      `RecurringTableTest` plays three rows at the default level, and one in four on each cloud at the full level. The nightly workflow plays all. Each row has one fixed seed.

      ## Faults that need other settings or a real machine

      This table is written by hand. Each row names the test that covers it.

      | what goes wrong | what happens | test |
      | --- | --- | --- |
      | the owner's disk becomes read-only, and the service dies | it is restarted; if that fails, the group moves | `SharedMachineTest` |
      | an operator restarts a unit | no failure is counted while it stays within its timeouts | `SharedMachineTest` |
      | a `process` puts itself into the background | its start fails with that reason, and its leftovers are stopped | `LostProcessTest` |
      | the unit is missing on the backup | the node cannot take over; warning `cannot-start` | `SharedMachineTest`, `WarningsTest` |
      | the node of a group at the move limit fails | the group fails over | `UnattendedFailuresTest` |
      | a database that all nodes need is down | the alert names the common message; the service is restarted until it works, or with `when-all-fail: stop` the group returns after `failure-timeout` | `UnattendedFailuresTest` |
      | a health page fails briefly | nothing, if fewer than `fall` checks in a row fail | `UnattendedFailuresTest` |
      | a service dies in a forgotten maintenance | warning `failure-not-handled`; it is restarted when maintenance ends | `UnattendedFailuresTest` |
      | something else keeps taking the address | it is moved back each time; warning `address-contested` | `WarningsTest` |
      | the cloud refuses to move an address to one node | another node serves, usually the former owner; warning `move-refused` | `RefusedMoveTest` |
      | an address is deleted | nothing moves; warning `address-unreadable` | `RefusedMoveTest` |
      | a check cannot be made | nothing moves; warning `check-unavailable` | `WarningsTest` |
      | a node misses or refuses a new spec | it is judged by its former plan, and what the spec drops is waited for | `SpecChangeTest` |
      | the peer link is cut, one-way, lossy, slow, replayed or forged | nothing moves; warning `link-down` if it stays down | `PeerLinkTest` |
      | with a link, the owner dies | the address moves after two link timeouts; with `self-fencing`, services start after `heartbeat.timeout` | `PeerLinkTest` |
      | with a link, the owner or every node loses the store | the owner keeps serving; warning `failsafe` if the controller can run | `PeerLinkTest` |
      | with a link and `self-fencing`, the store is down and a peer dies | the owner stops after `self-fencing.after` | `PeerLinkTest` |
      """;

  @Test
  void pageShowsTheResultOfEachFaultInEachPhase() throws IOException {
    StringBuilder page = new StringBuilder(HEAD);
    for (Moment moment : Moment.values()) {
      page.append("\n## When ").append(moment.text()).append("\n\n");
      page.append("| what goes wrong | mails | four minutes later |\n| --- | --- | --- |\n");
      for (Mishap mishap : Mishap.values()) {
        List<String> cells = cells(moment, mishap);
        cells.forEach(cell -> assertFalse(cell.isBlank(), moment + " " + mishap));
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
      }
    }
    if ("write".equals(System.getProperty("handoff.golden"))) {
      Files.writeString(PAGE, page);
    }
    assertEquals(Files.readString(PAGE), page.toString());
  }

  private static List<String> cells(Moment moment, Mishap mishap) {
    TestCluster cluster = moment.set();
    int before = cluster.notifier.delivered().size();
    Promises promises = new Promises(cluster);
    mishap.happen(cluster);
    Instant over = cluster.clock.now();
    promises.checkSafety();
    for (int minute = 0; minute < 4; minute++) {
      cluster.schedule();
      cluster.addresses.land();
      promises.checkSafety();
    }
    cluster.advance(3);
    checkDuration(cluster, mishap, over);
    List<String> mails =
        cluster.notifier.delivered().stream()
            .skip(before)
            .map(message -> message.alert())
            .collect(
                Collectors.toMap(
                    alert -> alert.id(),
                    alert -> alert.subject(),
                    (first, repeat) -> first,
                    LinkedHashMap::new))
            .values()
            .stream()
            .toList();
    return List.of(
        mishap.text(), mails.isEmpty() ? "none" : String.join("<br>", mails), end(cluster));
  }

  /** No move waits for the schedule. After an outage it is done within seconds. */
  private static void checkDuration(TestCluster cluster, Mishap mishap, Instant over) {
    boolean outage = mishap == Mishap.CLOUD_IS_DOWN || mishap == Mishap.STORE_IS_DOWN;
    for (var entry : cluster.journal.all(cluster.spec.cluster())) {
      if (entry.details() instanceof ClusterEvent.OwnerChanged moved
          && !(moved.cause() instanceof Cause.Drift)) {
        assertTrue(
            outage
                ? !entry.at().isAfter(over.plusSeconds(5))
                : moved.detect().plus(moved.serve()).compareTo(Duration.ofSeconds(20)) <= 0,
            mishap + ": " + entry);
      }
    }
  }

  private static String end(TestCluster cluster) {
    List<String> words = new ArrayList<>();
    words.add(
        switch (cluster.phase()) {
          case Phase.Settled _ -> "active on " + cluster.owner();
          case Phase.PartiallyActive _ -> "partly active on " + cluster.owner();
          case Phase.Stopped _ -> "stopped";
          case Phase.Releasing releasing -> "waits for " + releasing.handover().from() + " to stop";
          case Phase.Moving _ -> "its address moves to " + cluster.owner();
          case Phase.Waiting waiting -> "waits for " + waiting.first();
          case Phase.Starting _ -> "starts on " + cluster.owner();
        });
    Place place = cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst().place();
    words.add(
        switch (place) {
          case Place.AtFallback at -> at.gateway();
          case Place.AtNode at when at.node().equals(cluster.owner()) -> "address there";
          case Place.AtNode at -> "address at " + at.node();
          case Place.Nowhere _ -> "address nowhere";
          case Place.Elsewhere _ -> "address elsewhere";
          case Place.Unreadable _ -> "address not known";
        });
    List<String> running =
        cluster.actors.keySet().stream()
            .filter(node -> cluster.node(node).isActive("web"))
            .toList();
    if (!running.equals(cluster.owner() == null ? List.of() : List.of(cluster.owner()))) {
      words.add(running.isEmpty() ? "runs nowhere" : "runs on " + String.join(" and ", running));
    }
    if (cluster.record().maintenance()) {
      words.add("maintenance");
    }
    if (cluster.record().hold() != null) {
      words.add("on hold: " + cluster.record().hold().describe());
    }
    if (cluster.group().hold() != null) {
      words.add("on hold: " + cluster.group().hold().describe());
    }
    return String.join(", ", words);
  }
}
