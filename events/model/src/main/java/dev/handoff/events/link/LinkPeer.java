package dev.handoff.events.link;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Another node on the peer link, as listed in a node's orders.
 *
 * @param boot the id of the boot in which the peer published its endpoint, or an empty string if
 *     the id is unknown
 * @param endpoint the peer's endpoint, or null if the peer has published none
 * @param lost the peer's last heartbeat if the controller has declared the peer lost, and null
 *     otherwise. The other nodes stop renewing the lease of a lost peer
 * @param timeout the longest heartbeat timeout that the lost peer may be using, or null if the peer
 *     is not lost
 */
public record LinkPeer(
    String node,
    String boot,
    @Nullable LinkEndpoint endpoint,
    @Nullable BeatId lost,
    @Nullable Duration timeout) {}
