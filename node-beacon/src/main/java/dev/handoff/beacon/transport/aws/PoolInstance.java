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

/** Reads a pool member's node name and its termination notices from EC2's metadata service. */
public final class PoolInstance {
  /**
   * How often the metadata service is polled. EC2 announces a spot interruption only two minutes in
   * advance.
   */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /**
   * The maximum number of attempts to read the instance ID. Retries are needed because the metadata
   * service may start after the beacon.
   */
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
   * Polls EC2's termination notice until the process ends, and posts an event for each change. The
   * first poll is synchronous, so that a restarted beacon's first heartbeat does not appear to
   * withdraw an existing notice.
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

  /**
   * Reads EC2's termination notice once, and posts an event if it has changed. If the read fails,
   * the previous notice remains in effect.
   */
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
