/**
 * Manages services that are systemd units, and writes the drop-ins that put them under the control
 * of the cluster.
 *
 * <p>Start reading at {@code SystemdDriver}.
 */
@NullMarked
package dev.handoff.beacon.host.systemd;

import org.jspecify.annotations.NullMarked;
