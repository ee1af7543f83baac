package dev.handoff.aws.ec2;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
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
 * signed by a separate client, which has no network access and no valid credentials.
 */
public final class Ec2WarmUp {

  private static final String DUMMY_ID = "priming";

  private Ec2WarmUp() {}

  /**
   * Makes each EC2 call of a failover against a stub HTTP client, so that the SDK's classes are
   * loaded. No request reaches EC2.
   */
  public static void loadSdkClasses(Time time) {
    loadSdkClasses(new StubHttpClient(), time);
  }

  static void loadSdkClasses(SdkHttpClient transport, Time time) {
    var credentials =
        StaticCredentialsProvider.create(AwsBasicCredentials.create(DUMMY_ID, DUMMY_ID));
    try (Ec2Client ec2 =
        CallLimits.singleAttempt(Ec2Timeouts.DEFAULT.attemptTimeout())
            .configure(Ec2Client.builder(), Region.US_EAST_1, null, credentials)
            .httpClientBuilder(_ -> transport)
            .build()) {
      makeEachFailoverCall(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, time));
    }
    // Load the model classes of the responses explicitly, because the stub's empty responses do not
    // cause them to be loaded.
    loadNestedModelClasses(DescribeAddressesResponse.builder());
    loadNestedModelClasses(DescribeRouteTablesResponse.builder());
    loadNestedModelClasses(DescribeNetworkInterfacesResponse.builder());
    loadNestedModelClasses(DescribeInstancesResponse.builder());
    loadNestedModelClasses(StopInstancesResponse.builder());
  }

  private static void makeEachFailoverCall(Ec2Calls calls) {
    calls.listElasticIps(List.of(DUMMY_ID), RetryMode.ONE);
    calls.listRouteTables(List.of(DUMMY_ID), RetryMode.ONE);
    calls.listInterfaces(List.of(DUMMY_ID), RetryMode.ONE);
    calls.callOnce(
        ElasticIps.associateRequest(
                new Address.ElasticIp(DUMMY_ID, DUMMY_ID, null, Map.of()), DUMMY_ID)
            .build(),
        Ec2Client::associateAddress);
    RouteEntry entry = new RouteEntry(DUMMY_ID, "192.0.2.1/32");
    calls.callOnce(entry.createRequest(DUMMY_ID).build(), Ec2Client::createRoute);
    calls.callOnce(entry.replaceRequest(DUMMY_ID).build(), Ec2Client::replaceRoute);
    Ec2PrivateIps privateIps = new Ec2PrivateIps(calls, DUMMY_ID);
    for (String ip : List.of("192.0.2.1", "2001:db8::1")) {
      privateIps.unassign(Address.PrivateIp.inboundOnly(DUMMY_ID, ip, null), DUMMY_ID, () -> true);
      privateIps.assign(Address.PrivateIp.inboundOnly(DUMMY_ID, ip, null), DUMMY_ID, () -> true);
    }
    new Ec2Fence(calls, _ -> Optional.empty())
        .powerOff(NodeSpec.declared(DUMMY_ID, DUMMY_ID, DUMMY_ID, Map.of()), () -> true);
  }

  private static void loadNestedModelClasses(SdkPojo structure) {
    for (SdkField<?> field : structure.sdkFields()) {
      SdkField<?> member =
          field
              .getOptionalTrait(ListTrait.class)
              .<SdkField<?>>map(ListTrait::memberFieldInfo)
              .orElse(field);
      if (member.constructor() != null) {
        loadNestedModelClasses(member.constructor().get());
      }
    }
  }

  /** A stub HTTP client that answers every request with status 200 and an empty XML element. */
  static final class StubHttpClient implements SdkHttpClient, ExecutableHttpRequest {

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
