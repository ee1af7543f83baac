package dev.handoff.beacon.transport.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.events.Notice;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

/** Uses a fake instance metadata service, because the real one exists only on EC2. */
class InstanceMetadataTest {

  private HttpServer fake;
  private String region = "eu-central-1";
  private String partition = "aws";
  private final Map<String, String> items = new ConcurrentHashMap<>();
  private InstanceMetadata metadata;

  @BeforeEach
  void opensTheFake() throws IOException {
    fake = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    fake.createContext("/latest/", this::answer);
    fake.start();
    URI base = URI.create("http://127.0.0.1:" + fake.getAddress().getPort());
    metadata = new InstanceMetadata(base);
  }

  @AfterEach
  void closesTheFake() {
    fake.stop(0);
  }

  @Test
  void readsInstanceArn() throws Exception {
    assertEquals("arn:aws:ec2:eu-central-1:123456789012:instance/i-0a1b", metadata.instanceArn());
  }

  @Test
  void listsAddressesOfInterface() throws Exception {
    assertEquals(List.of("10.0.0.1", "10.0.0.200"), metadata.of("02:00:00:00:00:01", false));
  }

  @Test
  void listsIpv6AddressesOfInterface() throws Exception {
    assertEquals(List.of("2001:db8::10"), metadata.of("02:00:00:00:00:01", true));
  }

  @ParameterizedTest
  @CsvSource({
    "eu-central-1, aws",
    "cn-north-1, aws-cn",
    "us-gov-west-1, aws-us-gov",
    "eusc-de-east-1, aws-eusc"
  })
  void takesPartitionFromTheService(String region, String partition) throws Exception {
    this.region = region;
    this.partition = partition;

    assertEquals(
        "arn:" + partition + ":ec2:" + region + ":123456789012:instance/i-0a1b",
        metadata.instanceArn());
  }

  @ParameterizedTest
  @CsvSource({
    "autoscaling/target-lifecycle-state, InService, ",
    "autoscaling/target-lifecycle-state, Terminated, LIFECYCLE",
    "autoscaling/target-lifecycle-state, Standby, LIFECYCLE",
    "spot/instance-action, {}, INTERRUPTION",
    "events/recommendations/rebalance, {}, REBALANCE",
    "events/maintenance/scheduled, [], ",
    "events/maintenance/scheduled, '[{\"Code\" : \"instance-retirement\", \"State\" : \"active\"}]', SCHEDULED_EVENT",
    "events/maintenance/scheduled, '[{\"Code\" : \"system-reboot\", \"State\" : \"canceled\"}]', "
  })
  void readsANotice(String item, String value, @Nullable Notice expected) throws IOException {
    items.put(item, value);

    assertEquals(expected, metadata.notice());
  }

  @Test
  void aNoticeIsReportedOnceAndOutlastsAFailedRead() {
    PoolInstance member =
        new PoolInstance(
            URI.create("http://127.0.0.1:" + fake.getAddress().getPort()), NOPLogger.NOP_LOGGER);
    List<Event> events = new ArrayList<>();
    items.put("spot/instance-action", "{}");
    member.poll(events::add);
    member.poll(events::add);

    items.put("spot/instance-action", "fails");
    member.poll(events::add);

    assertEquals(List.of(new Event.Noticed(Notice.INTERRUPTION)), events);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      boolean session =
          "the-session".equals(exchange.getRequestHeaders().getFirst("X-aws-ec2-metadata-token"));
      if (path.equals("/latest/api/token")) {
        boolean put = exchange.getRequestMethod().equals("PUT");
        reply(exchange, put ? 200 : 405, "the-session");
      } else if (!session) {
        reply(exchange, 401, "");
      } else if (path.matches(".*/(autoscaling|spot|events)/.*")) {
        String item = items.get(path.substring("/latest/meta-data/".length()));
        reply(
            exchange,
            item == null ? 404 : item.equals("fails") ? 500 : 200,
            item == null ? "" : item);
      } else if (path.equals("/latest/meta-data/services/partition")) {
        reply(exchange, 200, partition);
      } else if (path.equals(
          "/latest/meta-data/network/interfaces/macs/02:00:00:00:00:01/local-ipv4s")) {
        reply(exchange, 200, "10.0.0.1\n10.0.0.200");
      } else if (path.endsWith("/macs/02:00:00:00:00:01/ipv6s")) {
        reply(exchange, 200, "2001:db8::10");
      } else {
        reply(
            exchange,
            200,
            """
            {"region": "%s", "accountId": "123456789012", "instanceId": "i-0a1b",
             "privateIp": "10.0.0.1"}\
            """
                .formatted(region));
      }
    }
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }
}
