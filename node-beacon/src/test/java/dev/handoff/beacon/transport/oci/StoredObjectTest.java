package dev.handoff.beacon.transport.oci;

import static dev.handoff.beacon.transport.oci.NodeOnOci.error;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.events.Orders;
import dev.handoff.events.json.Json;
import dev.handoff.testing.oci.Fault;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoredObjectTest {

  private static final String NAME = "nodes/web/a/orders";
  private static final Orders FIRST = Plans.orders("boot", 1, "v1", List.of());
  private static final Orders SECOND = Plans.orders("boot", 2, "v1", List.of());

  private NodeOnOci oci;
  private StoredObject<Orders> orders;

  @BeforeEach
  void opensTheCloud() {
    oci = new NodeOnOci();
    orders =
        new StoredObject<>(
            oci.call(),
            oci.object("nodes%2Fweb%2Fa%2Forders"),
            text -> Json.read(text, Orders.class));
  }

  @AfterEach
  void closesTheCloud() {
    oci.close();
  }

  @Test
  void downloadsOnlyChangedContent() throws Exception {
    oci.put(NAME, Json.write(FIRST));

    assertEquals(FIRST, orders.read());
    assertEquals(FIRST, orders.read());
    oci.put(NAME, Json.write(SECOND));
    assertEquals(SECOND, orders.read());

    List<String> conditions =
        oci.calls("GET", "orders").stream()
            .map(call -> call.headers().getOrDefault("if-none-match", "none"))
            .toList();
    String tag = conditions.getLast();
    assertNotEquals("none", tag);
    assertEquals(List.of("none", tag, tag), conditions);
  }

  @Test
  void missingObjectIsNull() throws Exception {
    assertNull(orders.read());

    oci.put(NAME, Json.write(FIRST));
    orders.read();
    oci.storage.remove(NodeOnOci.BUCKET, NAME);
    assertNull(orders.read());

    oci.put(NAME, Json.write(SECOND));
    assertEquals(SECOND, orders.read());
  }

  @Test
  void missingBucketIsAnError() {
    oci.fault(1, call -> true, error(404, "BucketNotFound"));

    StoreUnavailableException thrown = assertThrows(StoreUnavailableException.class, orders::read);

    assertTrue(
        String.valueOf(thrown.getMessage()).endsWith("cannot be read: 404 BucketNotFound: played"),
        thrown::getMessage);
  }

  @Test
  void rereadsMalformedContent() throws Exception {
    oci.put(NAME, "{");
    assertThrows(StoreUnavailableException.class, orders::read);
    assertThrows(StoreUnavailableException.class, orders::read);

    oci.put(NAME, Json.write(FIRST));
    assertEquals(FIRST, orders.read());
  }

  @Test
  void lateResponseDoesNotRestoreOldContent() throws Exception {
    oci.put(NAME, Json.write(FIRST));
    CountDownLatch arrived = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    // The first request is handled at once, but its response is delayed.
    oci.faults.next(
        call -> true,
        new Fault.BeforeReply(() -> {
          arrived.countDown();
          await(released);
        }));
    CompletableFuture<@Nullable Orders> slow = CompletableFuture.supplyAsync(this::read);
    await(arrived);
    oci.put(NAME, Json.write(SECOND));

    assertEquals(SECOND, orders.read());
    released.countDown();

    assertEquals(SECOND, slow.get(30, TimeUnit.SECONDS));
    assertEquals(SECOND, orders.read());
  }

  private @Nullable Orders read() {
    try {
      return orders.read();
    } catch (StoreUnavailableException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      assertTrue(latch.await(30, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
