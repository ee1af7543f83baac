package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Ec2Fixture;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.FakeEventSource;
import dev.handoff.aws.preflight.AwsInspection;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.testbed.AwsAccount;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Makes the schedule's checks of the cloud for each recipe, in the test bed's account on moto. */
@Requires(Tool.MOTO)
final class RecipeCloudChecksTest {

  private static final String INSTALLATION = "recipes";

  @ParameterizedTest
  @EnumSource(names = "HAPROXY_IMPORTED", mode = EnumSource.Mode.EXCLUDE)
  void aHealthyInstallationPassesEveryCheck(Recipe recipe) throws IOException {
    RecipeFiles files = new RecipeFiles(recipe);
    try (AwsAccount account = new AwsAccount(INSTALLATION, Trial.hostsFor(files.spec()));
        FakeEventSource source = new FakeEventSource(INSTALLATION);
        Ec2Client ec2 = clientsOf(AwsServer.require()).ec2(Duration.ofMinutes(1))) {
      var spec = (SpecResult.Valid) SpecReader.read(recipe.spec, account.withIds(files.specText()));
      var calls = new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime());
      var inspection = new AwsInspection(calls, clientsOf(source.endpoint())::lambda, INSTALLATION);

      assertEquals(List.of(), inspection.inspect(spec.spec()));
    }
  }

  private static AwsClients clientsOf(URI endpoint) {
    return new AwsClients(Ec2Fixture.settings(endpoint), DynamoDbLocalServer.CREDENTIALS);
  }
}
