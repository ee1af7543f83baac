package dev.handoff.oci.objectstorage;

import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Fleet;
import dev.handoff.oci.objectstorage.Bucket.Listed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Stores one object per cluster, written only when the cluster loses a node. Uses the server's
 * timestamps, so clock skew between functions does not affect the count.
 */
public final class ObjectStorageFleet implements Fleet {

  private static final String PREFIX = "fleet/losses/";

  private final Bucket bucket;
  private final ClusterStore clusters;

  /**
   * Creates a fleet.
   *
   * @param clusters provides the cluster count
   */
  public ObjectStorageFleet(Bucket bucket, ClusterStore clusters) {
    this.bucket = bucket;
    this.clusters = clusters;
  }

  /**
   * {@inheritDoc}
   *
   * @param now stored for information only; the count uses the server's timestamp
   */
  @Override
  public Losses noteLoss(String cluster, Instant now, Duration window) {
    String mine = PREFIX + cluster;
    bucket.put(mine, "{\"at\":\"" + now + "\"}");
    List<Listed> all = bucket.list(PREFIX, Integer.MAX_VALUE);
    Instant noted =
        all.stream()
            .filter(loss -> loss.name().equals(mine))
            .map(Listed::modified)
            .findFirst()
            .orElse(now);
    Instant since = noted.minus(window);
    long losing = all.stream().filter(loss -> loss.modified().isAfter(since)).count();
    return new Losses((int) losing, clusters.clusters().size());
  }
}
