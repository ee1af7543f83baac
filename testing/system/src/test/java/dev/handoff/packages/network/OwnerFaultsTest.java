package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Strikes the owner's server, its network and its beacon. The address must never be on both
 * machines, and on neither only during a handover. This also holds when the beacon cannot act and
 * the kernel removes the address.
 */
class OwnerFaultsTest extends WebPairCase {

  /** The spec's node timeout, plus time for a decision. */
  private static final Duration MORE_THAN_TIMEOUT = Duration.ofSeconds(15);

  private static final String SIGNAL_BEACON = "systemctl kill --kill-who=main handoff-beacon -s ";
  private static final String NO_RESTART = "/run/systemd/system/handoff-beacon.service.d";

  /**
   * Returns the spec with a longer lease. On a busy machine, a beacon can take six seconds to start
   * again, and DynamoDB Local several to answer. With a shorter lease the node then fences itself,
   * as it must, and the test sees a fault that it did not inject.
   */
  @Override
  String spec() throws IOException {
    return super.spec().replace("timeout: 7s", "timeout: 13s").replace("after: 3s", "after: 8s");
  }

  @AfterEach
  void removesTheFaults() throws Exception {
    bed.vpc().reconnect();
    bed.startAll();
    holder.write("/srv/web.conf", Fixtures.read("nginx.conf"));
    holder.sh("rm -f /srv/web.fails; systemctl start handoff-beacon; " + SIGNAL_BEACON + "CONT");
  }

  @Test
  void aServerThatCrashesIsRestartedInPlace() throws Exception {
    awaitRestartAfter("kill -s KILL " + web(holder));

    assertNotMoved();
  }

  @Test
  void aServerThatCrashesAgainLosesTheGroup() throws Exception {
    awaitRestartAfter("kill -s KILL " + web(holder));

    holder.sh("kill -s KILL " + web(holder));

    awaitMove();
    assertMoved();
  }

  @Test
  void aServerThatHangsIsRestartedInPlace() throws Exception {
    awaitRestartAfter("kill -s STOP -- -" + web(holder));

    assertNotMoved();
  }

  @Test
  void aServerThatAnswersWronglyLosesTheGroup() throws Exception {
    holder.write("/srv/web.fails", "");

    awaitMove();
    assertMoved();
    assertTrue(firstFailure().startsWith("answered status 503 at http"), this::seen);
  }

  @Test
  void aServerThatRefusesItsPortLosesTheGroup() throws Exception {
    holder.sh("sed -i 's/listen 80/listen 81/' /srv/web.conf; kill -s HUP " + web(holder));

    awaitMove();
    assertMoved();
    assertTrue(firstFailure().contains("Connection refused"), this::seen);
  }

  @Test
  void aServerWhosePidFileIsDeletedIsRestartedInPlace() throws Exception {
    awaitRestartAfter("rm /srv/web.pid");

    assertNotMoved();
    assertEquals("there is no /srv/web.pid", firstFailure());
  }

  /** A restart of systemd-networkd does that. */
  @Test
  void anAddressThatAnotherProgramRemovesIsPutBackUncounted() throws Exception {
    String before = web(holder);

    holder.sh("ip address del " + VIP + "/24 dev eth0");

    bed.await("the address", () -> holder.hasAddress(VIP) && cluster.isUp(GROUP, holder));
    assertRestored();
    assertEquals(before, web(holder));
  }

  @Test
  void aUnitThatIsStoppedIsStartedAgain() throws Exception {
    String before = unit();

    stopUnitAndAwaitItsRestart();

    assertNotMoved();
    assertNotEquals(before, unit());
  }

  @Test
  void aUnitThatIsStoppedAgainLosesTheGroup() throws Exception {
    stopUnitAndAwaitItsRestart();

    holder.sh("systemctl stop admin");

    awaitMove();
    assertMoved();
  }

  @Test
  void aNodeThatLosesTheGatewayLosesTheGroup() throws Exception {
    bed.vpc().cut(holder.host(), holder.host().router());

    awaitMove();
    assertMoved();
  }

  @Test
  void aBeaconThatIsKilledAndStartedAgainChangesNothing() throws Exception {
    List<String> before = List.of(web(holder), unit());

    holder.sh(SIGNAL_BEACON + "KILL");

    long last = sequence();
    bed.await("heartbeats of the new beacon", () -> sequence() > last);
    Thread.sleep(MORE_THAN_TIMEOUT);
    assertNotMoved();
    assertEquals(before, List.of(web(holder), unit()));
    assertEquals(List.of(), events(ClusterEvent.NodeUnreachable.class));
  }

  @Test
  void aBeaconThatStaysDeadLosesTheAddressBeforeAnotherHasIt() throws Exception {
    holder.sh(
        "mkdir -p %1$s; printf '[Service]\\nRestart=no\\n' >%1$s/dead.conf".formatted(NO_RESTART));
    try {
      holder.sh("systemctl daemon-reload; " + SIGNAL_BEACON + "KILL");
      awaitMove();
    } finally {
      holder.sh("rm " + NO_RESTART + "/dead.conf; systemctl daemon-reload");
    }

    holder.sh("systemctl start handoff-beacon");

    awaitReturnAsBackup();
    assertMoved();
  }

  @Test
  void pausedBeaconLosesAddressAndCatchesUp() throws Exception {
    holder.sh(SIGNAL_BEACON + "STOP");
    awaitMove();

    holder.sh(SIGNAL_BEACON + "CONT");

    awaitReturnAsBackup();
    assertMoved();
  }

  @Test
  void pausedBeaconIsFencedBeforeTakeover() throws Exception {
    bed.apply(spec().replace("fence: none", "fence: stop"));
    try {
      bed.await("the new spec", cluster::isAtRest);

      holder.sh(SIGNAL_BEACON + "STOP");

      awaitMove();
      assertFalse(holder.isOn(), this::seen);
      bed.startAll();
      awaitReturnAsBackup();
      assertMoved();
    } finally {
      bed.apply(spec());
    }
  }

  @Test
  void aNodeThatIsCutFromTheStoreStopsBeforeAnotherStarts() throws Exception {
    bed.vpc().cut(holder.host(), Vpc.ENDPOINTS);
    long cut = System.nanoTime();

    awaitMove();
    assertEquals("", web(holder), this::seen);
    assertTrue(clients.servedSince(cut).contains(holder.name()), "the cut kept clients away too");
    bed.vpc().reconnect();
    awaitReturnAsBackup();
    assertMoved();
  }

  /** Runs a script on the owner, and waits until one failure is counted and a new nginx serves. */
  private void awaitRestartAfter(String script) throws Exception {
    String before = web(holder);
    holder.sh(script);
    bed.await(
        "the restart",
        () ->
            hasFailedOnce()
                && !List.of("", before).contains(web(holder))
                && cluster.isUp(GROUP, holder));
  }

  private void stopUnitAndAwaitItsRestart() throws Exception {
    holder.sh("systemctl stop admin");
    bed.await("the restart", () -> hasFailedOnce() && cluster.isUp(GROUP, holder));
  }

  private void awaitReturnAsBackup() throws Exception {
    bed.await("the node's return", () -> cluster.isAtRest() && web(holder).isEmpty());
  }

  private boolean hasFailedOnce() {
    return events(ClusterEvent.ResourceFailed.class).size() == 1;
  }

  private String firstFailure() {
    return String.valueOf(events(ClusterEvent.ResourceFailed.class).getFirst().detail());
  }

  /** Returns the ID of nginx's master process; empty if there is none. */
  private static String web(VirtualMachine node) throws Exception {
    return node.sh("pgrep -f '^nginx: master' || :");
  }

  private String unit() throws Exception {
    return holder.show("admin", "MainPID");
  }

  private long sequence() {
    return cluster.beat(holder).map(Beat::sequence).orElse(0L);
  }
}
