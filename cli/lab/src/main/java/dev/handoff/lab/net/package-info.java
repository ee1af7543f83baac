/**
 * The lab's network, on loopback. A TCP forwarder stands in for each floating IP, and a client
 * sends requests continuously to measure downtime.
 *
 * <p>Start reading at {@code Forwarder}.
 */
@NullMarked
package dev.handoff.lab.net;

import org.jspecify.annotations.NullMarked;
