package dev.handoff.aws.ec2;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.address.AddressKind.Attempts;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeAddressesResponse;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesResponse;
import software.amazon.awssdk.services.ec2.model.DescribeNetworkInterfacesResponse;
import software.amazon.awssdk.services.ec2.model.DescribeRouteTablesResponse;
import software.amazon.awssdk.services.ec2.model.StopInstancesResponse;
import software.amazon.awssdk.utils.StringInputStream;

/**
 * Loads the SDK's classes for every EC2 call of a failover. The requests are built, marshalled and
 * signed by a client of its own, which has no network and no valid credentials.
 */
public final class Ec2WarmUp {

  private static final String ID = "priming";

  private Ec2WarmUp() {}

  /** Makes each call once, without any effect. */
  public static void prime(Time time) {
    prime(new NoNetwork(), time);
  }

  static void prime(SdkHttpClient transport, Time time) {
    var credentials = StaticCredentialsProvider.create(AwsBasicCredentials.create(ID, ID));
    try (Ec2Client ec2 =
        CallLimits.once(Ec2Timeouts.DEFAULT.attempt())
            .configure(Ec2Client.builder(), Region.US_EAST_1, null, credentials)
            .httpClientBuilder(_ -> transport)
            .build()) {
      makeEachCall(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, time));
    }
    // An empty answer loads none of the classes for what a real answer contains.
    loadMembers(DescribeAddressesResponse.builder());
    loadMembers(DescribeRouteTablesResponse.builder());
    loadMembers(DescribeNetworkInterfacesResponse.builder());
    loadMembers(DescribeInstancesResponse.builder());
    loadMembers(StopInstancesResponse.builder());
  }

  private static void makeEachCall(Ec2Calls calls) {
    calls.elasticIps(List.of(ID), Attempts.ONE);
    calls.routeTables(List.of(ID), Attempts.ONE);
    calls.interfaces(List.of(ID), Attempts.ONE);
    calls.once(
        ElasticIps.association(new Address.ElasticIp(ID, ID, null, Map.of()), ID).build(),
        Ec2Client::associateAddress);
    RouteEntry entry = new RouteEntry(ID, "192.0.2.1/32");
    calls.once(entry.create(ID).build(), Ec2Client::createRoute);
    calls.once(entry.replace(ID).build(), Ec2Client::replaceRoute);
    Ec2PrivateIps privateIps = new Ec2PrivateIps(calls, ID);
    for (String ip : List.of("192.0.2.1", "2001:db8::1")) {
      privateIps.unassign(Address.PrivateIp.inboundOnly(ID, ip, null), ID, () -> true);
      privateIps.assign(Address.PrivateIp.inboundOnly(ID, ip, null), ID, () -> true);
    }
    new Ec2Fence(calls, _ -> Optional.empty())
        .powerOff(NodeSpec.declared(ID, ID, ID, Map.of()), () -> true);
  }

  private static void loadMembers(SdkPojo structure) {
    for (SdkField<?> field : structure.sdkFields()) {
      SdkField<?> member =
          field
              .getOptionalTrait(ListTrait.class)
              .<SdkField<?>>map(ListTrait::memberFieldInfo)
              .orElse(field);
      if (member.constructor() != null) {
        loadMembers(member.constructor().get());
      }
    }
  }

  /** Answers every request with an empty success. */
  static final class NoNetwork implements SdkHttpClient, ExecutableHttpRequest {

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
      return this;
    }

    @Override
    public HttpExecuteResponse call() {
      return HttpExecuteResponse.builder()
          .response(SdkHttpResponse.builder().statusCode(200).build())
          .responseBody(AbortableInputStream.create(new StringInputStream("<empty/>")))
          .build();
    }

    @Override
    public void abort() {}

    @Override
    public void close() {}
  }
}
