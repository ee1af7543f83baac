package dev.handoff.simulation.chaos;

import dev.handoff.simulation.fault.Provider;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** A story of {@code handoff chaos table}. It gives the same result on every machine. */
public interface TableRow {

  /** Returns its name, whose parts are separated by slashes. */
  String name();

  /** Returns the beginning of its name, up to the spec. The summary has a line for each. */
  String section();

  /**
   * Returns how the story goes on a cloud.
   *
   * @param recording whether the result has a timeline
   */
  Played play(Provider provider, boolean recording);

  /**
   * Returns the rows whose names match a pattern, in which {@code *} stands for any text. Parts
   * that are left out at the end match anything, as in {@code follows/standby}.
   */
  static <T extends TableRow> List<T> matching(List<T> rows, String pattern) {
    Pattern names = Pattern.compile(Pattern.quote(pattern).replace("*", "\\E.*\\Q") + "(/.*)?");
    return rows.stream().filter(row -> names.matcher(row.name()).matches()).toList();
  }

  /**
   * Returns the results in the order of the rows, which are played as the stream is consumed.
   *
   * @param workers how many rows are played concurrently, at least one
   * @param recording whether the results have a timeline
   */
  static Stream<Played> playAll(
      List<? extends TableRow> rows, Provider provider, int workers, boolean recording) {
    return rows.stream()
        .gather(Gatherers.mapConcurrent(workers, row -> row.play(provider, recording)));
  }
}
