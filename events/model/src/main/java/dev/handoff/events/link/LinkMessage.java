package dev.handoff.events.link;

/**
 * The content of a datagram. Times are nanoseconds of machine uptime; each is compared only with
 * the clock that it came from.
 *
 * @param sentAt the sender's time. It grows with every datagram, so it also exposes replays
 * @param echo the newest {@code sentAt} that the sender has received from the recipient; zero: none
 * @param promise the sender will not release the recipient until a beat timeout after {@code echo}
 * @param beat the sequence of the sender's newest beat
 * @param stored the store has acknowledged that beat
 * @param nudges counts the sender's urgent beats. When it grows, new orders are likely
 */
public record LinkMessage(
    long sentAt, long echo, boolean promise, long beat, boolean stored, long nudges, Mode mode) {

  /** How the sender uses the store. The wire format uses the ordinal, so only append. */
  public enum Mode {
    /** The sender writes a beat every interval, or tries to. */
    NORMAL,
    /** The sender writes rarely, because the link is healthy and nothing has changed. */
    QUIET,
    /** The sender cannot reach the store, and its groups are as it last reported them. */
    FAILSAFE,
    /** The beacon exits. The silence that follows says nothing about the machine. */
    CLOSING
  }
}
