package dev.handoff.recipes;

import static java.lang.ProcessBuilder.Redirect.DISCARD;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;

/**
 * Ten short requests a second, each by a process of its own. A request does not wait for the one
 * before it, as independent clients do not.
 */
public final class Requests implements AutoCloseable {

  private static final long EVERY_MILLIS = 100;

  /** The times are those of {@link System#nanoTime}. */
  private record Request(long began, long ended, boolean isAnswered) {}

  private final ProcessBuilder program;
  private final List<CompletableFuture<Request>> requests = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> asking;
  private final long began = System.nanoTime();

  public Requests(List<String> command) {
    program = new ProcessBuilder(command).redirectOutput(DISCARD).redirectError(DISCARD);
    asking = clock.scheduleAtFixedRate(this::ask, 0, EVERY_MILLIS, MILLISECONDS);
  }

  private void ask() {
    long asked = System.nanoTime();
    try {
      requests.add(
          program
              .start()
              .onExit()
              .thenApply(ended -> new Request(asked, System.nanoTime(), ended.exitValue() == 0)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Stream<Request> ended() {
    return requests.stream().filter(CompletableFuture::isDone).map(CompletableFuture::join);
  }

  /** Returns the time since the start of the last request that failed, or else of the first one. */
  public Duration sinceLastFailure() {
    long last = ended().filter(r -> !r.isAnswered()).mapToLong(Request::began).max().orElse(began);
    return Duration.ofNanos(System.nanoTime() - last);
  }

  int failed() {
    return (int) ended().filter(request -> !request.isAnswered()).count();
  }

  /** Returns the longest time without an answer. It is zero if no request has failed. */
  public Duration gap() {
    long last = began;
    long longest = 0;
    for (long answer :
        ended().filter(Request::isAnswered).mapToLong(Request::ended).sorted().toArray()) {
      longest = Math.max(longest, answer - last);
      last = answer;
    }
    long end = ended().mapToLong(Request::ended).max().orElse(last);
    return failed() == 0 ? Duration.ZERO : Duration.ofNanos(Math.max(longest, end - last));
  }

  /** Sends no more requests, and waits for those under way. */
  @Override
  public void close() {
    asking.cancel(false);
    clock.close();
    requests.forEach(CompletableFuture::join);
  }
}
