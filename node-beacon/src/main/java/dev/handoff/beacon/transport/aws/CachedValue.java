package dev.handoff.beacon.transport.aws;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A value that another service knows, such as the instance metadata. That service may come up later
 * than the beacon: it is asked until it answers, and then not again.
 */
final class CachedValue<T> {

  private final Question<T> question;
  private @Nullable T known;

  CachedValue(Question<T> question) {
    this.question = question;
  }

  /** Asks for the value. */
  @FunctionalInterface
  interface Question<T> {
    T ask() throws IOException;
  }

  /**
   * Returns the value.
   *
   * @throws IOException if it is not known yet, and the question was not answered
   */
  synchronized T get() throws IOException {
    T value = known;
    if (value == null) {
      value = question.ask();
      known = value;
    }
    return value;
  }
}
