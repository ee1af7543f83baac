package dev.handoff.aws.ec2;

import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.address.AddressKind.Attempts;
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

  /** Follows the id of a resource that a listing lacks. */
  static final String HIDDEN = " not found or not permitted";

  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelay(Duration.ofMillis(100), Duration.ofSeconds(2));

  /**
   * A scheduled run checks 32 clusters at a time. With these pauses they ask less often than EC2
   * refills its request limit for reads, 20 a second, so the read of a failover gets through.
   */
  private static final BackoffStrategy PATIENT_BACKOFF =
      BackoffStrategy.fixedDelayWithoutJitter(Duration.ofMillis(1800));

  /**
   * How long a throttled change is retried. If a whole fleet fails over, its turn may be minutes
   * away, and the evaluations behind this one must not wait for that.
   */
  private static final Duration THROTTLED_CHANGE = Duration.ofSeconds(1);

  /** EC2's limit for the values of one filter. */
  private static final int VALUES_PER_FILTER = 200;

  private final Ec2Client quick;
  private final Ec2Client patient;
  private final AttemptTimeout timeout;
  private final Ec2Timeouts limits;
  private final Time time;

  /**
   * Wraps a client whose attempts all have the same limit.
   *
   * @param ec2 must not retry by itself, see {@link dev.handoff.aws.client.AwsClients#ec2}
   */
  public Ec2Calls(Ec2Client ec2, Ec2Timeouts limits, Time time) {
    this(ec2, ec2, limits, time);
  }

  /**
   * Wraps two clients, between which an {@link AttemptTimeout} chooses. Neither may retry by
   * itself.
   *
   * @param quick has the limit {@link Ec2Timeouts#attempt}
   * @param patient has the limit {@link AttemptTimeout#LONGEST}
   */
  public Ec2Calls(Ec2Client quick, Ec2Client patient, Ec2Timeouts limits, Time time) {
    this.quick = quick;
    this.patient = patient;
    this.timeout = new AttemptTimeout(limits.attempt());
    this.limits = limits;
    this.time = time;
  }

  private Ec2Client ec2() {
    return timeout.isExtended(time.nanos()) ? patient : quick;
  }

  Duration lateBound() {
    return timeout.lateBound(limits.late(), time.nanos());
  }

  /** Lists Elastic IPs by their allocation ids. */
  public Listing<Address> elasticIps(List<String> ids, Attempts attempts) {
    return list(
        "DescribeAddresses",
        ids,
        some ->
            ec2()
                .describeAddresses(r -> r.filters(filter("allocation-id", some)))
                .addresses()
                .stream(),
        Address::allocationId,
        attempts);
  }

  /** Lists route tables by their ids. */
  public Listing<RouteTable> routeTables(List<String> ids, Attempts attempts) {
    return routeTablesWhere("route-table-id", ids, attempts);
  }

  private Listing<RouteTable> routeTablesWhere(String name, List<String> ids, Attempts attempts) {
    return list(
        "DescribeRouteTables",
        ids,
        some ->
            ec2()
                .describeRouteTablesPaginator(r -> r.filters(filter(name, some)))
                .routeTables()
                .stream(),
        RouteTable::routeTableId,
        attempts);
  }

  /** Lists network interfaces by their ids. */
  public Listing<NetworkInterface> interfaces(List<String> ids, Attempts attempts) {
    return interfacesWhere("network-interface-id", ids, attempts);
  }

  /** Lists the network interfaces that have one of the values, and match all further filters. */
  Listing<NetworkInterface> interfacesWhere(
      String name, List<String> values, Attempts attempts, Filter... further) {
    return list(
        "DescribeNetworkInterfaces",
        values,
        some -> {
          List<Filter> filters =
              Stream.concat(Stream.of(filter(name, some)), Stream.of(further)).toList();
          return ec2()
              .describeNetworkInterfacesPaginator(r -> r.filters(filters))
              .networkInterfaces()
              .stream();
        },
        NetworkInterface::networkInterfaceId,
        attempts);
  }

  /** Lists instances by their ids. It fails while any zone of the region is disrupted. */
  public Listing<Instance> instances(List<String> ids, Attempts attempts) {
    return instances(
        ids,
        some -> DescribeInstancesRequest.builder().filters(filter("instance-id", some)).build(),
        attempts);
  }

  /**
   * Reads one instance without a filter. According to EC2's reference of DescribeInstances, only
   * such a call works while another zone is disrupted. It is refused if the id is unknown.
   */
  Listing<Instance> instance(String id, Attempts attempts) {
    return instances(
        List.of(id), one -> DescribeInstancesRequest.builder().instanceIds(one).build(), attempts);
  }

  /**
   * Lists the instances of an Auto Scaling group that have started and are not off yet. Only AWS
   * can set the tag that names it.
   */
  public Listing<Instance> instancesOfGroup(String group, Attempts attempts) {
    return instances(
        List.of(group),
        one ->
            DescribeInstancesRequest.builder()
                .filters(
                    filter("tag:" + Ec2Pools.GROUP_TAG, one),
                    filter("instance-state-name", List.of("running", "stopping", "shutting-down")))
                .build(),
        attempts);
  }

  /** Lists the network interfaces that have one of these private IPv4 addresses, in any VPC. */
  public Listing<NetworkInterface> interfacesWith(List<String> ips, Attempts attempts) {
    return interfacesWhere("addresses.private-ip-address", ips, attempts);
  }

  /** Lists instance types by their names, such as {@code t3.micro}. */
  public Listing<InstanceTypeInfo> instanceTypes(List<String> names, Attempts attempts) {
    return list(
        "DescribeInstanceTypes",
        names,
        some ->
            ec2()
                .describeInstanceTypesPaginator(r -> r.instanceTypesWithStrings(some))
                .instanceTypes()
                .stream(),
        InstanceTypeInfo::instanceTypeAsString,
        attempts);
  }

  /** Returns the ids of those instances that have stop protection. It takes a call for each. */
  public Listing<String> stopProtectedInstances(List<String> ids, Attempts attempts) {
    return list(
        "DescribeInstanceAttribute",
        ids,
        some -> some.stream().filter(this::hasStopProtection),
        Function.identity(),
        attempts);
  }

  private boolean hasStopProtection(String instance) {
    AttributeBooleanValue protection =
        ec2()
            .describeInstanceAttribute(
                r -> r.instanceId(instance).attribute(InstanceAttributeName.DISABLE_API_STOP))
            .disableApiStop();
    return protection != null && Boolean.TRUE.equals(protection.value());
  }

  /** Lists subnets by their ids. */
  public Listing<Subnet> subnets(List<String> ids, Attempts attempts) {
    return list(
        "DescribeSubnets",
        ids,
        some ->
            ec2()
                .describeSubnetsPaginator(r -> r.filters(filter("subnet-id", some)))
                .subnets()
                .stream(),
        Subnet::subnetId,
        attempts);
  }

  /**
   * Returns the ids of an installation's interfaces, their instances, its Elastic IPs and its route
   * tables, as far as one attempt shows them.
   */
  public List<String> idsTagged(String installation) {
    String tag = "tag:handoff";
    List<String> value = List.of(installation);
    Listing<NetworkInterface> interfaces = interfacesWhere(tag, value, Attempts.ONE);
    Listing<Address> elasticIps =
        list(
            "DescribeAddresses",
            value,
            one -> ec2().describeAddresses(r -> r.filters(filter(tag, one))).addresses().stream(),
            Address::allocationId,
            Attempts.ONE);
    Stream<String> instances =
        interfaces.found().values().stream()
            .flatMap(eni -> Stream.ofNullable(eni.attachment()))
            .flatMap(attachment -> Stream.ofNullable(attachment.instanceId()));
    return Stream.concat(
            Stream.<Listing<?>>of(
                    interfaces, elasticIps, routeTablesWhere(tag, value, Attempts.ONE))
                .flatMap(listing -> listing.found().keySet().stream()),
            instances)
        .toList();
  }

  /** Lists NAT gateways by their ids. */
  public Listing<NatGateway> natGateways(List<String> ids, Attempts attempts) {
    return list(
        "DescribeNatGateways",
        ids,
        some ->
            ec2()
                .describeNatGatewaysPaginator(r -> r.filter(filter("nat-gateway-id", some)))
                .natGateways()
                .stream(),
        NatGateway::natGatewayId,
        attempts);
  }

  /** Lists the VPC endpoints of a service, such as {@code com.amazonaws.eu-west-1.dynamodb}. */
  public Listing<VpcEndpoint> endpointsOf(String service, Attempts attempts) {
    return list(
        "DescribeVpcEndpoints",
        List.of(service),
        one ->
            ec2()
                .describeVpcEndpointsPaginator(r -> r.filters(filter("service-name", one)))
                .vpcEndpoints()
                .stream(),
        VpcEndpoint::vpcEndpointId,
        attempts);
  }

  /** Lists all route tables of some VPCs. */
  public Listing<RouteTable> routeTablesOf(List<String> vpcs, Attempts attempts) {
    return routeTablesWhere("vpc-id", vpcs, attempts);
  }

  private Listing<Instance> instances(
      List<String> ids,
      Function<List<String>, DescribeInstancesRequest> request,
      Attempts attempts) {
    return list(
        "DescribeInstances",
        ids,
        some ->
            ec2().describeInstancesPaginator(request.apply(some)).reservations().stream()
                .flatMap(reservation -> reservation.instances().stream()),
        Instance::instanceId,
        attempts);
  }

  /** Returns whether the tags mark a resource as one of this installation's. */
  static boolean isTagged(List<Tag> tags, String installation) {
    return tags.stream()
        .anyMatch(tag -> "handoff".equals(tag.key()) && installation.equals(tag.value()));
  }

  static Filter filter(String name, List<String> values) {
    return Filter.builder().name(name).values(values).build();
  }

  /** Reads all pages. Many values take several calls, and no values take none. */
  private <T> Listing<T> list(
      String action,
      List<String> values,
      Function<List<String>, Stream<T>> describe,
      Function<T, String> id,
      Attempts attempts) {
    Retries retries =
        switch (attempts) {
          case ONE -> Retries.NONE;
          case UNTIL_TIMEOUT -> new Retries(limits.read(), limits.read(), BACKOFF, true);
          case PATIENT -> new Retries(limits.read(), limits.read(), PATIENT_BACKOFF, true);
        };
    List<T> found = new ArrayList<>();
    for (List<String> some :
        values.stream().distinct().gather(Gatherers.windowFixed(VALUES_PER_FILTER)).toList()) {
      ChangeResult result =
          retry(action, () -> found.addAll(describe.apply(some).toList()), retries, () -> true);
      if (!(result instanceof ChangeResult.Done)) {
        String code = result instanceof ChangeResult.Refused refused ? refused.code() : "";
        return new Listing.Unreadable<>(code, result.detail());
      }
    }
    Map<String, T> byId = new LinkedHashMap<>();
    found.forEach(item -> byId.put(id.apply(item), item));
    return new Listing.Complete<>(byId);
  }

  /**
   * Makes a mutating call.
   *
   * @param current checked before each attempt
   */
  <R extends Ec2Request> ChangeResult change(
      R request, BiConsumer<Ec2Client, R> call, BooleanSupplier current) {
    Retries retries = new Retries(limits.change(), THROTTLED_CHANGE, BACKOFF, false);
    return retry(action(request), () -> call.accept(ec2(), request), retries, current);
  }

  /**
   * Makes a call that has {@code DryRun} set, and retries it like a read.
   *
   * @return done if EC2 would have carried the call out
   */
  <R extends Ec2Request> ChangeResult dryRun(R request, BiConsumer<Ec2Client, R> call) {
    Retries retries = new Retries(limits.read(), limits.read(), BACKOFF, true);
    ChangeResult result =
        retry(
            action(request) + " (dry run)", () -> call.accept(ec2(), request), retries, () -> true);
    return result.isRefusedWith("DryRunOperation") ? new ChangeResult.Done() : result;
  }

  /** Makes one attempt of a call. */
  <R extends Ec2Request> ChangeResult once(R request, BiConsumer<Ec2Client, R> call) {
    return retry(action(request), () -> call.accept(ec2(), request), Retries.NONE, () -> true);
  }

  /** Returns EC2's name of a call, such as {@code ReplaceRoute}. */
  static String action(Ec2Request request) {
    return request.getClass().getSimpleName().replaceFirst("Request$", "");
  }

  /**
   * How a call is retried.
   *
   * @param limit from the first attempt to the start of the last
   * @param throttledLimit the same, if every attempt was throttled
   * @param afterTimeout whether a short attempt that has timed out is followed by a long one. A
   *     change is not: it has probably reached EC2, so its caller looks it up first
   */
  private record Retries(
      Duration limit, Duration throttledLimit, BackoffStrategy backoff, boolean afterTimeout) {
    static final Retries NONE = new Retries(Duration.ZERO, Duration.ZERO, BACKOFF, false);
  }

  private ChangeResult retry(
      String action, Runnable call, Retries retries, BooleanSupplier current) {
    long startNanos = time.nanos();
    boolean outcomeUnknown = false;
    boolean throttled = true;
    for (int attempt = 1; ; attempt++) {
      if (!current.getAsBoolean()) {
        return new ChangeResult.NotCurrent(outcomeUnknown);
      }
      long beganNanos = time.nanos();
      boolean wasShort = !timeout.isExtended(beganNanos);
      Ec2Failure failure = attempt(call);
      boolean wasSlow = timeout.ended(beganNanos, time.nanos());
      if (failure == null) {
        return new ChangeResult.Done();
      }
      String detail = failure.describe(action);
      if (!failure.isTemporary()) {
        return new ChangeResult.Refused(failure.code(), detail, outcomeUnknown);
      }
      outcomeUnknown |= failure.isOutcomeUnknown();
      throttled &= failure.isThrottled();
      if (wasSlow && failure.status() == Ec2Failure.UNANSWERED) {
        if (wasShort && retries.afterTimeout()) {
          continue;
        }
        return new ChangeResult.GivenUp(detail, true);
      }
      Duration limit = throttled ? retries.throttledLimit() : retries.limit();
      Duration delay = retries.backoff().computeDelay(attempt);
      if (time.nanos() - startNanos + delay.toNanos() >= limit.toNanos()) {
        String last = attempt == 1 ? detail : detail + ", after " + attempt + " attempts";
        if (throttled) {
          return new ChangeResult.Throttled(last);
        }
        // Credentials that stay invalid need an operator, and only a refusal alerts one at once.
        return failure.isUnauthenticated()
            ? new ChangeResult.Refused(failure.code(), last, outcomeUnknown)
            : new ChangeResult.GivenUp(last, outcomeUnknown);
      }
      time.pause(delay);
    }
  }

  /** Returns null if the attempt has succeeded. */
  private static @Nullable Ec2Failure attempt(Runnable call) {
    try {
      call.run();
      return null;
    } catch (SdkException | UncheckedIOException e) {
      return Ec2Failure.of(e);
    }
  }
}
