package dev.handoff.recipes;

import dev.handoff.testing.Program;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A client of PostgreSQL that commits one numbered row after another, until it is closed. */
final class RowWriter implements AutoCloseable {

  private static final long PAUSE_MILLIS = 50;

  /** A row whose commit the server has confirmed, at a time of {@link System#nanoTime}. */
  private record Row(int number, long confirmedNanos) {}

  private final Function<String, List<String>> toCommand;
  private final List<Row> confirmed = new CopyOnWriteArrayList<>();
  private final AtomicInteger lastNumber = new AtomicInteger();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

  /**
   * Creates the table, and begins to write.
   *
   * @param toCommand returns the command line that runs a script with the server as {@code $0}
   */
  RowWriter(Function<String, List<String>> toCommand) {
    this.toCommand = toCommand;
    run("create table orders (number integer primary key)", 30).orFail();
    var _ = writer.scheduleWithFixedDelay(this::write, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void write() {
    int number = lastNumber.incrementAndGet();
    if (run("insert into orders values (%d)".formatted(number), 1).code() == 0) {
      confirmed.add(new Row(number, System.nanoTime()));
    }
  }

  private Program.Result run(String sql, int timeoutSeconds) {
    String script =
        "PGPASSWORD=password-of-the-bed exec timeout %d /usr/lib/postgresql/*/bin/psql -XqtA -h $0 -U postgres -c '%s'"
            .formatted(timeoutSeconds, sql);
    return Program.of(toCommand.apply(script)).run();
  }

  int confirmedCount() {
    return confirmed.size();
  }

  /** Returns the longest time between two confirmed rows, apart from so many first rows. */
  Duration longestGapAfter(int count) {
    long longest = 0;
    for (int i = Math.max(1, count); i < confirmed.size(); i++) {
      long gap = confirmed.get(i).confirmedNanos() - confirmed.get(i - 1).confirmedNanos();
      longest = Math.max(longest, gap);
    }
    return Duration.ofNanos(longest);
  }

  /** Returns the numbers of the confirmed rows that the database does not have now. */
  List<Integer> findLostRows() {
    List<Integer> expected = confirmed.stream().map(Row::number).toList();
    Set<String> found =
        run("select number from orders", 30).orFail().output().lines().collect(Collectors.toSet());
    return expected.stream().filter(number -> !found.contains(number.toString())).toList();
  }

  @Override
  public void close() {
    writer.close();
  }
}
