package dev.handoff.beacon.transport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;

/** The system does not resolve the store's name. The cloud's resolver is a fake, on loopback. */
@LinuxOnly
class StoreNamesTest {

  private static final InetAddress LAST = InetAddress.ofLiteral("127.0.0.1");
  private static final InetAddress OF_THE_CLOUD = InetAddress.ofLiteral("127.0.0.2");

  /** Like DynamoDB, the cloud's name has another address each time. */
  private static final InetAddress ANOTHER = InetAddress.ofLiteral("127.0.0.3");

  private static final Duration SHORT = Duration.ofMillis(20);

  private final ServerSocket store = new ServerSocket(0, 5, LAST);
  private final ServerSocket other = new ServerSocket(store.getLocalPort(), 5, OF_THE_CLOUD);
  private final DatagramSocket resolver = new DatagramSocket(0, LAST);
  private final CompletableFuture<List<InetAddress>> never = new CompletableFuture<>();

  StoreNamesTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    never.complete(List.of());
    resolver.close();
    store.close();
    other.close();
  }

  @Test
  void aBeaconThatKnowsNoAddressAsksTheCloud() throws IOException {
    assertEquals(OF_THE_CLOUD, reached(answeringCloud(), unresolved()));
  }

  @Test
  void theLastAddressThatWorkedComesBeforeTheCloud() throws IOException {
    StoreSockets sockets = answeringCloud();
    reached(sockets, new InetSocketAddress(LAST, store.getLocalPort()));

    assertEquals(LAST, reached(sockets, unresolved()));
  }

  @Test
  void theCloudIsAskedOnceTheLastAddressHasFailed() throws IOException {
    StoreSockets sockets = answeringCloud();
    reached(sockets, new InetSocketAddress(LAST, store.getLocalPort()));

    assertEquals(OF_THE_CLOUD, reached(sockets.afterFailure(), unresolved()));
  }

  @Test
  void theLastAddressIsTriedAgainOnceThatOfTheCloudHasFailed() throws IOException {
    StoreSockets first = answeringCloud();
    reached(first, new InetSocketAddress(LAST, store.getLocalPort()));
    other.close();
    StoreSockets second = first.afterFailure();
    assertThrows(ConnectException.class, () -> reached(second, unresolved()));

    assertEquals(LAST, reached(second.afterFailure(), unresolved()));
  }

  @Test
  void aSilentCloudFailsTheConnection() {
    assertThrows(UnknownHostException.class, () -> reached(sockets(SHORT), unresolved()));
  }

  @Test
  void aSilentNameServerIsAskedOnlyOnceAtATime() {
    LimitedLookup lookup = new LimitedLookup("store.test", SHORT);
    AtomicInteger asked = new AtomicInteger();

    for (int i = 0; i < 3; i++) {
      assertThrows(
          UnknownHostException.class,
          () ->
              lookup.resolve(() -> {
                asked.incrementAndGet();
                return never.get();
              }));
    }

    await().until(() -> asked.get() > 0);
    assertEquals(1, asked.get());
  }

  @Test
  void aLateAnswerOfTheSystemServesTheNextConnection() {
    LimitedLookup lookup = new LimitedLookup("store.test", SHORT);
    CompletableFuture<List<InetAddress>> late = new CompletableFuture<>();
    assertThrows(UnknownHostException.class, () -> lookup.resolve(late::get));

    late.complete(List.of(LAST));

    await()
        .ignoreException(UnknownHostException.class)
        .until(() -> lookup.resolve(never::get).equals(List.of(LAST)));
  }

  private InetSocketAddress unresolved() {
    return InetSocketAddress.createUnresolved("store.test", store.getLocalPort());
  }

  private static InetAddress reached(StoreSockets sockets, InetSocketAddress asked)
      throws IOException {
    try (Socket socket = sockets.createSocket()) {
      socket.connect(asked);
      return socket.getInetAddress();
    }
  }

  private StoreSockets answeringCloud() {
    Thread.ofPlatform()
        .daemon()
        .start(() -> Stream.of(OF_THE_CLOUD, ANOTHER).forEach(this::answerOnce));
    return sockets(Duration.ofMinutes(1));
  }

  private StoreSockets sockets(Duration timeout) {
    var cloud =
        new CloudResolver(List.of((InetSocketAddress) resolver.getLocalSocketAddress()), timeout);
    return new StoreSockets(
        (SSLSocketFactory) SSLSocketFactory.getDefault(), null, cloud, List.of());
  }

  private void answerOnce(InetAddress address) {
    try {
      DatagramPacket packet = new DatagramPacket(new byte[512], 512);
      resolver.receive(packet);
      Message message = new Message(packet.getData());
      message.getHeader().setFlag(Flags.QR);
      message.addRecord(
          new ARecord(message.getQuestion().getName(), DClass.IN, 5, address), Section.ANSWER);
      packet.setData(message.toWire());
      resolver.send(packet);
    } catch (IOException _) {
      // The test has ended without a question.
    }
  }
}
