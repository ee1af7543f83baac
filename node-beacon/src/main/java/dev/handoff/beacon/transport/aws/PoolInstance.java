package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.threads.Background;
import dev.handoff.events.Notice;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** What a member of a pool learns about itself from EC2: its name, and when it has to go. */
public final class PoolInstance {
  /** A spot notice comes two minutes ahead. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /** The metadata service may start after the beacon. */
  private static final int MAX_NAME_ATTEMPTS = 15;

  private final InstanceMetadata metadata;
  private final Logger log;
  private @Nullable Notice lastNotice;
  private boolean lastPollFailed;

  public PoolInstance(URI metadata, Logger log) {
    this.metadata = new InstanceMetadata(metadata);
    this.log = log;
  }

  /**
   * Returns the instance id, which is the node's name.
   *
   * @throws IOException if the metadata service gives no answer for half a minute or more
   * @throws InterruptedException if the thread is interrupted between two attempts
   */
  public String readNodeName() throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return metadata.instanceId();
      } catch (IOException e) {
        if (attempt == MAX_NAME_ATTEMPTS) {
          throw new IOException("'node: auto' needs the instance id: " + e.getMessage(), e);
        }
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  /**
   * Reports each change of the notice, until the process ends. The first read is made at once, so
   * that the first beat of a restarted beacon does not take a notice back.
   */
  public void watchNotices(Consumer<Event> events) {
    pollNotice(events);
    Background.run(() -> {
      try {
        while (true) {
          Thread.sleep(POLL_INTERVAL);
          pollNotice(events);
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** Reads once. Without an answer, the last notice stands. */
  void pollNotice(Consumer<Event> events) {
    try {
      Notice found = metadata.readNotice();
      lastPollFailed = false;
      if (found != lastNotice) {
        lastNotice = found;
        log.info(
            found == null
                ? "the cloud has taken its notice back"
                : found.describe("this instance"));
        events.accept(new Event.Noticed(found));
      }
    } catch (IOException e) {
      if (!lastPollFailed) {
        log.warn("cannot read spot notices and the lifecycle state: " + e.getMessage());
      }
      lastPollFailed = true;
    }
  }
}
