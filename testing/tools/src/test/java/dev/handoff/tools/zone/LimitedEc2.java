package dev.handoff.tools.zone;

import dev.handoff.controller.port.Time;
import dev.handoff.simulation.world.EventQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Address;
import software.amazon.awssdk.services.ec2.model.AssociateAddressRequest;
import software.amazon.awssdk.services.ec2.model.AssociateAddressResponse;
import software.amazon.awssdk.services.ec2.model.DescribeAddressesRequest;
import software.amazon.awssdk.services.ec2.model.DescribeAddressesResponse;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesRequest;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesResponse;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.Reservation;
import software.amazon.awssdk.services.ec2.model.StopInstancesRequest;
import software.amazon.awssdk.services.ec2.model.StopInstancesResponse;

/**
 * A fake of one account's EC2 in virtual time. A call takes 200 ms, and an association takes effect
 * a second later. Each action has its own token bucket.
 *
 * @see <a href="https://docs.aws.amazon.com/ec2/latest/devguide/ec2-api-throttling.html">EC2's
 *     request limits</a>
 */
final class LimitedEc2 {

  /** A token bucket's size, and its refill in a second. */
  record Limit(int burst, int rate) {}

  static final Limit MUTATING = new Limit(50, 5);
  private static final Limit READING = new Limit(100, 20);
  private static final Duration ONE_WAY = Duration.ofMillis(100);
  private static final Duration EFFECT = Duration.ofSeconds(1);

  private record Bucket(double tokens, long atNanos) {}

  private final EventQueue queue;
  private final BiConsumer<String, String> associated;
  private final Map<String, String> interfaceByAllocation = new HashMap<>();
  private final Map<String, Bucket> buckets = new HashMap<>();
  private boolean limited;
  private boolean zoneDown;
  private int associations;

  /**
   * Creates an account without limits.
   *
   * @param associated takes the allocation and the interface when an association takes effect
   */
  LimitedEc2(EventQueue queue, BiConsumer<String, String> associated) {
    this.queue = queue;
    this.associated = associated;
  }

  /** Turns the request limits on, and counts associations from now on. */
  void limit() {
    limited = true;
    associations = 0;
  }

  /** Sets whether DescribeInstances fails. Only instances of the lost zone are ever asked for. */
  void zoneDown(boolean down) {
    zoneDown = down;
  }

  int associations() {
    return associations;
  }

  /** Returns the client of one function, which waits by that function's clock. */
  Ec2Client client(Time time) {
    return new Client(time);
  }

  private boolean takeToken(String action, Limit limit) {
    Bucket bucket = buckets.getOrDefault(action, new Bucket(limit.burst(), queue.nowNanos()));
    double refill = (queue.nowNanos() - bucket.atNanos()) / 1e9 * limit.rate();
    double tokens = Math.min(limit.burst(), bucket.tokens() + refill);
    buckets.put(action, new Bucket(tokens >= 1 ? tokens - 1 : tokens, queue.nowNanos()));
    return tokens >= 1;
  }

  private static RuntimeException error(String code) {
    return Ec2Exception.builder()
        .statusCode(503)
        .writableStackTrace(false)
        .awsErrorDetails(AwsErrorDetails.builder().errorCode(code).errorMessage(code).build())
        .build();
  }

  private final class Client implements Ec2Client {
    private final Time time;

    Client(Time time) {
      this.time = time;
    }

    private <R> R call(String action, Limit limit, Supplier<R> work) {
      time.pause(ONE_WAY);
      try {
        if (limited && !takeToken(action, limit)) {
          throw error("RequestLimitExceeded");
        }
        return work.get();
      } finally {
        time.pause(ONE_WAY);
      }
    }

    @Override
    public AssociateAddressResponse associateAddress(AssociateAddressRequest request) {
      return call(
          "AssociateAddress",
          MUTATING,
          () -> {
            associations++;
            queue.after(
                EFFECT,
                () -> {
                  interfaceByAllocation.put(request.allocationId(), request.networkInterfaceId());
                  associated.accept(request.allocationId(), request.networkInterfaceId());
                });
            return AssociateAddressResponse.builder().build();
          });
    }

    @Override
    public DescribeAddressesResponse describeAddresses(DescribeAddressesRequest request) {
      String id = request.filters().getFirst().values().getFirst();
      return call(
          "DescribeAddresses",
          READING,
          () -> {
            Address address =
                Address.builder()
                    .allocationId(id)
                    .networkInterfaceId(interfaceByAllocation.get(id))
                    .build();
            return DescribeAddressesResponse.builder().addresses(address).build();
          });
    }

    @Override
    public StopInstancesResponse stopInstances(StopInstancesRequest request) {
      return call("StopInstances", MUTATING, () -> StopInstancesResponse.builder().build());
    }

    @Override
    public DescribeInstancesResponse describeInstances(DescribeInstancesRequest request) {
      return call(
          "DescribeInstances",
          READING,
          () -> {
            if (zoneDown) {
              throw error("Unavailable");
            }
            Instance stopped =
                Instance.builder()
                    .instanceId(request.instanceIds().getFirst())
                    .state(state -> state.name(InstanceStateName.STOPPED))
                    .build();
            return DescribeInstancesResponse.builder()
                .reservations(Reservation.builder().instances(stopped).build())
                .build();
          });
    }

    @Override
    public String serviceName() {
      return SERVICE_NAME;
    }

    @Override
    public void close() {}
  }
}
