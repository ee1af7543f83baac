/**
 * The driver interface for starting, stopping and inspecting a service, and the basic drivers. The
 * systemd and OCF drivers have their own packages.
 *
 * <p>Start reading at {@code ServiceDriver}.
 */
@NullMarked
package dev.handoff.beacon.host.driver;

import org.jspecify.annotations.NullMarked;
