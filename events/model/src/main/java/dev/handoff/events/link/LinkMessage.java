package dev.handoff.events.link;

/**
 * The content of a datagram on the peer link. Times are nanoseconds of machine uptime, and are only
 * compared with the clock of the machine that produced them.
 *
 * @param sentAt the sender's time. It increases with every datagram, so the recipient can also
 *     detect replays
 * @param echo the newest {@code sentAt} that the sender has received from the recipient, or zero if
 *     it has received none
 * @param promise whether the sender renews the recipient's lease. If true, the sender will not
 *     report the lease as expired before {@code echo} plus one heartbeat timeout
 * @param beat the sequence number of the sender's newest heartbeat
 * @param stored whether the store has acknowledged that heartbeat
 * @param nudges the number of urgent heartbeats that the sender has sent. An increase means that
 *     new orders are likely
 */
public record LinkMessage(
    long sentAt, long echo, boolean promise, long beat, boolean stored, long nudges, Mode mode) {

  /**
   * How the sender uses the store. The wire format uses the ordinal, so add new constants only at
   * the end.
   */
  public enum Mode {
    /** The sender tries to write a heartbeat to the store at every heartbeat interval. */
    NORMAL,
    /**
     * The sender writes heartbeats less often, because the link is healthy and nothing has changed.
     */
    QUIET,
    /**
     * The sender cannot reach the store, and the state of its groups has not changed since its last
     * report.
     */
    FAILSAFE,
    /**
     * The sender's beacon is exiting, so the end of its datagrams does not mean that the machine
     * has failed.
     */
    CLOSING
  }
}
