/**
 * Manages services through OCF resource agents, the scripts that Pacemaker uses.
 *
 * <p>Start reading at {@code OcfDriver}.
 */
@NullMarked
package dev.handoff.beacon.host.ocf;

import org.jspecify.annotations.NullMarked;
