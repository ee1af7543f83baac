package dev.handoff.beacon.transport.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.transport.RenewedCredentials;
import dev.handoff.testing.aws.Ec2Metadata;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** The real SDK against a fake metadata service, whose credentials last six hours. */
class RoleCredentialsTest {

  private final Ec2Metadata metadata = new Ec2Metadata("123456789012", "i-0a1b", "first");
  private final AtomicLong nanos = new AtomicLong();
  private final RenewedCredentials<AwsCredentials> credentials =
      BeaconSdk.createRoleCredentials(metadata.endpoint(), nanos::get, NOPLogger.NOP_LOGGER);

  @BeforeEach
  void fetchesTheFirstCredentials() throws IOException {
    assertEquals("first", credentials.get().accessKeyId());
  }

  @AfterEach
  void closesTheFake() {
    metadata.close();
  }

  @Test
  void takesTheCredentialsOfAnotherRoleLongBeforeTheOldOnesExpire() throws IOException {
    metadata.assignRole("other", "second");

    assertEquals("second", accessKeyAfter(Duration.ofSeconds(20)));
  }

  @Test
  void keepsTheOldCredentialsIfTheMetadataServiceFails() throws IOException {
    metadata.fail(Ec2Metadata.CREDENTIALS);

    assertEquals("first", accessKeyAfter(Duration.ofSeconds(20)));
  }

  private String accessKeyAfter(Duration time) throws IOException {
    nanos.addAndGet(time.toNanos());
    return credentials.awaitFetch().accessKeyId();
  }
}
