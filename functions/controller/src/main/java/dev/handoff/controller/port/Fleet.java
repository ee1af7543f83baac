package dev.handoff.controller.port;

import java.time.Duration;
import java.time.Instant;

/** Tracks simultaneous node losses across all clusters of one controller. */
public interface Fleet {

  /**
   * Notes that a cluster has lost a node.
   *
   * @param window how long a loss counts
   * @return how many clusters have lost a node within the window up to now, this one included
   * @throws CloudUnavailableException if it could not be noted
   */
  Losses noteLoss(String cluster, Instant now, Duration window);

  /**
   * The extent of simultaneous node losses.
   *
   * @param losing clusters that lost a node within the window
   * @param clusters the total number of clusters
   */
  record Losses(int losing, int clusters) {

    /** Losses in fewer clusters than this always count as real. */
    private static final int MIN_LOSING = 4;

    /**
     * Whether it is more likely that our own view is broken than that so many nodes died at once:
     * more than a third of all clusters, and at least four.
     */
    public boolean exceedSelfPreservation() {
      return losing >= MIN_LOSING && losing * 3 > clusters;
    }
  }
}
