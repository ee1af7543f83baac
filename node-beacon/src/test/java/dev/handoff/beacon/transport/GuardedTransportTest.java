package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the results after internal transport errors. */
final class GuardedTransportTest {

  private final Error fault = new NoClassDefFoundError("javax/Missing");
  private final List<Throwable> logged = new ArrayList<>();
  private final Transport guarded = new GuardedTransport(new Broken(), logged::add);

  @Test
  void internalErrorFailsBeat() {
    Transport.Reply reply = guarded.publish(Beats.beat(1, false));

    var failed = assertInstanceOf(Transport.Reply.Failed.class, reply);
    assertEquals("internal beacon error: " + fault, failed.detail());
  }

  @Test
  void internalErrorMakesPeersUnavailable() {
    assertThrows(StoreUnavailableException.class, () -> guarded.readPeers(List.of()));
  }

  @Test
  void internalErrorMakesPlanUnavailable() {
    assertThrows(StoreUnavailableException.class, guarded::readPlan);
  }

  @Test
  void logsInternalError() {
    guarded.publish(Beats.beat(1, false));

    assertSame(fault, logged.getFirst());
  }

  private final class Broken implements Transport {

    @Override
    public Reply publish(Beat beat) {
      throw fault;
    }

    @Override
    public List<PeerBeat> readPeers(List<Plan.Peer> peers) {
      throw new IllegalStateException("a bug");
    }

    @Override
    public @Nullable Orders readOrders() throws StoreUnavailableException {
      throw fault;
    }

    @Override
    public StoredPlan readPlan() {
      throw fault;
    }
  }
}
