/** Floating addresses on the network interfaces of this machine. */
@NullMarked
package dev.handoff.beacon.host.address;

import org.jspecify.annotations.NullMarked;
