package dev.handoff.dispatch.address;

import dev.handoff.dispatch.Parallel;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The result of a change in the cloud, after all retries. */
public sealed interface ChangeResult {

  /** Returns the result in words. */
  String detail();

  /** Whether an attempt got no answer, so that it may have taken effect, or still may. */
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
   * A permanent error. An earlier attempt without an answer may have caused it.
   *
   * @param code the cloud's error code; empty if there is none
   */
  record Refused(String code, String detail, boolean outcomeUnknown) implements ChangeResult {}

  /** The change ended without a success or a permanent error, usually at its time limit. */
  record GivenUp(String detail, boolean outcomeUnknown) implements ChangeResult {}

  /** The cloud turned every attempt away because of its request limit. */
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

  /** Returns a refusal for which no mutating call was made. */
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
   * @param change takes the id of a table
   * @return one result, whose detail lists each table; it is a refusal if any table refused
   */
  static ChangeResult applyToEachTable(List<String> tables, Function<String, ChangeResult> change) {
    List<ChangeResult> results = Parallel.map(tables, change);
    if (results.stream().allMatch(Done.class::isInstance)) {
      return new Done();
    }
    String detail =
        IntStream.range(0, tables.size())
            .mapToObj(i -> tables.get(i) + ": " + results.get(i).detail())
            .collect(Collectors.joining("; "));
    // One table refuses, and the call for another may still land: a refusal would hide that call.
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
