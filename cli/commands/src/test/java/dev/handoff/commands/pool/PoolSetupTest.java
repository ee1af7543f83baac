package dev.handoff.commands.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.operation.Operations;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.PoolSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;

final class PoolSetupTest {

  /** A spec whose pool and Auto Scaling group are both named {@code proxy}. */
  private static final Path SPEC = Path.of("../../infra/examples/pool/cluster.yaml");

  @ParameterizedTest
  @CsvSource({"proxy, proxy, true", "renamed, proxy, true", "proxy, other, false"})
  void aLivePoolIsRecognizedByItsAutoScalingGroup(String name, String group, boolean expected)
      throws IOException {
    String installation = "pool-" + name + "-" + group;
    ClusterSpec spec = ((SpecResult.Valid) SpecReader.read(SPEC)).spec();
    try (DynamoDbClient dynamoDb = DynamoDbLocalServer.shared().client(installation);
        Ec2Client ec2 = createUnreachableEc2()) {
      new DynamoDbClusterStore(dynamoDb, new Tables(installation))
          .commit(spec.cluster(), 0, Operations.create(spec, 1, Instant.EPOCH, null));
      PoolSetup setup =
          new PoolSetup(
              ec2,
              () -> {
                throw new AssertionError("Auto Scaling was called");
              },
              () -> dynamoDb);
      MemberNeeds needs = new MemberNeeds(installation, "", "", null, List.of());

      assertEquals(
          expected, setup.isPoolInLiveSpec(spec.cluster(), new PoolSpec(name, group), needs));
    }
  }

  private static Ec2Client createUnreachableEc2() {
    return Ec2Client.builder()
        .region(DynamoDbLocalServer.REGION)
        .credentialsProvider(DynamoDbLocalServer.TEST)
        .endpointOverride(URI.create("http://127.0.0.1:1"))
        .build();
  }
}
