package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.WireParseException;

/**
 * A health check that queries one name server for a record. It uses dnsjava only to encode and
 * parse the messages, because dnsjava's resolvers keep their own thread and cannot be stopped when
 * the task is killed.
 */
final class DnsCheck {

  private final Check.Dns check;
  private final Task task;

  DnsCheck(Check.Dns check, Task task) {
    this.check = check;
    this.task = task;
  }

  TaskResult run(Duration timeout) {
    int type = Type.value(check.recordType());
    Message query;
    Record expected;
    try {
      Name name = Name.fromString(check.name(), Name.root);
      query = Message.newQuery(Record.newRecord(name, type, DClass.IN));
      expected =
          check.answer() == null
              ? null
              : Record.fromString(name, type, DClass.IN, 0, check.answer(), Name.root);
    } catch (IOException | IllegalArgumentException e) {
      return new TaskResult.Unknown(
          "the name or the answer of the check is invalid: " + e.getMessage());
    }
    return NameLookup.SYSTEM.tryEachAddress(
        check.host(),
        timeout,
        (address, attemptTimeout) -> {
          try {
            Message response =
                sendDnsQuery(new InetSocketAddress(address, check.port()), query, attemptTimeout);
            return evaluateResponse(query, response, expected);
          } catch (WireParseException _) {
            return TaskResult.Failed.of("sent an invalid DNS response");
          }
        });
  }

  private Message sendDnsQuery(InetSocketAddress server, Message query, Duration timeout)
      throws IOException {
    byte[] wire = query.toWire();
    Message response = new Message(MonitorRun.exchangeDatagram(server, wire, timeout, task));
    // Retry over TCP only if the reply is a truncated DNS response to our query. The truncation bit
    // alone is not enough, because the reply of a non-DNS server may have that bit set by chance. A
    // query can contain line breaks, so it is unsafe to send to that server's TCP port.
    if (!isResponseToQuery(query, response) || !response.getHeader().getFlag(Flags.TC)) {
      return response;
    }
    // Repeat the query over TCP, because the answer does not fit in a datagram. Over TCP, each
    // message is prefixed with its length (RFC 1035).
    try (Socket socket = new Socket()) {
      task.onKill(() -> MonitorRun.closeQuietly(socket));
      socket.connect(server, MonitorRun.toTimeoutMillis(timeout));
      socket.setSoTimeout(MonitorRun.toTimeoutMillis(timeout));
      ByteBuffer framed = ByteBuffer.allocate(Short.BYTES + wire.length);
      socket.getOutputStream().write(framed.putShort((short) wire.length).put(wire).array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      return new Message(in.readNBytes(in.readUnsignedShort()));
    }
  }

  private static boolean isResponseToQuery(Message query, Message response) {
    return response.getHeader().getFlag(Flags.QR)
        && response.getHeader().getID() == query.getHeader().getID();
  }

  private TaskResult evaluateResponse(Message query, Message response, @Nullable Record expected) {
    if (!isResponseToQuery(query, response)) {
      return TaskResult.Failed.of("sent an invalid DNS response");
    }
    if (response.getRcode() != Rcode.NOERROR) {
      return TaskResult.Failed.of(
          "answered " + Rcode.string(response.getRcode()) + " for " + check.name());
    }
    // Compare only the type and data of the records, because records that are reached through a
    // CNAME have a different name than the query.
    List<Record> records =
        response.getSection(Section.ANSWER).stream()
            .filter(each -> each.getType() == query.getQuestion().getType())
            .toList();
    String recordDescription = check.recordType() + " record for " + check.name();
    if (records.isEmpty()) {
      return TaskResult.Failed.of("has no " + recordDescription);
    }
    return expected == null
            || records.stream().anyMatch(each -> expected.equals(each.withName(expected.getName())))
        ? TaskResult.OK
        : TaskResult.Failed.of("has no " + recordDescription + " with " + check.answer());
  }
}
