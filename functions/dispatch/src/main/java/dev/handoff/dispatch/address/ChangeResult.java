package dev.handoff.dispatch.address;

import dev.handoff.dispatch.Parallel;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The result of a change in the cloud, after all retries. */
public sealed interface ChangeResult {

  /** Returns a human-readable description of the result. */
  String detail();

  /**
   * Returns whether an attempt got no response, so that the change may have taken effect or may
   * still do so.
   */
  boolean outcomeUnknown();

  /** The cloud accepted the change, or none was needed. */
  record Done() implements ChangeResult {
    @Override
    public String detail() {
      return "done";
    }

    @Override
    public boolean outcomeUnknown() {
      return false;
    }
  }

  /**
   * The change was refused with a permanent error. The cause may be an earlier attempt that took
   * effect although it got no response.
   *
   * @param code the cloud's error code, or an empty string if there is none
   */
  record Refused(String code, String detail, boolean outcomeUnknown) implements ChangeResult {}

  /** The change ended without a success or a permanent error, usually at its time limit. */
  record GivenUp(String detail, boolean outcomeUnknown) implements ChangeResult {}

  /** The cloud rejected every attempt because of its rate limit. */
  record Throttled(String detail) implements ChangeResult {
    @Override
    public boolean outcomeUnknown() {
      return false;
    }
  }

  /** The call or its retry was skipped, because a newer evaluation has taken over. */
  record NotCurrent(boolean outcomeUnknown) implements ChangeResult {
    @Override
    public String detail() {
      return "stopped, a newer evaluation has taken over";
    }
  }

  /** Returns the result for a change that was refused before any mutating call was made. */
  static ChangeResult refused(String detail) {
    return new Refused("", detail, false);
  }

  /** Whether the cloud refused with this error code. */
  default boolean isRefusedWith(String code) {
    return this instanceof Refused refused && refused.code().equals(code);
  }

  /**
   * Changes a route in all of its tables in parallel. Each table is attempted even if others fail.
   *
   * @param change changes the route in the table with the given ID
   * @return the {@linkplain #combine combined} result
   */
  static ChangeResult applyToEachTable(List<String> tables, Function<String, ChangeResult> change) {
    return combine(tables, Parallel.map(tables, change));
  }

  /**
   * Returns one result for a route's tables. It is a refusal, whose detail lists each table, if any
   * table refused and the outcome of every call is known.
   *
   * @param results one result for each table, in the same order
   */
  static ChangeResult combine(List<String> tables, List<ChangeResult> results) {
    if (results.stream().allMatch(Done.class::isInstance)) {
      return new Done();
    }
    String detail =
        IntStream.range(0, tables.size())
            .mapToObj(i -> tables.get(i) + ": " + results.get(i).detail())
            .collect(Collectors.joining("; "));
    // Report an unknown outcome even if another table refused the change. A refusal would hide that
    // the unanswered call may still take effect.
    if (results.stream().anyMatch(ChangeResult::outcomeUnknown)) {
      return new GivenUp(detail, true);
    }
    if (results.stream().allMatch(NotCurrent.class::isInstance)) {
      return new NotCurrent(false);
    }
    if (results.stream().allMatch(Throttled.class::isInstance)) {
      return new Throttled(detail);
    }
    return results.stream().anyMatch(Refused.class::isInstance)
        ? new Refused("", detail, false)
        : new GivenUp(detail, false);
  }
}
