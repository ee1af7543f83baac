package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import software.amazon.awssdk.retries.api.BackoffStrategy;

/** Retries temporary errors with the SDK's backoff and jitter, up to a time limit. */
final class Ec2Calls {

  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelay(Duration.ofMillis(100), Duration.ofSeconds(2));

  /** Maximum number of values in one filter. */
  private static final int VALUES_PER_FILTER = 200;

  private static final int MAX_PAGES = 100;

  private final Ec2Query query;
  private final Ec2Timeouts limits;
  private final Time time;

  Ec2Calls(Ec2Query query, Ec2Timeouts limits, Time time) {
    this.query = query;
    this.limits = limits;
    this.time = time;
  }

  /** Makes a mutating call. Checks {@code current} before each attempt. */
  Ec2Result change(String action, Map<String, String> parameters, BooleanSupplier current) {
    return retry(action, parameters, limits.change(), current);
  }

  private Ec2Result retry(
      String action, Map<String, String> parameters, Duration limit, BooleanSupplier current) {
    long start = time.nanos();
    boolean doubtful = false;
    for (int attempt = 1; ; attempt++) {
      if (!current.getAsBoolean()) {
        return new Ec2Result.NotCurrent(doubtful);
      }
      String detail;
      switch (query.call(action, parameters)) {
        case Reply.Success success -> {
          return new Ec2Result.Done(success.body());
        }
        case Reply.Failure failure when !failure.isTemporary() -> {
          return new Ec2Result.Refused(failure.code(), failure.describe(action), doubtful);
        }
        case Reply.Failure failure -> {
          doubtful |= !failure.isDefinite();
          detail = failure.describe(action);
        }
        case Reply.Silence silence -> {
          doubtful = true;
          detail = silence.detail();
        }
      }
      Duration delay = BACKOFF.computeDelay(attempt);
      if (time.nanos() - start + delay.toNanos() >= limit.toNanos()) {
        return new Ec2Result.GivenUp(detail + ", after " + attempt + " attempts", doubtful);
      }
      time.pause(delay);
    }
  }

  /**
   * Lists matching items from all pages.
   *
   * @param set name of the element that holds the items
   * @param filters the first may have many values and is then split into several calls
   */
  Listing list(String action, String set, List<Filter> filters, RetryPolicy retryPolicy) {
    Duration limit = retryPolicy == RetryPolicy.ONE_TRY ? Duration.ZERO : limits.read();
    List<Xml> found = new ArrayList<>();
    for (List<Filter> chunk : chunks(filters)) {
      Map<String, String> parameters = new HashMap<>(Filter.parameters(chunk));
      for (int page = 0; ; page++) {
        Ec2Result outcome = retry(action, parameters, limit, () -> true);
        switch (outcome) {
          case Ec2Result.Done done -> {
            found.addAll(done.body().items(set));
            parameters.put("NextToken", done.body().text("nextToken"));
          }
          case Ec2Result.Refused refused -> {
            return new Listing.Unreadable(refused.detail());
          }
          case Ec2Result.GivenUp givenUp -> {
            return new Listing.Unreadable(givenUp.detail());
          }
          case Ec2Result.NotCurrent notCurrent ->
              throw new IllegalStateException("a read cannot be superseded");
        }
        if (parameters.get("NextToken").isEmpty()) {
          break;
        }
        if (page == MAX_PAGES) {
          return new Listing.Unreadable(action + ": more than " + MAX_PAGES + " pages");
        }
      }
    }
    return new Listing.Complete(found);
  }

  /** Splits the values of the first filter, which is the long one. */
  private static List<List<Filter>> chunks(List<Filter> filters) {
    List<List<Filter>> chunks = new ArrayList<>();
    Filter first = filters.getFirst();
    for (int from = 0; from < first.values().size(); from += VALUES_PER_FILTER) {
      int to = Math.min(from + VALUES_PER_FILTER, first.values().size());
      List<Filter> chunk = new ArrayList<>(filters);
      chunk.set(0, new Filter(first.name(), first.values().subList(from, to)));
      chunks.add(chunk);
    }
    return chunks;
  }

  /** Whether a read is retried. */
  enum RetryPolicy {
    /** The read only saves a call or explains a result. */
    ONE_TRY,
    /** The caller needs the result. */
    REPEATED
  }

  /** Matches items that have one of the values. */
  record Filter(String name, List<String> values) {

    Filter {
      values = List.copyOf(values);
    }

    static Map<String, String> parameters(List<Filter> filters) {
      Map<String, String> parameters = new HashMap<>();
      for (int i = 0; i < filters.size(); i++) {
        String prefix = "Filter." + (i + 1);
        parameters.put(prefix + ".Name", filters.get(i).name());
        List<String> values = filters.get(i).values();
        for (int j = 0; j < values.size(); j++) {
          parameters.put(prefix + ".Value." + (j + 1), values.get(j));
        }
      }
      return parameters;
    }
  }

  /** Result of a list call. */
  sealed interface Listing {

    record Complete(List<Xml> items) implements Listing {}

    record Unreadable(String detail) implements Listing {}
  }
}
