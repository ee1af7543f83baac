package dev.handoff.recipes;

import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testbed.Namespace;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clients that hold connections open through one event. */
final class LongClients implements AutoCloseable {

  private final List<LongConnection> downloads = new ArrayList<>();
  private final List<LongConnection> idle = new ArrayList<>();
  private final IdleCrowd crowd;

  /**
   * Connects.
   *
   * @param places each gets an idle connection, and a download if that is wanted
   * @param crowdSize the number of further idle connections, from the first place
   */
  LongClients(List<Namespace> places, String server, boolean withDownloads, int crowdSize)
      throws IOException, InterruptedException {
    crowd = new IdleCrowd(places.getFirst(), server, crowdSize);
    for (Namespace place : places) {
      if (withDownloads) {
        downloads.add(LongConnection.download(place, server));
      }
      idle.add(LongConnection.idle(place, server));
    }
  }

  /** Returns when the last client learned that its connection has ended; empty: one has not. */
  Optional<Instant> closedAt() {
    List<Optional<Instant>> times = new ArrayList<>(List.of(crowd.closedAt()));
    Stream.concat(downloads.stream(), idle.stream()).forEach(each -> times.add(each.closedAt()));
    return times.contains(Optional.<Instant>empty())
        ? Optional.empty()
        : times.stream().flatMap(Optional::stream).max(Comparator.naturalOrder());
  }

  /** Returns the worst fate of the downloads; null: there are none. */
  @Nullable Fate ofDownloads(Duration patience) throws InterruptedException {
    return worst(downloads, patience);
  }

  /** Returns the worst fate of the idle connections. */
  @Nullable Fate ofIdle(Duration patience) throws InterruptedException {
    Fate fate = worst(idle, patience);
    return fate == Fate.CLOSED && crowd.closedAt().isEmpty() ? Fate.HANGS : fate;
  }

  private static @Nullable Fate worst(List<LongConnection> connections, Duration patience)
      throws InterruptedException {
    Fate worst = null;
    for (LongConnection connection : connections) {
      Fate fate = connection.fate(patience);
      worst = worst == null || fate.compareTo(worst) > 0 ? fate : worst;
    }
    return worst;
  }

  @Override
  public void close() throws IOException {
    downloads.forEach(LongConnection::close);
    idle.forEach(LongConnection::close);
    crowd.close();
  }
}
