package dev.handoff.beacon.transport.aws;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A lazily loaded value from another service, such as the instance metadata. The service may start
 * after the beacon, so the lookup is retried until it succeeds, and then cached.
 */
final class CachedValue<T> {

  private final Loader<T> loader;
  private @Nullable T cached;

  CachedValue(Loader<T> loader) {
    this.loader = loader;
  }

  /** Loads the value. */
  @FunctionalInterface
  interface Loader<T> {
    T load() throws IOException;
  }

  /**
   * Returns the cached value, and loads it first if necessary.
   *
   * @throws IOException if it is not cached and the lookup fails
   */
  synchronized T get() throws IOException {
    T value = cached;
    if (value == null) {
      value = loader.load();
      cached = value;
    }
    return value;
  }
}
