/**
 * Adds and removes floating IPs on this machine's network interfaces.
 *
 * <p>Start reading at {@code AddressDriver}.
 */
@NullMarked
package dev.handoff.beacon.host.address;

import org.jspecify.annotations.NullMarked;
