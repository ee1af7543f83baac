package dev.handoff.aws.ec2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.Samples;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;

class Ec2WarmUpTest {

  private final Set<String> actions = new TreeSet<>();

  @Test
  void everyCallOfAFailoverGoesToTheTransportWithoutNetwork() {
    Ec2WarmUp.loadSdkClasses(new Recorder(), new VirtualTime(Samples.NOON));

    assertEquals(
        Set.of(
            "AssignIpv6Addresses",
            "AssignPrivateIpAddresses",
            "AssociateAddress",
            "CreateRoute",
            "DescribeAddresses",
            "DescribeInstances",
            "DescribeNetworkInterfaces",
            "DescribeRouteTables",
            "ReplaceRoute",
            "StopInstances",
            "UnassignIpv6Addresses",
            "UnassignPrivateIpAddresses"),
        actions);
  }

  private final class Recorder implements SdkHttpClient {

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
      SdkBytes body =
          SdkBytes.fromInputStream(request.contentStreamProvider().orElseThrow().newStream());
      actions.add(body.asString(UTF_8).replaceFirst("Action=(\\w+).*", "$1"));
      return new Ec2WarmUp.StubHttpClient();
    }

    @Override
    public void close() {}
  }
}
