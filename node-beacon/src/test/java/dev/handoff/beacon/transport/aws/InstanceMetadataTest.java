package dev.handoff.beacon.transport.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.loop.message.Event;
import dev.handoff.events.Notice;
import dev.handoff.testing.aws.Ec2Metadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

/** Uses a fake instance metadata service, because the real one exists only on EC2. */
class InstanceMetadataTest {

  private static final String INTERFACE = "network/interfaces/macs/02:00:00:00:00:01/";

  private final Ec2Metadata fake = new Ec2Metadata("123456789012", "i-0a1b", "ASIANODE");
  private final InstanceMetadata metadata = new InstanceMetadata(fake.endpoint());

  @AfterEach
  void closesTheFake() {
    fake.close();
  }

  @Test
  void readsInstanceArn() throws Exception {
    assertEquals("arn:aws:ec2:eu-central-1:123456789012:instance/i-0a1b", metadata.instanceArn());
  }

  @Test
  void listsAddressesOfInterface() throws Exception {
    fake.show(INTERFACE + "local-ipv4s", "10.0.0.1\n10.0.0.200");

    assertEquals(
        List.of("10.0.0.1", "10.0.0.200"), metadata.assignedTo("02:00:00:00:00:01", false));
  }

  @Test
  void listsIpv6AddressesOfInterface() throws Exception {
    fake.show(INTERFACE + "ipv6s", "2001:db8::10");

    assertEquals(List.of("2001:db8::10"), metadata.assignedTo("02:00:00:00:00:01", true));
  }

  @ParameterizedTest
  @CsvSource({
    "eu-central-1, aws",
    "cn-north-1, aws-cn",
    "us-gov-west-1, aws-us-gov",
    "eusc-de-east-1, aws-eusc"
  })
  void takesPartitionFromTheService(String region, String partition) throws Exception {
    fake.locate(partition, region);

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
    fake.show(item, value);

    assertEquals(expected, metadata.readNotice());
  }

  @Test
  void aNoticeIsReportedOnceAndOutlastsAFailedRead() {
    PoolInstance member = new PoolInstance(fake.endpoint(), NOPLogger.NOP_LOGGER);
    List<Event> events = new ArrayList<>();
    fake.show("spot/instance-action", "{}");
    member.pollNotice(events::add);
    member.pollNotice(events::add);

    fake.fail("spot/instance-action");
    member.pollNotice(events::add);

    assertEquals(List.of(new Event.Noticed(Notice.INTERRUPTION)), events);
  }
}
