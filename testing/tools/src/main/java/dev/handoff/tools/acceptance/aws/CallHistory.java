package dev.handoff.tools.acceptance.aws;

import dev.handoff.events.spec.Address;
import dev.handoff.tools.acceptance.Failover.AcceptedCalls;
import dev.handoff.ui.client.ClusterClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.cloudtrail.model.Event;
import software.amazon.awssdk.services.cloudtrail.model.LookupAttribute;
import software.amazon.awssdk.services.cloudtrail.model.LookupAttributeKey;
import software.amazon.awssdk.services.cloudtrail.model.LookupEventsRequest;

/**
 * The times at which EC2 accepted address moves, from CloudTrail. It lags by minutes and records
 * whole seconds.
 */
final class CallHistory implements AcceptedCalls {

  private static final List<String> MOVES =
      List.of("AssociateAddress", "CreateRoute", "ReplaceRoute", "AssignPrivateIpAddresses");

  private static final Duration SECOND = Duration.ofSeconds(1);

  /** Maps an address name to its identifier in call parameters. */
  private final Map<String, String> marks;

  private final List<Call> calls;

  private record Call(Instant at, String event) {}

  private CallHistory(Map<String, String> marks, List<Call> calls) {
    this.marks = marks;
    this.calls = calls;
  }

  /** Reads the events available so far. */
  static CallHistory read(AwsApi api, List<Address> addresses, Instant from)
      throws ClusterClientException {
    List<Call> calls = new ArrayList<>();
    for (String move : MOVES) {
      LookupEventsRequest request =
          LookupEventsRequest.builder()
              .lookupAttributes(
                  LookupAttribute.builder()
                      .attributeKey(LookupAttributeKey.EVENT_NAME)
                      .attributeValue(move)
                      .build())
              .startTime(from)
              .build();
      for (Event event :
          AwsApi.call("LookupEvents", () -> api.cloudTrail().lookupEvents(request)).events()) {
        if (!event.cloudTrailEvent().contains("\"errorCode\"")) {
          calls.add(new Call(event.eventTime(), event.cloudTrailEvent()));
        }
      }
    }
    Map<String, String> marks =
        addresses.stream().collect(Collectors.toMap(Address::name, CallHistory::mark));
    return new CallHistory(marks, calls);
  }

  private static String mark(Address address) {
    return switch (address) {
      case Address.ElasticIp eip -> eip.allocation();
      case Address.Route route -> route.destination();
      case Address.PrivateIp ip -> "\"" + ip.address() + "\"";
      case Address.PublicIp other -> other.id();
    };
  }

  @Override
  public Optional<Instant> of(String address, Instant from, Instant until) {
    String mark = marks.getOrDefault(address, "");
    return calls.stream()
        .filter(call -> call.event.contains(mark))
        .map(Call::at)
        .filter(at -> !at.isBefore(from.minus(SECOND)) && !at.isAfter(until))
        .map(at -> at.isBefore(from) ? from : at)
        .max(Instant::compareTo);
  }
}
