/**
 * The socket, keys and wire format of the peer link, the optional direct UDP connection between
 * nodes. The protocol logic is in {@code loop.peer}.
 *
 * <p>Start reading at {@code LinkSocket}.
 */
@NullMarked
package dev.handoff.beacon.link;

import org.jspecify.annotations.NullMarked;
