package dev.handoff.aws.ec2;

import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.address.ChangeResult;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Address;
import software.amazon.awssdk.services.ec2.model.AttributeBooleanValue;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesRequest;
import software.amazon.awssdk.services.ec2.model.Ec2Request;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceAttributeName;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;
import software.amazon.awssdk.services.ec2.model.NatGateway;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.VpcEndpoint;

/**
 * Calls EC2, and retries temporary errors with backoff and jitter up to a time limit. Resources are
 * listed by filter, because one unknown id in a list of ids fails the whole call.
 */
public final class Ec2Calls {

  /** The error text to append to the id of a resource that EC2 does not list. */
  static final String NOT_FOUND_SUFFIX = " not found or not permitted";

  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelay(Duration.ofMillis(100), Duration.ofSeconds(2));

  /**
   * The long backoff for routine reads, which leaves EC2 request capacity for the reads of a
   * failover. A scheduled run checks 32 clusters at a time. With this pause, their retries stay
   * below 20 per second, the rate at which EC2 refills its request limit for reads.
   */
  private static final BackoffStrategy PATIENT_BACKOFF =
      BackoffStrategy.fixedDelayWithoutJitter(Duration.ofMillis(1800));

  /**
   * How long a throttled mutating call is retried. The time is short, because EC2 may throttle a
   * call for minutes if a whole fleet fails over at once, and other queued evaluations must not
   * wait that long.
   */
  private static final Duration THROTTLED_CHANGE_RETRY_LIMIT = Duration.ofSeconds(1);

  /** The maximum number of values that EC2 accepts in one filter. */
  private static final int VALUES_PER_FILTER = 200;

  /**
   * The largest page of {@code DescribeNetworkInterfaces}. According to its API reference, the call
   * fails in an account with very many interfaces unless it sets {@code MaxResults}.
   */
  static final int INTERFACES_PER_PAGE = 1_000;

  private final Ec2Client shortTimeoutClient;
  private final Ec2Client longTimeoutClient;
  private final AttemptTimeout timeout;
  private final Ec2Timeouts limits;
  private final Time time;

  /**
   * Creates an instance that uses one client, and therefore the same timeout, for all attempts.
   *
   * @param ec2 the client, which must not retry by itself, see {@link
   *     dev.handoff.aws.client.AwsClients#ec2}
   */
  public Ec2Calls(Ec2Client ec2, Ec2Timeouts limits, Time time) {
    this(ec2, ec2, limits, time);
  }

  /**
   * Creates an instance that switches to a client with a longer timeout while EC2 is slow, as
   * decided by {@link AttemptTimeout}. Neither client may retry by itself.
   *
   * @param shortTimeoutClient the client with the usual timeout, {@link Ec2Timeouts#attemptTimeout}
   * @param longTimeoutClient the client with the timeout {@link AttemptTimeout#LONGEST}
   */
  public Ec2Calls(
      Ec2Client shortTimeoutClient, Ec2Client longTimeoutClient, Ec2Timeouts limits, Time time) {
    this.shortTimeoutClient = shortTimeoutClient;
    this.longTimeoutClient = longTimeoutClient;
    this.timeout = new AttemptTimeout(limits.attemptTimeout());
    this.limits = limits;
    this.time = time;
  }

  private Ec2Client selectClient() {
    return timeout.isExtended(time.nanos()) ? longTimeoutClient : shortTimeoutClient;
  }

  /**
   * Returns how long after the start of an address move its calls may still take effect. The time
   * is longer while EC2 is slow.
   */
  Duration maxEffectDelay() {
    return timeout.lateBound(limits.maxEffectDelay(), time.nanos());
  }

  /** Lists Elastic IPs by their allocation ids. */
  public Listing<Address> listElasticIps(List<String> ids, RetryMode attempts) {
    return listInBatches(
        "DescribeAddresses",
        ids,
        batch ->
            selectClient()
                .describeAddresses(r -> r.filters(buildFilter("allocation-id", batch)))
                .addresses()
                .stream(),
        Address::allocationId,
        attempts);
  }

  /** Lists route tables by their ids. */
  public Listing<RouteTable> listRouteTables(List<String> ids, RetryMode attempts) {
    return listRouteTablesByFilter("route-table-id", ids, attempts);
  }

  private Listing<RouteTable> listRouteTablesByFilter(
      String filterName, List<String> values, RetryMode attempts) {
    return listInBatches(
        "DescribeRouteTables",
        values,
        batch ->
            selectClient()
                .describeRouteTablesPaginator(r -> r.filters(buildFilter(filterName, batch)))
                .routeTables()
                .stream(),
        RouteTable::routeTableId,
        attempts);
  }

  /** Lists network interfaces by their ids. */
  public Listing<NetworkInterface> listInterfaces(List<String> ids, RetryMode attempts) {
    return listInterfacesByFilter("network-interface-id", ids, attempts);
  }

  /**
   * Lists the network interfaces that match one of the values of the named filter, and also match
   * all extra filters.
   */
  Listing<NetworkInterface> listInterfacesByFilter(
      String filterName, List<String> values, RetryMode attempts, Filter... extraFilters) {
    return listInBatches(
        "DescribeNetworkInterfaces",
        values,
        batch -> {
          List<Filter> filters =
              Stream.concat(Stream.of(buildFilter(filterName, batch)), Stream.of(extraFilters))
                  .toList();
          return selectClient()
              .describeNetworkInterfacesPaginator(
                  r -> r.filters(filters).maxResults(INTERFACES_PER_PAGE))
              .networkInterfaces()
              .stream();
        },
        NetworkInterface::networkInterfaceId,
        attempts);
  }

  /**
   * Lists instances by their ids. The call uses a filter, so it fails while any Availability Zone
   * of the region is disrupted.
   */
  public Listing<Instance> listInstances(List<String> ids, RetryMode attempts) {
    return listInstances(
        ids,
        batch ->
            DescribeInstancesRequest.builder().filters(buildFilter("instance-id", batch)).build(),
        attempts);
  }

  /**
   * Reads one instance by its id, without a filter. According to the API reference of
   * DescribeInstances, only unfiltered calls work while another Availability Zone is disrupted. EC2
   * refuses the call if the id is unknown.
   */
  Listing<Instance> readInstance(String id, RetryMode attempts) {
    return listInstances(
        List.of(id),
        batch -> DescribeInstancesRequest.builder().instanceIds(batch).build(),
        attempts);
  }

  /**
   * Lists the instances of an Auto Scaling group that are running, stopping or shutting down. They
   * are selected by the tag with the group's name, which only AWS can set.
   */
  public Listing<Instance> listInstancesOfGroup(String group, RetryMode attempts) {
    return listInstances(
        List.of(group),
        batch ->
            DescribeInstancesRequest.builder()
                .filters(
                    buildFilter("tag:" + Ec2Pools.GROUP_TAG, batch),
                    buildFilter(
                        "instance-state-name", List.of("running", "stopping", "shutting-down")))
                .build(),
        attempts);
  }

  /** Lists the network interfaces that have one of these private IPv4 addresses, in any VPC. */
  public Listing<NetworkInterface> listInterfacesWithIps(List<String> ips, RetryMode attempts) {
    return listInterfacesByFilter("addresses.private-ip-address", ips, attempts);
  }

  /** Lists instance types by their names, such as {@code t3.micro}. */
  public Listing<InstanceTypeInfo> listInstanceTypes(List<String> names, RetryMode attempts) {
    return listInBatches(
        "DescribeInstanceTypes",
        names,
        batch ->
            selectClient()
                .describeInstanceTypesPaginator(r -> r.instanceTypesWithStrings(batch))
                .instanceTypes()
                .stream(),
        InstanceTypeInfo::instanceTypeAsString,
        attempts);
  }

  /**
   * Returns the ids of those instances that have stop protection. Makes one EC2 call per instance.
   */
  public Listing<String> listStopProtectedInstances(List<String> ids, RetryMode attempts) {
    return listInBatches(
        "DescribeInstanceAttribute",
        ids,
        batch -> batch.stream().filter(this::hasStopProtection),
        Function.identity(),
        attempts);
  }

  private boolean hasStopProtection(String instance) {
    AttributeBooleanValue protection =
        selectClient()
            .describeInstanceAttribute(
                r -> r.instanceId(instance).attribute(InstanceAttributeName.DISABLE_API_STOP))
            .disableApiStop();
    return protection != null && Boolean.TRUE.equals(protection.value());
  }

  /** Lists subnets by their ids. */
  public Listing<Subnet> listSubnets(List<String> ids, RetryMode attempts) {
    return listInBatches(
        "DescribeSubnets",
        ids,
        batch ->
            selectClient()
                .describeSubnetsPaginator(r -> r.filters(buildFilter("subnet-id", batch)))
                .subnets()
                .stream(),
        Subnet::subnetId,
        attempts);
  }

  /**
   * Returns the ids of the interfaces, Elastic IPs and route tables that have an installation's
   * tag, and of the instances that those interfaces are attached to. Failed calls are not retried,
   * so the list may be incomplete.
   */
  public List<String> listTaggedResourceIds(String installation) {
    String tag = "tag:handoff";
    List<String> value = List.of(installation);
    Listing<NetworkInterface> interfaces = listInterfacesByFilter(tag, value, RetryMode.ONE);
    Listing<Address> elasticIps =
        listInBatches(
            "DescribeAddresses",
            value,
            batch ->
                selectClient()
                    .describeAddresses(r -> r.filters(buildFilter(tag, batch)))
                    .addresses()
                    .stream(),
            Address::allocationId,
            RetryMode.ONE);
    Stream<String> instances =
        interfaces.resourcesById().values().stream()
            .flatMap(eni -> Stream.ofNullable(eni.attachment()))
            .flatMap(attachment -> Stream.ofNullable(attachment.instanceId()));
    return Stream.concat(
            Stream.<Listing<?>>of(
                    interfaces, elasticIps, listRouteTablesByFilter(tag, value, RetryMode.ONE))
                .flatMap(listing -> listing.resourcesById().keySet().stream()),
            instances)
        .toList();
  }

  /** Lists NAT gateways by their ids. */
  public Listing<NatGateway> listNatGateways(List<String> ids, RetryMode attempts) {
    return listInBatches(
        "DescribeNatGateways",
        ids,
        batch ->
            selectClient()
                .describeNatGatewaysPaginator(r -> r.filter(buildFilter("nat-gateway-id", batch)))
                .natGateways()
                .stream(),
        NatGateway::natGatewayId,
        attempts);
  }

  /** Lists the VPC endpoints of a service, such as {@code com.amazonaws.eu-west-1.dynamodb}. */
  public Listing<VpcEndpoint> listVpcEndpoints(String service, RetryMode attempts) {
    return listInBatches(
        "DescribeVpcEndpoints",
        List.of(service),
        batch ->
            selectClient()
                .describeVpcEndpointsPaginator(r -> r.filters(buildFilter("service-name", batch)))
                .vpcEndpoints()
                .stream(),
        VpcEndpoint::vpcEndpointId,
        attempts);
  }

  /** Lists all route tables of the given VPCs. */
  public Listing<RouteTable> listRouteTablesOfVpcs(List<String> vpcs, RetryMode attempts) {
    return listRouteTablesByFilter("vpc-id", vpcs, attempts);
  }

  private Listing<Instance> listInstances(
      List<String> ids,
      Function<List<String>, DescribeInstancesRequest> buildRequest,
      RetryMode attempts) {
    return listInBatches(
        "DescribeInstances",
        ids,
        batch ->
            selectClient()
                .describeInstancesPaginator(buildRequest.apply(batch))
                .reservations()
                .stream()
                .flatMap(reservation -> reservation.instances().stream()),
        Instance::instanceId,
        attempts);
  }

  /**
   * Returns whether the tags include a {@code handoff} tag whose value is the installation's name.
   */
  static boolean hasInstallationTag(List<Tag> tags, String installation) {
    return tags.stream()
        .anyMatch(tag -> "handoff".equals(tag.key()) && installation.equals(tag.value()));
  }

  /** Returns whether EC2 reports that an interface's source/destination check is on. */
  public static boolean hasSourceCheck(NetworkInterface networkInterface) {
    return Boolean.TRUE.equals(networkInterface.sourceDestCheck());
  }

  static Filter buildFilter(String name, List<String> values) {
    return Filter.builder().name(name).values(values).build();
  }

  /**
   * Runs a Describe call for the given filter values, and returns the resources from all pages by
   * id. The values are split into batches that fit into one filter. If there are no values, no call
   * is made.
   */
  private <T> Listing<T> listInBatches(
      String action,
      List<String> values,
      Function<List<String>, Stream<T>> describe,
      Function<T, String> idOf,
      RetryMode attempts) {
    RetrySettings retries =
        switch (attempts) {
          case ONE -> RetrySettings.NONE;
          case UNTIL_TIMEOUT ->
              new RetrySettings(limits.readRetryLimit(), limits.readRetryLimit(), BACKOFF, true);
          case PATIENT ->
              new RetrySettings(
                  limits.readRetryLimit(), limits.readRetryLimit(), PATIENT_BACKOFF, true);
        };
    List<T> found = new ArrayList<>();
    for (List<String> batch :
        values.stream().distinct().gather(Gatherers.windowFixed(VALUES_PER_FILTER)).toList()) {
      ChangeResult result =
          callWithRetries(
              action, () -> found.addAll(describe.apply(batch).toList()), retries, () -> true);
      if (!(result instanceof ChangeResult.Done)) {
        String code = result instanceof ChangeResult.Refused refused ? refused.code() : "";
        return new Listing.Unreadable<>(code, result.detail());
      }
    }
    Map<String, T> byId = new LinkedHashMap<>();
    found.forEach(item -> byId.put(idOf.apply(item), item));
    return new Listing.Complete<>(byId);
  }

  /**
   * Makes a mutating EC2 call, and retries temporary errors.
   *
   * @param isEvaluationCurrent returns whether this evaluation is still the newest; it is checked
   *     before each attempt
   */
  <R extends Ec2Request> ChangeResult callMutating(
      R request, BiConsumer<Ec2Client, R> call, BooleanSupplier isEvaluationCurrent) {
    RetrySettings retries =
        new RetrySettings(limits.changeRetryLimit(), THROTTLED_CHANGE_RETRY_LIMIT, BACKOFF, false);
    return callWithRetries(
        actionName(request),
        () -> call.accept(selectClient(), request),
        retries,
        isEvaluationCurrent);
  }

  /**
   * Makes a call that has {@code DryRun} set, and retries it like a read.
   *
   * @return {@link ChangeResult.Done} if EC2 would have executed the call, or else the failure
   */
  <R extends Ec2Request> ChangeResult dryRun(R request, BiConsumer<Ec2Client, R> call) {
    RetrySettings retries =
        new RetrySettings(limits.readRetryLimit(), limits.readRetryLimit(), BACKOFF, true);
    ChangeResult result =
        callWithRetries(
            actionName(request) + " (dry run)",
            () -> call.accept(selectClient(), request),
            retries,
            () -> true);
    return result.isRefusedWith("DryRunOperation") ? new ChangeResult.Done() : result;
  }

  /** Makes an EC2 call once, without retries. */
  <R extends Ec2Request> ChangeResult callOnce(R request, BiConsumer<Ec2Client, R> call) {
    return callWithRetries(
        actionName(request),
        () -> call.accept(selectClient(), request),
        RetrySettings.NONE,
        () -> true);
  }

  /** Returns EC2's name of a call, such as {@code ReplaceRoute}. */
  static String actionName(Ec2Request request) {
    return request.getClass().getSimpleName().replaceFirst("Request$", "");
  }

  /**
   * The retry settings of an EC2 call.
   *
   * @param limit the maximum time from the start of the first attempt to the start of the last
   *     attempt
   * @param throttledLimit the maximum time that applies instead if every attempt so far was
   *     throttled
   * @param retryAfterTimeout whether an attempt that exceeds the short timeout is retried with the
   *     long timeout. This is false for a mutating call, because the request has probably reached
   *     EC2, so the caller first reads the resource
   */
  private record RetrySettings(
      Duration limit, Duration throttledLimit, BackoffStrategy backoff, boolean retryAfterTimeout) {
    static final RetrySettings NONE =
        new RetrySettings(Duration.ZERO, Duration.ZERO, BACKOFF, false);
  }

  private ChangeResult callWithRetries(
      String action, Runnable call, RetrySettings retries, BooleanSupplier isEvaluationCurrent) {
    long startNanos = time.nanos();
    boolean outcomeUnknown = false;
    boolean allAttemptsThrottled = true;
    for (int attempt = 1; ; attempt++) {
      if (!isEvaluationCurrent.getAsBoolean()) {
        return new ChangeResult.NotCurrent(outcomeUnknown);
      }
      long attemptStartNanos = time.nanos();
      boolean usedShortTimeout = !timeout.isExtended(attemptStartNanos);
      Ec2Failure failure = runAndCatchFailure(call);
      boolean wasSlow = timeout.recordAttempt(attemptStartNanos, time.nanos());
      if (failure == null) {
        return new ChangeResult.Done();
      }
      String detail = failure.describe(action);
      if (!failure.isTemporary()) {
        return new ChangeResult.Refused(failure.code(), detail, outcomeUnknown);
      }
      outcomeUnknown |= failure.isOutcomeUnknown();
      allAttemptsThrottled &= failure.isThrottled();
      if (wasSlow && failure.status() == Ec2Failure.UNANSWERED) {
        if (usedShortTimeout && retries.retryAfterTimeout()) {
          continue;
        }
        return new ChangeResult.GivenUp(detail, true);
      }
      Duration limit = allAttemptsThrottled ? retries.throttledLimit() : retries.limit();
      Duration delay = retries.backoff().computeDelay(attempt);
      if (time.nanos() - startNanos + delay.toNanos() >= limit.toNanos()) {
        String finalDetail = attempt == 1 ? detail : detail + ", after " + attempt + " attempts";
        if (allAttemptsThrottled) {
          return new ChangeResult.Throttled(finalDetail);
        }
        // If EC2 still rejects the credentials, return Refused, because only that result triggers
        // an immediate alert. An operator must fix the credentials.
        return failure.isUnauthenticated()
            ? new ChangeResult.Refused(failure.code(), finalDetail, outcomeUnknown)
            : new ChangeResult.GivenUp(finalDetail, outcomeUnknown);
      }
      time.pause(delay);
    }
  }

  /** Runs the call once and returns its failure, or null if the call succeeded. */
  private static @Nullable Ec2Failure runAndCatchFailure(Runnable call) {
    try {
      call.run();
      return null;
    } catch (SdkException | UncheckedIOException e) {
      return Ec2Failure.of(e);
    }
  }
}
