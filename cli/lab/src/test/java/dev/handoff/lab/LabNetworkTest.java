package dev.handoff.lab;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.node.DemoDatabases;
import dev.handoff.lab.node.NodePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class LabNetworkTest {

  private static final ClusterSpec SPEC =
      ((SpecResult.Valid)
              SpecReader.read(
                  "spec",
                  """
                  cluster: web
                  nodes:
                    a: {instance: i-1, interface: eni-1}
                    b: {instance: i-2, interface: eni-2}
                  groups:
                    front:
                      resources:
                        eip: {type: elastic-ip, allocation: eipalloc-1}
                        httpd: {type: process, command: [sleep, inf], port: 8080}
                  """))
          .spec();

  /** A cloud with one address that can block a caller after a lookup. */
  private static final class SlowCloud implements Addresses {

    private final CountDownLatch looked = new CountDownLatch(1);
    private final CountDownLatch goOn = new CountDownLatch(1);
    private volatile String place = "a";
    private volatile boolean holdsUp;

    @Override
    public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
      String found = place;
      if (holdsUp) {
        holdsUp = false;
        looked.countDown();
        await(goOn);
      }
      return addresses.stream()
          .map(a -> Located.withoutPublicIp(a, new Place.AtNode(found)))
          .toList();
    }

    @Override
    public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
      place = moves.getFirst().to().name();
      return moves.stream().<Moved>map(move -> new Moved.Accepted(move.address())).toList();
    }

    @Override
    public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
      throw new UnsupportedOperationException("nobody releases here");
    }

    @Override
    public List<Moved> fallBack(
        ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
      throw new UnsupportedOperationException("the spec has no fallback");
    }

    @Override
    public Duration lateBound() {
      return Duration.ZERO;
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void staleLookupDoesNotUndoAMove() throws IOException, InterruptedException {
    SlowCloud cloud = new SlowCloud();
    NodePorts ports = new NodePorts();
    try (LabNetwork network = new LabNetwork(cloud, ports, new DemoDatabases())) {
      network.openForwarders(SPEC);
      List<Address> addresses = SPEC.addresses().toList();
      cloud.holdsUp = true;
      Thread looking = Thread.ofPlatform().start(() -> network.refreshTargets(SPEC, addresses));
      await(cloud.looked);
      Thread moving =
          Thread.ofPlatform()
              .start(() ->
                  network.move(
                      SPEC, Samples.moves(addresses, SPEC.node("b").orElseThrow()), () -> true));
      Awaitility.await("the move waits for the look")
          .until(() -> !moving.isAlive() || moving.getState() == Thread.State.BLOCKED);
      cloud.goOn.countDown();
      looking.join();
      moving.join();

      InetAddress loopback = InetAddress.getLoopbackAddress();
      try (ServerSocket onB = new ServerSocket(ports.portOf("b", "httpd"), 50, loopback);
          Socket _ = new Socket(loopback, network.port("eip").orElseThrow())) {
        onB.setSoTimeout(20_000);
        assertDoesNotThrow(() -> onB.accept().close(), "the address leads to node b");
      }
    }
  }
}
