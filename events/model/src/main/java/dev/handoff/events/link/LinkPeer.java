package dev.handoff.events.link;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Another node of the cluster, as the orders describe it.
 *
 * @param boot the boot that published the endpoint; empty: unknown
 * @param endpoint null: the node has published none
 * @param lost the node's last beat if the controller has declared it lost. It gets no promise then
 * @param timeout the longest beat timeout that a lost node may follow; null: it is not lost
 */
public record LinkPeer(
    String node,
    String boot,
    @Nullable LinkEndpoint endpoint,
    @Nullable BeatId lost,
    @Nullable Duration timeout) {}
