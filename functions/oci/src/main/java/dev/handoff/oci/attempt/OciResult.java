package dev.handoff.oci.attempt;

import java.util.function.Function;

/**
 * The result of an OCI call, after any retries.
 *
 * @param <T> the response type
 */
public sealed interface OciResult<T> {

  record Done<T>(T value) implements OciResult<T> {}

  /** The call failed. */
  sealed interface Failed<T> extends OciResult<T> {

    /** Returns a description of why the call failed. */
    String detail();

    /**
     * Returns the same failure as a result of another response type, so that a caller can propagate
     * it.
     */
    <U> Failed<U> withResponseType();
  }

  /**
   * OCI refused the call with a permanent error.
   *
   * @param status the HTTP status, or 0 if Handoff itself refused to make the call
   * @param code the error code, or an empty string if the response had no code
   */
  record Refused<T>(int status, String code, String detail) implements Failed<T> {

    /**
     * Returns whether the requested resource does not exist, or the caller is not permitted to see
     * it. OCI returns 404 in both cases.
     */
    public boolean isNotFoundOrForbidden() {
      return status == 404;
    }

    @Override
    public <U> Refused<U> withResponseType() {
      return new Refused<>(status, code, detail);
    }
  }

  /**
   * A conditional update was not confirmed, so the caller must read the resource again. Either
   * another client has changed the resource, or the update got a server error or no response.
   */
  record Stale<T>(String detail) implements Failed<T> {
    @Override
    public <U> Stale<U> withResponseType() {
      return new Stale<>(detail);
    }
  }

  /** The call ran out of time or attempts, and is not known to have taken effect. */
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

  /**
   * Returns the result of applying {@code next} to the value if this call succeeded, and otherwise
   * returns this failure.
   */
  default <U> OciResult<U> then(Function<? super T, OciResult<U>> next) {
    return switch (this) {
      case Done<T>(T value) -> next.apply(value);
      case Failed<T> failed -> failed.withResponseType();
    };
  }
}
