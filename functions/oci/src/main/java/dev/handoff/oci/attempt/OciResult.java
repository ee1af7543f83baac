package dev.handoff.oci.attempt;

import java.util.function.Function;

/**
 * Result of a call, after any retries.
 *
 * @param <T> the response type
 */
public sealed interface OciResult<T> {

  record Done<T>(T value) implements OciResult<T> {}

  /** The call failed. */
  sealed interface Failed<T> extends OciResult<T> {

    /** Returns the reason. */
    String detail();

    /** Returns this failure with another response type. */
    <U> Failed<U> withResponseType();
  }

  /**
   * A permanent error.
   *
   * @param status HTTP status
   * @param code OCI's error code; empty if the response had none
   */
  record Refused<T>(int status, String code, String detail) implements Failed<T> {

    /** Whether the resource in the request path is missing or hidden from the caller. */
    public boolean isNotFoundOrForbidden() {
      return status == 404;
    }

    @Override
    public <U> Refused<U> withResponseType() {
      return new Refused<>(status, code, detail);
    }
  }

  /**
   * The resource must be read again. Either another client changed it, or our update got no
   * response.
   */
  record Stale<T>(String detail) implements Failed<T> {
    @Override
    public <U> Stale<U> withResponseType() {
      return new Stale<>(detail);
    }
  }

  /** The call timed out with no known effect. */
  record GivenUp<T>(String detail) implements Failed<T> {
    @Override
    public <U> GivenUp<U> withResponseType() {
      return new GivenUp<>(detail);
    }
  }

  /** The call or retry was skipped because a newer evaluation took over. */
  record NotCurrent<T>() implements Failed<T> {
    @Override
    public String detail() {
      return "stopped, a newer evaluation has taken over";
    }

    @Override
    public <U> NotCurrent<U> withResponseType() {
      return new NotCurrent<>();
    }
  }

  /** Applies {@code next} to a successful result. */
  default <U> OciResult<U> then(Function<? super T, OciResult<U>> next) {
    return switch (this) {
      case Done<T>(T value) -> next.apply(value);
      case Failed<T> failed -> failed.withResponseType();
    };
  }
}
