package dev.handoff.beacon.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.json.Json;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.link.LinkReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkKeysTest {

  private static final LinkMessage MESSAGE =
      new LinkMessage(1, 2, true, 3, true, 4, LinkMessage.Mode.QUIET);

  private final LinkKeys a = keys("web", "a");
  private final LinkKeys b = keys("web", "b");

  @Test
  void peerAcceptsTheDatagram() {
    assertEquals(
        MESSAGE, pass(a.deriveCodecs("b", b.publicKey()), b.deriveCodecs("a", a.publicKey())));
  }

  @Test
  void senderRejectsItsReflectedDatagram() {
    assertNull(pass(a.deriveCodecs("b", b.publicKey()), a.deriveCodecs("b", b.publicKey())));
  }

  @Test
  void anotherProcessCannotSpeakForTheNode() {
    assertNull(
        pass(
            keys("web", "a").deriveCodecs("b", b.publicKey()), b.deriveCodecs("a", a.publicKey())));
  }

  @Test
  void keyIsBoundToTheNodeName() {
    assertNull(pass(a.deriveCodecs("b", b.publicKey()), b.deriveCodecs("c", a.publicKey())));
  }

  @Test
  void keyIsBoundToTheCluster() {
    LinkKeys other = keys("mail", "b");

    assertNull(
        pass(a.deriveCodecs("b", other.publicKey()), other.deriveCodecs("a", a.publicKey())));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "no Base64",
        "AAAA",
        "MCowBQYDK2VuAyEAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="
      })
  void rejectsMalformedAndZeroKeys(String key) {
    assertThrows(IllegalArgumentException.class, () -> a.deriveCodecs("b", key));
  }

  /** DynamoDB bills a write by the kilobyte of the whole item. */
  @Test
  void beatItemOfATwoNodeClusterStaysBelowOneKilobyte() {
    var link =
        new LinkReport(
            new LinkEndpoint("172.131.100.200:7447", a.publicKey()),
            List.of(new LinkReport.Peer("srv-lb02", LinkReport.State.UP, null)));
    List<ResourceReport> services =
        Stream.of("address", "haproxy", "apache")
            .map(name -> ResourceReport.basic(name, ResourceReport.State.RUNNING, 0, ""))
            .toList();
    Duration uptime = Duration.ofDays(365).plusNanos(123_456_789);
    Beat beat =
        Beat.builder("production", "srv-lb01", new UUID(0, 0).toString())
            .sequence(uptime.toMillis())
            .uptime(uptime)
            .sent(Instant.EPOCH.plus(uptime))
            .planVersion("0123456789abcdef")
            .groups(List.of(new GroupReport("frontend", 100, GroupReport.Progress.ACTIVE)))
            .resources(services)
            .attributes(Map.of("ping", "1000"))
            .link(link)
            .build();

    String item =
        "node arn:aws:ec2:ap-southeast-2:123456789012:instance/i-0123456789abcdef0"
            + " kind beat by node beat "
            + Json.write(beat.withVersion("1.0.0"));

    assertTrue(item.length() < 1024, item);
  }

  private static LinkKeys keys(String cluster, String node) {
    return new LinkKeys(new Identity(cluster, node, "boot"));
  }

  private static @Nullable LinkMessage pass(LinkKeys.Codecs from, LinkKeys.Codecs to) {
    byte[] datagram = from.outgoing().encode(MESSAGE);
    return to.incoming().decode(datagram, datagram.length);
  }
}
