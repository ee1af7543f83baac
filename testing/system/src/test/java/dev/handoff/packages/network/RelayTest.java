package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.Policies;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Calls the parser of the NAT's relay with datagrams that {@code record-conntrackd} has recorded
 * from conntrackd. All bytes are written in hexadecimal. A message has a header of 8 bytes, whose
 * third and fourth are its length. Each attribute is a length, a type and a value.
 */
@Requires(Tool.PERL)
final class RelayTest {

  private static final Path RECORDING =
      Path.of("src/test/resources/dev/handoff/packages/network/conntrackd-datagrams.txt");
  private static final String REFUSED = "refused";

  /** Prints a line for each datagram. A warning, as for a read beyond the end, is a failure. */
  private static final String CALLER =
      """
      $SIG{__WARN__} = sub { die @_ };
      require './infra/release/src/main/beacon/package/nat/relay';
      ($own, $peer) = map { inet_aton($_) } '10.0.2.10', '10.0.1.10';
      %idle = (6 => 7440, 17 => 180);
      for (@ARGV) {
        my $result = translated(pack 'H*', $_);
        print defined $result ? unpack('H*', $result) : 'refused', "\\n";
      }
      """;

  /** The first byte of a message that replaces a copy. */
  private static final String NEW = "10";

  // The attribute for the translated source, with 10.0.1.10 and with 10.0.2.10.
  private static final String FROM_THE_PEER = "0008000c0a00010a";
  private static final String FROM_THIS_NODE = "0008000c0a00020a";

  /** The attribute for the translated port 9077, as conntrackd writes it. */
  private static final String PORT_9077 = "0006000e75230000";

  @Test
  void aCopyGetsThisNodesAddressAndTimeoutAndKeepsItsTranslatedPort() throws IOException {
    String copy = recorded("tcp-with-another-port");
    assertTrue(copy.endsWith(PORT_9077), copy);

    assertEquals(corrected(copy), translated(copy));
  }

  @Test
  void aCopyWithoutATranslatedPortGetsTheClientsPort() throws IOException {
    String copy = recorded("tcp-with-its-own-port");

    assertEquals(withItsLength(corrected(copy) + PORT_9077), translated(copy));
  }

  /** An open connection gets this node's idle time, and 660 s for the age of the copy. */
  @ParameterizedTest
  @CsvSource({
    "tcp-with-its-own-port, 8100",
    "udp-stream, 840",
    "tcp-closed, 120",
    "udp-unanswered, 30"
  })
  void onlyAnOpenConnectionGetsANewTimeout(String name, int seconds) throws IOException {
    String result = translated(recorded(name));

    assertTrue(result.contains(timeout(seconds) + FROM_THIS_NODE), result);
  }

  /** The first byte is the version and the type, which is 0 for "new" and 1 for "update". */
  @ParameterizedTest
  @CsvSource({"udp-unanswered, 10", "udp-stream, 11", "tcp-closed, 11"})
  void aCorrectedMessageIsNewSoThatItReplacesTheCopy(String name, String first) throws IOException {
    String copy = recorded(name);
    assertTrue(copy.startsWith(first), copy);

    assertEquals(NEW, translated(copy).substring(0, 2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"control", "deletion", "tcp-without-translation"})
  void otherMessagesPassUnchanged(String name) throws IOException {
    assertEquals(recorded(name), translated(recorded(name)));
  }

  @Test
  void aTranslationToAnotherAddressPassesUnchanged() throws IOException {
    String copy = recorded("tcp-with-its-own-port").replace(FROM_THE_PEER, "0008000c0a000363");

    assertEquals(copy, translated(copy));
  }

  @Test
  void eachMessageOfADatagramIsCorrected() throws IOException {
    String table = recorded("whole-table");
    List<String> messages = messages(table);
    assertEquals(5, messages.size());

    assertEquals(String.join("", translated(messages)), translated(table));
  }

  @ParameterizedTest
  @ValueSource(strings = {"control", "deletion", "tcp-with-another-port", "whole-table"})
  void aDatagramThatEndsInsideAMessageIsRefused(String name) throws IOException {
    List<String> cut = new ArrayList<>();
    String whole = "";
    for (String message : messages(recorded(name))) {
      for (int end = 2; end < message.length(); end += 2) {
        cut.add(whole + message.substring(0, end));
      }
      whole += message;
    }

    assertEquals(Collections.nCopies(cut.size(), REFUSED), translated(cut));
  }

  /** The header has the right length here, so only the last attribute shows the loss. */
  @Test
  void aMessageThatEndsInsideAnAttributeIsRefused() throws IOException {
    String copy = recorded("udp-stream");
    List<String> cut =
        IntStream.range(1, FROM_THE_PEER.length() / 2)
            .mapToObj(lost -> withItsLength(copy.substring(0, copy.length() - 2 * lost)))
            .toList();

    assertEquals(Collections.nCopies(cut.size(), REFUSED), translated(cut));
  }

  @ParameterizedTest
  @CsvSource({
    "version 2, ^1, 2",
    "a message of type 6, ^11, 16",
    "a message that is shorter than its header, ^(....)...., $10004",
    "an attribute of type 33, 0008000c, 00080021",
    "an attribute that is shorter than its header, 0008000c, 0003000c"
  })
  void anUnknownFormatIsRefused(String what, String part, String replacement) throws IOException {
    String unknown = recorded("udp-stream").replaceFirst(part, replacement);

    assertEquals(REFUSED, translated(unknown), what);
  }

  @Test
  void oneUnknownMessageRefusesTheWholeDatagram() throws IOException {
    String unknown = recorded("udp-stream").replace("0008000c", "00080021");

    assertEquals(REFUSED, translated(recorded("whole-table") + unknown));
  }

  private static String recorded(String name) throws IOException {
    return Files.readAllLines(RECORDING).stream()
        .filter(line -> line.startsWith(name + " "))
        .findFirst()
        .orElseThrow()
        .substring(name.length() + 1);
  }

  /** Returns an open TCP connection's copy as a new one, with this node's address and timeout. */
  private static String corrected(String copy) {
    return (NEW + copy.substring(2))
        .replaceFirst("00080006.{8}" + FROM_THE_PEER, timeout(8100) + FROM_THIS_NODE);
  }

  private static String timeout(int seconds) {
    return "00080006%08x".formatted(seconds);
  }

  private static String withItsLength(String message) {
    return message.substring(0, 4) + "%04x".formatted(message.length() / 2) + message.substring(8);
  }

  private static List<String> messages(String datagram) {
    List<String> messages = new ArrayList<>();
    for (int start = 0; start < datagram.length(); start += messages.getLast().length()) {
      int bytes = Integer.parseInt(datagram, start + 4, start + 8, 16);
      messages.add(datagram.substring(start, start + 2 * bytes));
    }
    return messages;
  }

  private static String translated(String datagram) {
    return translated(List.of(datagram)).getFirst();
  }

  private static List<String> translated(List<String> datagrams) {
    List<String> command = new ArrayList<>(List.of(Tool.PERL.path().toString(), "-e", CALLER));
    command.addAll(datagrams);
    return Program.of(command).output(Policies.root()).lines().toList();
  }
}
