package dev.handoff.beacon.transport;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Asks the cloud's own name server, whatever the machine is configured to use. For example, the
 * nodes are their network's name servers, and both have rebooted. Without the store neither gets
 * the order to add the address at which names are resolved. TLS checks whatever address is found
 * here.
 *
 * @param servers all are asked at once, and the first answer counts
 */
record CloudResolver(List<InetSocketAddress> servers, Duration timeout) {

  /** That of AWS, and that of Oracle Cloud. No cloud forwards a link-local address. */
  static final CloudResolver LINK_LOCAL =
      new CloudResolver(
          List.of(
              new InetSocketAddress(InetAddress.ofLiteral("169.254.169.253"), 53),
              new InetSocketAddress(InetAddress.ofLiteral("169.254.169.254"), 53)),
          StoreLookups.LOOKUP_TIMEOUT);

  /** The largest answer to a query without extensions (RFC 1035). */
  private static final int MAX_BYTES = 512;

  /** Returns the IPv4 addresses of a name; empty: it is unknown, or no answer came in time. */
  List<InetAddress> resolve(String host) {
    // With this property the JDK asks no name server either.
    if (System.getProperty("jdk.net.hosts.file") != null) {
      return List.of();
    }
    try {
      return queryNameServers(
          Message.newQuery(Record.newRecord(Name.fromString(host, Name.root), Type.A, DClass.IN)));
    } catch (IOException _) {
      return List.of();
    }
  }

  private List<InetAddress> queryNameServers(Message query) throws IOException {
    InetAddress source =
        FloatingAddresses.fixedSourceFor(servers.getFirst().getAddress()).orElse(null);
    try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(source, 0))) {
      byte[] wire = query.toWire();
      for (InetSocketAddress server : servers) {
        socket.send(new DatagramPacket(wire, wire.length, server));
      }
      socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
      DatagramPacket packet = new DatagramPacket(new byte[MAX_BYTES], MAX_BYTES);
      socket.receive(packet);
      if (!servers.contains((InetSocketAddress) packet.getSocketAddress())) {
        return List.of();
      }
      Message answer = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
      return answer.getSection(Section.ANSWER).stream()
          .filter(each ->
              each instanceof ARecord && answer.getHeader().getID() == query.getHeader().getID())
          .map(each -> ((ARecord) each).getAddress())
          .toList();
    }
  }
}
