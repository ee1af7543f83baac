package dev.handoff.packages.network;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** Reads a value every 10 ms, and keeps each change. */
final class Sampler<T> implements AutoCloseable {

  private final List<T> values = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> sampling;

  Sampler(Supplier<T> source) {
    values.add(source.get());
    sampling = clock.scheduleWithFixedDelay(() -> add(source.get()), 0, 10, MILLISECONDS);
  }

  private void add(T value) {
    if (!value.equals(values.getLast())) {
      values.add(value);
    }
  }

  /** Returns the values so far, without consecutive duplicates. */
  List<T> values() {
    if (sampling.isDone()) {
      throw new AssertionError("the sampler has ended", sampling.exceptionNow());
    }
    return List.copyOf(values);
  }

  @Override
  public void close() {
    clock.close();
  }
}
